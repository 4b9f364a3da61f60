name: rollout-held-back
about: A rollout does not get to the node of a voter; a Machine is deleted meanwhile, and its member stays until the rollout has arrived, though a replacement votes.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [old, stuck, spared]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 10m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- create: {machine: master-3, like: $old}
- wait:
    until: voters == 4
    within: 2m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {controlPlaneHardwareSpeed: Slower}}
- wait:
    until: any(revisions, .node == "$stuck" and .target == 2)
    within: 3m
- stop-kubelet: {host: $stuck}
- delete: {machine: $old}
- wait:
    until: machine("$old").deleting
    within: 20s
- hold:
    that: member("$old").voter and machine("$old").hooked
    for: 8s
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", reason: WaitingForInstall, contains: $stuck}
- start-kubelet: {host: $stuck}
- wait:
    until: not hostsMember("$old")
    within: 3m
- wait:
    until: not machine("$old").exists
    within: 1m
- wait:
    until: all(revisions, .current == 2) and healthyVoters == 3
    within: 3m
