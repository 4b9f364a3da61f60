name: dead-host
about: A host with a member dies and its Machine is deleted; the dead member is removed first, without waiting for a replacement, and one joins afterwards.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [dead, other, spared]
# `make test` plays this on any machine, so the load leaves room on two slow cores.
load: {clients: 6, writes: 60}
max-write-gap: 15s
min-voters: 2
gone: [$dead]
deadline: 6m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- destroy: {host: $dead}
- wait:
    until: not member("$dead").healthy and not node("$dead").ready
    within: 1m
- delete: {machine: $dead}
# What a cloud's node controller does when an instance is gone.
- delete: {object: {apiVersion: v1, kind: Node, name: $dead}}
- wait:
    until: not hostsMember("$dead")
    within: 2m
- expect:
    that: voters == 2
# Both voters are needed now: nobody may drain either.
- wait:
    until: budget.disruptionsAllowed == 0
    within: 20s
- drain: {node: $other, expect: refused, within: 5s}
- uncordon: {node: $other}
- wait:
    until: not machine("$dead").exists
    within: 1m
- create: {machine: master-3, like: $dead}
- wait:
    until: healthyVoters == 3
    within: 2m
