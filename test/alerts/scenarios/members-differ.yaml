name: members-differ
about: A member is cut off and misses a change of the member list. Later its disk changes a key, and a comparison finds that.
control-planes: 3
private-etcd: true
alerts: [etcdDataDiffer, etcdMemberListsDiffer]
min-voters: 2
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run: {command: [etcdctl, member, add, stray, --learner, '--peer-urls=https://192.0.2.1:2380'], within: 30s}
- sleep: {for: 10s}
- partition-peers: {host: master-0}
- run:
    command: [sh, -c, 'list=$$(etcdctl member list) || exit 1; id=$$(echo "$$list" | grep unstarted | cut -d, -f1); test -z "$$id" || etcdctl member remove $$id']
    within: 1m
- sleep: {for: 40s}
- heal-peers: {host: master-0}
- wait: {until: healthyVoters == 3, within: 1m}
- run: {command: [etcdctl, put, damaged, the-right-value], within: 10s}
- run:
    command:
    - bash
    - -c
    - |
      db=hosts/master-0/root/var/lib/etcd/member/snap/db
      places=$$(grep -abo the-right-value "$$db") || exit 1
      for at in $$places; do printf T | dd of="$$db" bs=1 seek="$${at%%:*}" conv=notrunc status=none; done
    within: 20s
# Without an upgrade the first comparison would be in an hour.
- run: {command: [sh, -c, 'echo IMAGE=next-etcd > operator.environment']}
- operator: {do: restart}
- expect:
    condition: {type: ComparisonControllerDegraded, status: "True", reason: VotersDiffer}
    within: 2m
- sleep: {for: 20s}
- run:
    command: [sh, -c, 'list=$$(etcdctl member list) || exit 1; id=$$(echo "$$list" | grep master-0 | cut -d, -f1); test -z "$$id" || etcdctl member remove $$id']
    within: 1m
- wait:
    until: len(revisions) == 3 and all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 5m
