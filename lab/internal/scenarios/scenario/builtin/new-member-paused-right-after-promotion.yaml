name: new-member-paused-right-after-promotion
about: The replacement's host hangs as soon as its member votes; the old member, which is not needed any more by number, stays until the new one answers.
control-planes: 3
operator-pod: true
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
    until: member("master-3").voter
    within: 2m
- pause: {host: master-3}
- delete: {machine: $old}
- hold:
    that: member("$old").voter and machine("$old").hooked and voters == 4
    for: 30s
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", reason: WaitingForRemainingVoters, contains: master-3}
- resume: {host: master-3}
- wait:
    until: not hostsMember("$old")
    within: 150s
- wait:
    until: not machine("$old").exists
    within: 2m
