name: two-voters-left-no-drain
about: A dead member has been removed and two voters are left; an upgrade drains one of their nodes, which is refused until a third votes again.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [dead, other, spared]
load: {clients: 6, writes: 240}
max-write-gap: 15s
min-voters: 2
gone: [$dead]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- destroy: {host: $dead}
- delete: {machine: $dead}
# What a cloud's node controller does when an instance is gone.
- delete: {object: {apiVersion: v1, kind: Node, name: $dead}}
- wait:
    until: not machine("$dead").exists and voters == 2
    within: 2m
# Two Machines are left with their guards: nothing but the two votes holds a
# drain back.
- wait:
    until: len(guards) == 2 and budget.minAvailable == 2
    within: 90s
- drain: {node: $other, expect: refused, within: 20s}
- expect:
    condition: {type: GuardControllerProgressing, status: "True", reason: DrainsWaitForMoreVoters}
- create: {machine: master-3, like: $dead}
- assert:
    name: no guard is removed before a third member votes
    that: guard("$other").ready or voters == 3
- drain: {node: $other, within: 2m}
- expect:
    that: member("master-3").voter
- uncordon: {node: $other}
