name: escape-hatch
about: Somebody takes the hook from a Machine that is being deleted while its member votes and its replacement is held back; the hook does not come back, and the drain waits until the member has gone.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 6m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# The replacement gets its node when it is let.
- hold-boot: {host: master-3}
- create: {machine: master-3, like: $old}
- wait:
    until: budget.disruptionsAllowed == 0
    within: 20s
- delete: {machine: $old}
- wait:
    until: machine("$old").deleting and machine("$old").hooked
    within: 20s
- strip: {machine: $old, as: kubectl-edit}
- wait:
    until: not machine("$old").hooked
    within: 10s
- assert:
    name: the hook does not come back
    that: not machine("$old").hooked
- assert:
    name: the member is removed before its guard
    that: guard("$old").ready or not member("$old").voter
# The Machine API drains now.
- wait:
    until: node("$old").cordoned
    within: 1m
- evict: {guard: $old, expect: refused, within: 3s}
- hold:
    that: member("$old").voter and machine("$old").exists
    for: 8s
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", reason: WaitingForReplacementVoter, contains: $old}
- expect: {pass: HookStrippedFromDeletingMachine}
- start: {host: master-3}
- wait:
    until: not hostsMember("$old")
    within: 2m
- expect:
    that: member("master-3").voter and voters == 3
- expect:
    event: {reason: MemberRemove, object: Machine/$old}
# Deleted, not evicted: it protects no vote any more.
- expect:
    event: {reason: QuorumGuardRemoved, contains: etcd-guard-$old}
- wait:
    until: not machine("$old").exists
    within: 1m
