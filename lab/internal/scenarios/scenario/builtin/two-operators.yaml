# Two processes of the operator for a while, as when the first one's node hangs.
name: two-operators
about: Two operators run; one acts. It is stopped in the middle of a replacement, the other takes over, and the first wakes up among decisions that are not its own any more.
control-planes: 3
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 7m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# Its record is judged as well, by its name.
- run:
    command: [sh, -c, 'IMAGE=etcd OPERATOR_IMAGE=operator POD_NAME=etcd-operator-2 OPERATOR_IMAGE_VERSION=5.0.0 OPERAND_IMAGE_VERSION=5.0.0 RELEASE_VERSION=5.0.0 setsid bin/cluster-etcd-operator operator --listen=127.0.0.1:8444 --config=/run/configmaps/config/config.yaml --kubeconfig=/run/secrets/operator.kubeconfig --namespace=openshift-etcd-operator --record=passes-of-second.jsonl >log/operator-2.log 2>&1 &']
- run:
    command: [grep, -q, Serving securely, log/operator-2.log]
- delete: {machine: $old}
- hold:
    that: member("$old").voter and machine("$old").hooked
    for: 8s
# Not a single pass while the first one leads.
- run:
    command: [sh, -c, 'test ! -s passes-of-second.jsonl']
    within: 1s
- create: {machine: master-3, like: $old}
- wait:
    until: learners == 1
    within: 2m
- operator: {do: pause}
- run:
    command: [grep, -qi, successfully acquired lease, log/operator-2.log]
    within: 1m
- wait:
    until: member("master-3").voter
    within: 1m
# It leads no more, and finds that out when it cannot renew the lease.
- operator: {do: resume}
- wait:
    until: not hostsMember("$old")
    within: 1m
- wait:
    until: not machine("$old").exists
    within: 1m
# Who acted says so: the second one, alone since it began.
- run:
    command: [sh, -c, 'grep -q "member list changed" log/operator-2.log && test $$(grep -c "member list changed" log/operator.log) -le 1']
- run:
    command: [grep, -q, leader election lost, log/operator.log]
