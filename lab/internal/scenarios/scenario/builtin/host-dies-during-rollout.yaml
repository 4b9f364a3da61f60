name: host-dies-during-rollout
about: A host dies just as a new revision begins to roll; nobody else is restarted until it is back, and then all get the revision.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [dead, spared]
load: {clients: 6, writes: 240}
max-write-gap: 15s
min-voters: 3
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 2m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {controlPlaneHardwareSpeed: Slower}}
- wait:
    until: revision == 2
    within: 30s
- terminate: {host: $dead}
# If the leader died, the others are unhealthy until they have elected another.
- wait:
    until: not member("$dead").healthy and any(members, .leader and .healthy) and healthyVoters == 2
    within: 30s
- hold:
    that: healthyVoters == 2
    for: 40s
- start: {host: $dead}
- wait:
    until: all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 5m
