name: machine-deleted-at-the-moment-of-promotion
about: The Machine of a learner is deleted in the moment in which it is to be promoted; whether it came to vote or not, its member is removed and then the Machine.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [master-3]
deadline: 6m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- create: {machine: master-3}
- wait:
    until: learners == 1
    within: 2m
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: ""}}}
- wait:
    until: member("master-3").learner and member("master-3").healthy and guard("master-3").ready
    within: 1m
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: null}}}
- sleep: {from: 1ms, to: 500ms}
- delete: {machine: master-3}
- wait:
    until: machine("master-3").deleting
    within: 10s
- assert:
    name: the hook stays while the member does
    that: machine("master-3").hooked or not hostsMember("master-3")
- wait:
    until: not hostsMember("master-3")
    within: 1m
- wait:
    until: not machine("master-3").exists
    within: 1m
- hold:
    that: voters == 3 and learners == 0
    for: 3s
