name: api-down-restart
about: The operator is cut off from the API server, but not from etcd, just when a removal becomes possible; it decides nothing, also not after a restart, and goes on when the API server is there again.
control-planes: 3
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- create: {machine: master-3, like: $old}
- wait:
    until: voters == 4 and healthyVoters == 4
    within: 2m
# The new voter hangs: that alone keeps the old one.
- pause-etcd: {host: master-3}
- delete: {machine: $old}
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", reason: WaitingForRemainingVoters, contains: master-3}
# Cut off in the middle between two passes, 15 seconds apart, so that one comes
# before the lease has ended.
- sleep: {for: 12s}
- run:
    command: [sh, -c, 'n=$$(wc -l < passes.jsonl); while test $$(wc -l < passes.jsonl) = $$n; do sleep 0.1; done']
- sleep: {for: 5s}
- operator: {do: partition}
- resume-etcd: {host: master-3}
- assert:
    name: nobody is removed while the operator cannot see the API server
    that: voters == 4 and machine("$old").hooked
- wait:
    until: healthyVoters == 4
    within: 20s
# It ends when it cannot keep its lease, and whoever is started cannot get it.
- run:
    command: [grep, -q, operator ended with exit status, lab.log]
- run:
    command: [sh, -c, 'wc -l < passes.jsonl > passes-before']
- hold:
    that: voters == 4 and healthyVoters == 4
    for: 12s
- run:
    command: [sh, -c, 'test $$(wc -l < passes.jsonl) = $$(cat passes-before)']
    within: 1s
- release: {name: nobody is removed while the operator cannot see the API server}
- operator: {do: heal}
- wait:
    until: not hostsMember("$old")
    within: 3m
- wait:
    until: not machine("$old").exists
    within: 1m
