name: upgrade
about: The disk of one member has changed a key when another etcd is rolled out under load; nobody gets it until that member has joined anew, and then all do.
control-planes: 3
operator-pod: true
victims: [damaged]
load: {clients: 6, writes: 240}
max-write-gap: 10s
min-voters: 2
alerts: [etcdDataDiffer]
deadline: 8m
always:
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# etcd has mapped the file. The API server never reads this key.
- run: {command: [etcdctl, put, damaged, the-right-value], within: 10s}
- run:
    command:
    - bash
    - -c
    - |
      db=hosts/$damaged/root/var/lib/etcd/member/snap/db
      places=$$(grep -abo the-right-value "$$db") || exit 1
      for at in $$places; do printf T | dd of="$$db" bs=1 seek="$${at%%:*}" conv=notrunc status=none; done
    within: 20s
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator IMAGE=next-etcd OPERATOR_IMAGE_VERSION=next OPERAND_IMAGE_VERSION=next']}
- expect:
    condition: {type: ComparisonControllerDegraded, status: "True", reason: VotersDiffer, contains: the data of $damaged}
    within: 2m
- hold:
    that: all(revisions, .current == 1 and .target == 0)
    for: 20s
# What the condition says to do. Nobody could write for a second if the leader were removed.
- run:
    command: [sh, -c, 'etcdctl move-leader "$$(etcdctl member list | grep -v $damaged | head -1 | cut -d, -f1)"']
    within: 10s
- run:
    command: [sh, -c, 'list=$$(etcdctl member list) || exit 1; id=$$(echo "$$list" | grep $damaged | cut -d, -f1); test -z "$$id" || etcdctl member remove $$id']
    within: 10s
- wait:
    until: len(revisions) == 3 and all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 5m
- run: {command: [kubectl, wait, clusteroperator/etcd, '--for=jsonpath={.status.versions[?(@.name=="operator")].version}=next'], within: 2m}
finally:
- revision == 2
- condition("ComparisonControllerDegraded").status == "False"
