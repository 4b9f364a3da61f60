name: replace-created-first
about: The replacement is created first and joins as a fourth voter; then a Machine is deleted, and its member is removed at once.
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
- create: {machine: master-3, like: $old}
- wait:
    until: healthyVoters == 4
    within: 2m
# Voters stay above desired until somebody says which one is to go.
- hold:
    that: voters == 4
    for: 5s
- sleep: {from: 1s, to: 4s}
- delete: {machine: $old}
- wait:
    until: not hostsMember("$old")
    within: 1m
- wait:
    until: not machine("$old").exists
    within: 2m
