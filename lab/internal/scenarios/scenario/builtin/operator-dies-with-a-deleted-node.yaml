name: operator-dies-with-a-deleted-node
about: The operator's host dies, and its Node is deleted while it is still Ready. No other voter can be drained, although no operator runs.
control-planes: 3
operator-pod: true
operator-on: $dead
short-lease: true
victims: [dead, other]
load: {clients: 6, writes: 200}
max-write-gap: 15s
min-voters: 2
gone: [$dead]
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- destroy: {host: $dead}
- delete: {machine: $dead}
- delete: {object: {apiVersion: v1, kind: Node, name: $dead}}
- wait: {until: budget.disruptionsAllowed == 0, within: 10s}
- drain: {node: $other, expect: refused, within: 5s}
- uncordon: {node: $other}
- create: {machine: master-3, like: $dead}
- wait: {until: 'not machine("$dead").exists and healthyVoters == 3', within: 6m}
