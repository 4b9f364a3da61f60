name: arbiter
about: Two control planes and an arbiter; the arbiter's Machine is replaced, and then the one of a control plane, as three of a kind would be.
control-planes: 3
operator-pod: true
arbiters: 1
victims: [old, other]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [arbiter-0, $old]
deadline: 8m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and desired == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.minAvailable == 2 and budget.disruptionsAllowed == 1
    within: 2m
- expect:
    that: machine("arbiter-0").role == "arbiter" and member("arbiter-0").voter and guard("arbiter-0").ready
- delete: {machine: arbiter-0}
- hold:
    that: member("arbiter-0").voter and machine("arbiter-0").hooked
    for: 8s
- create: {machine: arbiter-1, like: arbiter-0}
- wait:
    until: budget.disruptionsAllowed == 0
    within: 20s
- drain: {node: $other, expect: refused, within: 5s}
- uncordon: {node: $other}
- wait:
    until: member("arbiter-1").voter
    within: 2m
- wait:
    until: not machine("arbiter-0").exists
    within: 2m
- wait:
    until: voters == 3 and healthyVoters == 3
    within: 20s
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait:
    until: not machine("$old").exists
    within: 2m
finally:
- guard("arbiter-1").ready and guard("master-3").ready
