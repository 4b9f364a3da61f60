name: two-drains-no-deadlock
about: Two of five Machines are drained at once after their members have gone, and their guards, which cannot be Ready any more, hold each other up; the operator comes and deletes them, and both drains end.
control-planes: 5
operator-pod: true
victims: [first, second]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$first, $second]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 5 and count(guards, .ready) == 5 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
# Up to its start a person does all that the operator would have done, but for
# the guards.
- operator: {do: stop}
- edit: {install-config: {controlPlane: {replicas: 3}}}
- wait:
    until: desired == 3
    within: 20s
- delete: {machine: $first}
- delete: {machine: $second}
- wait:
    until: machine("$first").deleting and machine("$second").deleting
    within: 20s
- remove-member: {member: $first}
- remove-member: {member: $second}
- wait:
    until: voters == 3 and healthyVoters == 3
    within: 1m
- wait:
    until: not guard("$first").ready and not guard("$second").ready
    within: 1m
# The Machine API drains one control-plane node after the other, but goes on
# where somebody has cordoned both.
- cordon: {node: $first}
- cordon: {node: $second}
- strip: {machine: $first}
- strip: {machine: $second}
- expect:
    event: {reason: DrainRequeued, object: Machine/$first, contains: etcd-guard-$first}
    within: 90s
- expect:
    event: {reason: DrainRequeued, object: Machine/$second, contains: etcd-guard-$second}
    within: 90s
- evict: {guard: $first, expect: refused, within: 1s}
- evict: {guard: $second, expect: refused, within: 1s}
- expect:
    that: budget.disruptionsAllowed == 0 and machine("$first").exists and machine("$second").exists
- operator: {do: start}
- wait:
    until: not machine("$first").exists and not machine("$second").exists
    within: 2m
- expect:
    event: {reason: QuorumGuardRemoved, contains: etcd-guard-$first}
- expect:
    event: {reason: QuorumGuardRemoved, contains: etcd-guard-$second}
