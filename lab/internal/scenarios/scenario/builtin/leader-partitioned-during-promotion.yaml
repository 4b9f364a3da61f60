name: leader-partitioned-during-promotion
about: The leader is cut off in the moment in which a learner is to be promoted; that waits until the leader is back, since it would be the fourth voter beside one that does not answer.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [old, leader, spared]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- move-leader: {member: $leader}
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait:
    until: learners == 1
    within: 2m
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: ""}}}
- wait:
    until: member("master-3").learner and member("master-3").healthy and guard("master-3").ready and member("$leader").leader
    within: 1m
- partition: {host: $leader}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: null}}}
- hold:
    that: voters == 3 and member("$old").voter and machine("$old").hooked
    for: 20s
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", contains: while voter $leader is not healthy}
- heal: {host: $leader}
- wait:
    until: member("master-3").voter
    within: 150s
- wait:
    until: not hostsMember("$old")
    within: 1m
- wait:
    until: not machine("$old").exists
    within: 2m
