name: kubelet-stopped
about: The kubelet of a node has stopped, etcd on it lives, and a new revision can never get there; its Machine is deleted and its member is removed all the same when a replacement votes, and the others take the revision then.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [old, spared]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- stop-kubelet: {host: $old}
- wait:
    until: not node("$old").ready
    within: 1m
- hold:
    that: member("$old").healthy
    for: 2s
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {controlPlaneHardwareSpeed: Slower}}
- wait:
    until: revision == 2
    within: 1m
# Without the node whose kubelet is silent, nobody can be spared.
- hold:
    that: all(revisions, .current == 1 and .target == 0)
    for: 10s
- delete: {machine: $old}
- assert:
    name: the member stays until another one votes
    that: member("$old").voter or member("master-3").voter
- hold:
    that: member("$old").healthy and machine("$old").hooked
    for: 8s
- create: {machine: master-3, like: $old}
- wait:
    until: not hostsMember("$old")
    within: 2m
- expect:
    event: {reason: MemberRemove, object: Machine/$old}
- wait:
    until: not machine("$old").exists
    within: 3m
- wait:
    until: all(revisions, .current == 2) and healthyVoters == 3
    within: 3m
