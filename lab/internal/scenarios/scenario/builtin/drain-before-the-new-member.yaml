name: drain-before-the-new-member
about: A new Machine exists and has no Node yet when somebody drains a node; that is refused until the new member votes, though all three old ones are well.
control-planes: 3
operator-pod: true
victims: [old, drained]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 7m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.minAvailable == 2 and budget.disruptionsAllowed == 1
    within: 2m
# The cloud takes its time.
- hold-boot: {host: master-3}
- create: {machine: master-3, like: $old}
- wait:
    until: budget.disruptionsAllowed == 0
    within: 20s
- drain: {node: $drained, expect: refused, within: 15s}
- expect:
    that: machine("master-3").exists and not node("master-3").exists and voters == 3
- expect:
    condition: {type: GuardControllerProgressing, status: "True", reason: DrainsWaitForMachine, contains: master-3}
- assert:
    name: no guard is removed before the new member votes
    that: guard("$drained").ready or member("master-3").voter
- start: {host: master-3}
- drain: {node: $drained, within: 2m}
- expect:
    that: voters == 4 and healthyVoters == 4
- uncordon: {node: $drained}
- delete: {machine: $old}
- wait:
    until: not hostsMember("$old")
    within: 2m
- wait:
    until: not machine("$old").exists
    within: 1m
