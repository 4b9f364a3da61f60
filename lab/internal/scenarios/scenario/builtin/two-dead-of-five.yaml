name: two-dead-of-five
about: Two of five hosts die for good; their members go one after the other, nobody else's etcd is restarted, and two replacements join.
control-planes: 5
operator-pod: true
operator-on: $spared
victims: [first, second, spared]
load: {clients: 6, writes: 240}
max-write-gap: 15s
min-voters: 3
gone: [$first, $second]
deadline: 9m
steps:
- wait:
    until: healthyVoters == 5 and count(guards, .ready) == 5 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- destroy: {host: $first}
- destroy: {host: $second}
- delete: {machine: $first}
- delete: {machine: $second}
- delete: {object: {apiVersion: v1, kind: Node, name: $first}}
- delete: {object: {apiVersion: v1, kind: Node, name: $second}}
- wait:
    until: healthyVoters == 3
    within: 20s
- run:
    only-checks: true
    command: [sh, -c, 'pgrep -x etcd | sort > etcd-processes; test $$(wc -l < etcd-processes) -ge 3']
- hold:
    that: voters == 5 and healthyVoters == 3
    for: 10s
- create: {machine: master-5, like: $first}
- create: {machine: master-6, like: $second}
- wait:
    until: not hostsMember("$first") and not hostsMember("$second")
    within: 2m
- expect:
    that: voters == 3 and healthyVoters == 3
- expect:
    event: {reason: MemberRemove, object: Machine/$first}
- expect:
    event: {reason: MemberRemove, object: Machine/$second}
- wait:
    until: healthyVoters == 5
    within: 3m
# Those that were there are the same processes as before.
- run:
    only-checks: true
    command: [sh, -c, 'pgrep -x etcd | sort > etcd-processes-after; test -z "$$(comm -23 etcd-processes etcd-processes-after)"']
- wait:
    until: not machine("$first").exists and not machine("$second").exists
    within: 1m
