name: budget-without-operator
about: No operator runs, and a voter loses its peers. Its guard uses up the budget by itself, and gives it back half a minute after the voter has returned.
control-planes: 3
operator-pod: true
victims: [leader, cut, other]
# An API server that uses the member would hang, and nothing could be reported.
private-etcd: true
load: {clients: 6, writes: 200}
max-write-gap: 10s
deadline: 6m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- move-leader: {member: $leader}
- wait: {until: 'member("$leader").leader', within: 20s}
# A pass during the transfer may have closed the budget.
- sleep: {for: 5s}
- wait: {until: budget.disruptionsAllowed == 1, within: 20s}
- operator: {do: stop}
- hold: {that: budget.disruptionsAllowed == 1, for: 10s}
- partition-peers: {host: $cut}
- wait: {until: budget.disruptionsAllowed == 0, within: 20s}
- drain: {node: $other, expect: refused, within: 15s}
- uncordon: {node: $other}
- heal-peers: {host: $cut}
- wait: {until: healthyVoters == 3, within: 1m}
- hold: {that: budget.disruptionsAllowed == 0, for: 20s}
- wait: {until: budget.disruptionsAllowed == 1, within: 30s}
- operator: {do: start}
finally:
- count(guards, .ready) == 3 and budget.disruptionsAllowed == 1
