name: operator-away-with-its-host
about: Machines are deleted while the operator's host is paused, and while it is cut off. They are replaced when the host is back.
operator-pod: true
gone: [master-0, master-1]
steps:
- wait: {until: 'count(guards, .ready) == 3 and all(machines, .hooked)', within: 1m}
- move-operator: {node: master-2}
# So long after its start, nothing else excuses an operator that is silent.
- sleep: {for: 1m}
- pause: {host: master-2}
- delete: {machine: master-1}
- sleep: {for: 25s}
- resume: {host: master-2}
- create: {machine: master-3}
- wait: {until: 'not machine("master-1").exists', within: 5m}
- move-operator: {node: master-2}
- sleep: {for: 1m}
- partition: {host: master-2}
- delete: {machine: master-0}
- sleep: {for: 25s}
- heal: {host: master-2}
- create: {machine: master-4}
- wait: {until: 'not machine("master-0").exists', within: 5m}
