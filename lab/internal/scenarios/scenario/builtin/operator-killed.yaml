name: operator-killed
about: The operator is killed while a replacement joins, and again right after it has removed the old member, mostly before it has taken the hook away; it finishes all the same.
control-planes: 3
operator-pod: true
short-lease: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 6m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- sleep: {from: 1s, to: 12s}
- operator: {do: kill}
- wait:
    until: member("master-3").voter and not hostsMember("$old")
    within: 3m
- operator: {do: kill}
- wait:
    until: not machine("$old").exists
    within: 3m
