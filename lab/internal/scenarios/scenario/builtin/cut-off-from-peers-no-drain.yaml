# The API server has an etcd of its own: here it is about who may be drained, and
# not about an API server whose requests go to a member without a leader.
name: cut-off-from-peers-no-drain
about: A member is cut off from its peers alone; its node is Ready, and another node is drained.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [away, other, spared]
private-etcd: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- partition-peers: {host: $away}
- wait: {until: 'not member("$away").healthy', within: 30s}
- assert:
    name: who is cut off from its peers alone is Ready
    that: node("$away").ready
- wait: {until: 'budget.minAvailable == 3 and not guard("$away").ready', within: 30s}
- expect: {that: healthyVoters == 2 and budget.disruptionsAllowed == 0}
- expect:
    event: {reason: QuorumGuardBudgetChanged}
- drain: {node: $other, expect: refused, within: 15s, every: 500ms}
- expect: {that: 'guard("$other").ready and healthyVoters == 2'}
- heal-peers: {host: $away}
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 2m}
- drain: {node: $other, within: 1m}
- hold:
    that: healthyVoters == 3 and guard("$away").ready
    for: 5s
- uncordon: {node: $other}
finally:
- count(guards, .ready) == 3 and budget.minAvailable == 2
