name: slow-member
about: One member hangs for half a minute and more; what the others do is seen and reported in time, and so is that it hangs.
control-planes: 3
operator-pod: true
victims: [hangs, third]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [master-3]
deadline: 6m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- pause-etcd: {host: $hangs}
- expect:
    condition: {type: EtcdMembersAvailable, status: "True", contains: $hangs is unhealthy}
    within: 25s
# Each of these takes a pass or two that ask the one that hangs as well.
- hold-boot: {host: master-3}
- create: {machine: master-3}
- wait:
    until: machine("master-3").hooked
    within: 20s
- delete: {machine: master-3}
- wait:
    until: not machine("master-3").hooked
    within: 20s
- strip: {machine: $third}
- wait:
    until: not machine("$third").hooked
    within: 5s
- wait:
    until: machine("$third").hooked
    within: 20s
- resume-etcd: {host: $hangs}
- expect:
    condition: {type: EtcdMembersAvailable, status: "True", contains: 3 members are available}
    within: 30s
- wait:
    until: not machine("master-3").exists
    within: 1m
