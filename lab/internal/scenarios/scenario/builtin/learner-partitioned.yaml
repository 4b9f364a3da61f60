name: learner-partitioned
about: A learner that is in sync is cut off just before its promotion; it does not vote before it is back, and all else goes on.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait:
    until: learners == 1
    within: 2m
# Holds the promotion, and nothing else.
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: ""}}}
- wait:
    until: member("master-3").learner and member("master-3").healthy and guard("master-3").ready
    within: 1m
- partition: {host: master-3}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: null}}}
- hold:
    that: member("master-3").learner and voters == 3 and machine("$old").hooked
    for: 20s
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", contains: learner master-3 is not healthy}
- heal: {host: master-3}
- wait:
    until: member("master-3").voter
    within: 150s
- wait:
    until: not hostsMember("$old")
    within: 1m
- wait:
    until: not machine("$old").exists
    within: 2m
