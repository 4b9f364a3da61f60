name: replace-one
about: A cluster is installed, and one of its control-plane Machines deleted; it stays until its replacement has joined and votes, and is removed then.
control-planes: 3
operator-pod: true
bootstrap: true
victims: [old, other]
# `make test` plays this on any machine, so the load leaves room on two slow cores.
load: {clients: 6, writes: 60}
max-write-gap: 10s
gone: [$old]
deadline: 10m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: not hostsMember("etcd-bootstrap") and healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 5m
- delete: {machine: $old}
- wait:
    until: machine("$old").deleting
    within: 20s
- hold:
    that: member("$old").voter and machine("$old").hooked
    for: 4s
# Whoever asks is told what is waited for.
- run:
    command:
    - sh
    - -c
    - >-
      cluster-etcd-operator explain -o json | tr -d ' \n' |
      grep -q '"membership":{"action":"Wait","member":"$old",[^}]*"rule":"R6.3","reason":"WaitingForReplacementVoter"'
    within: 20s
- hold:
    that: member("$old").voter and machine("$old").hooked
    for: 4s
- create: {machine: master-3, like: $old}
# Somebody else drains another node meanwhile; that has to wait.
- wait:
    until: budget.disruptionsAllowed == 0
    within: 20s
- drain: {node: $other, expect: refused, within: 3s}
- uncordon: {node: $other}
- wait:
    until: member("master-3").voter
    within: 2m
- wait:
    until: not hostsMember("$old")
    within: 1m
- wait:
    until: not machine("$old").exists
    within: 2m
# In a pod that is older than the new member, people see all of them.
- run:
    command:
    - sh
    - -c
    - kubectl exec -n openshift-etcd -c etcdctl etcd-$other -- etcdctl endpoint status | grep -c ^https:// | grep -qx 3
    within: 20s
