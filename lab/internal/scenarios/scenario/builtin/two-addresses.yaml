name: two-addresses
about: A Machine reports a second address before the one that its member has; being deleted, it keeps the hook for as long as that is a member.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 6m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {providerSpec: {value: {furtherAddresses: ["fd00::10"]}}}}
- wait:
    until: machine("$old").addresses[0] == "fd00::10" and machine("$old").addresses[1] == member("$old").address
    within: 30s
- delete: {machine: $old}
- wait:
    until: machine("$old").deleting
    within: 20s
- hold:
    that: machine("$old").hooked and member("$old").voter
    for: 8s
- expect: {pass: HookHoldsMember}
- create: {machine: master-3, like: $old}
- assert:
    name: the hook stays while the member does
    that: machine("$old").hooked or not hostsMember("$old")
- wait:
    until: not hostsMember("$old")
    within: 2m
- wait:
    until: not machine("$old").exists
    within: 2m
