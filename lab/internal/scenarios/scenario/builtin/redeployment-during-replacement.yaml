name: redeployment-during-replacement
about: Somebody forces a redeployment while a Machine is being replaced; each member restarts once, one at a time, and the replacement ends as well.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 8m
always:
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 2m
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: somebody asked for it}}
- wait:
    until: not machine("$old").exists and healthyVoters == 3
    within: 5m
- wait:
    until: len(revisions) == 3 and all(revisions, .current == 2 and .target == 0)
    within: 3m
