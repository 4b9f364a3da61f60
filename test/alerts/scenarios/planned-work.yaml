name: planned-work
about: A Machine is replaced, another etcd is rolled out, and all nodes reboot (situation M1).
control-planes: 3
load: {clients: 3, writes: 15}
gone: [master-0]
deadline: 15m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- delete: {machine: master-0}
- create: {machine: master-3, like: master-0}
- wait: {until: not machine("master-0").exists and healthyVoters == 3, within: 4m}
- sleep: {for: 10s}
- run: {command: [sh, -c, 'echo IMAGE=etcd:next > operator.environment']}
- operator: {do: restart}
- wait:
    until: len(revisions) == 3 and all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 5m
- reboot: {node: master-1}
- reboot: {node: master-2}
- reboot: {node: master-3}
# Until alerts no longer wait for the work.
- sleep: {for: 100s}
