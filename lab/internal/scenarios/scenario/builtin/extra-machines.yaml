name: extra-machines
about: There are five Machines and four voters, since no more may vote; drains pass all the same, one at a time.
control-planes: 3
operator-pod: true
victims: [first, second]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$first, master-4]
deadline: 8m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
- name: four voters at most
  that: voters <= 4
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- create: {machine: master-3}
- wait:
    until: voters == 4
    within: 2m
- create: {machine: master-4}
- wait:
    until: learners == 1 and count(guards, .ready) == 5
    within: 2m
- expect: {pass: EnoughVoters}
- drain: {node: $first, within: 1m}
- assert:
    name: one at a time
    that: count(guards, .ready) >= 4
- wait:
    until: budget.disruptionsAllowed == 0
    within: 20s
- drain: {node: $second, expect: refused, within: 10s}
- uncordon: {node: $first}
- drain: {node: $second, within: 1m}
- uncordon: {node: $second}
- wait:
    until: count(guards, .ready) == 5
    within: 1m
- hold:
    that: voters == 4 and learners == 1
    for: 2s
- release: {name: one at a time}
- delete: {machine: master-4}
- wait:
    until: not machine("master-4").exists
    within: 1m
- delete: {machine: $first}
- wait:
    until: not machine("$first").exists
    within: 1m
