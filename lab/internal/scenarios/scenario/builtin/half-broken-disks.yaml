name: half-broken-disks
about: A disk takes more than a second for a sync, fills up, and hangs. Each is named; only that host can be drained, and it is powered off and replaced. It needs strace.
control-planes: 3
operator-pod: true
operator-on: $other
fsync: true
data-disks: true
victims: [old, other]
# A client waits for each answer, also at the slow member.
load: {clients: 30, writes: 200}
max-write-gap: 20s
# A member that serves nothing is removed before its replacement joins (R6.1).
min-voters: 2
gone: [$old]
deadline: 21m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- sleep: {for: 15s}
- move-leader: {member: $old}
- wait: {until: 'member("$old").leader', within: 20s}
- crawl-disk: {host: $old}
- wait:
    until: 'let c = condition("EtcdMembersDegraded"); c.status == "True" and c.message contains "the disk of $old is too slow: its WAL"'
    within: 1m
- wait: {until: 'not member("$old").leader and budget.disruptionsAllowed == 0', within: 30s}
- drain: {node: $other, expect: refused, within: 15s}
- uncordon: {node: $other}
- cordon: {node: $old}
- evict: {guard: $old, within: 3m}
# If an eviction fails at the slow member, Kubernetes holds that pod's budget for 2 minutes. That can happen several times.
- drain: {node: $old, within: 7m}
- uncordon: {node: $old}
- heal-disk: {host: $old}
- fill-disk: {host: $old}
- wait:
    until: 'let c = condition("EtcdMembersDegraded"); c.status == "True" and c.message contains "the disk of $old is full"'
    within: 1m
- run:
    only-checks: true
    command: [sh, -c, 'oc-etcd explain --details >log/explain.txt; tr -s " \n" " " <log/explain.txt | grep "the disk of $old is full"']
- drain: {node: $other, expect: refused, within: 15s}
- uncordon: {node: $other}
- free-disk: {host: $old}
- wait: {until: budget.disruptionsAllowed == 1, within: 90s}
- hang-disk: {host: $old}
# Some of the API server's caches now stand still, and with them the watches of the lab and of controllers. So ask as a user does.
- run:
    only-checks: true
    command:
    - sh
    - -c
    - >-
      kubectl get etcd cluster --request-timeout=2s -o jsonpath='{.status.conditions[?(@.type=="EtcdMembersDegraded")].message}' |
      grep "the disk of $old is too slow or hangs.*power off $old"
    within: 1m
- terminate: {host: $old}
- create: {machine: master-3, like: $old}
- delete: {machine: $old}
- wait: {until: 'not machine("$old").exists and healthyVoters == 3', within: 5m}
finally:
- condition("EtcdMembersDegraded").status == "False" and budget.disruptionsAllowed == 1
