# The figures of docs/performance.md about a dead host come from this scenario.
name: operator-moves-off-a-dead-host
about: The operator's host dies, and `oc etcd replace` runs at once; the ClusterOperator names the member within 90 s, and three voters are healthy within 150 s.
control-planes: 3
operator-pod: true
operator-on: $dead
default-node-monitor: true
victims: [dead]
load: {clients: 4, writes: 200}
max-write-gap: 15s
min-voters: 2
gone: [$dead]
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and operator("Available").status == "True"
    within: 3m
- run: {command: [sh, -c, 'kubectl get pods -n openshift-etcd-operator -o wide | grep " $dead "']}
- destroy: {host: $dead}
- run: {command: [sh, -c, 'date +%s >died; (oc-etcd replace $dead && touch replaced) </dev/null >log/replace.log 2>&1 &']}
- wait: {until: 'operator("Available").message contains "$dead"', within: 90s}
- wait: {until: 'not hostsMember("$dead") and healthyVoters == 3', within: 2m}
- run: {command: [sh, -c, 'test $$(($$(date +%s) - $$(cat died))) -le 150'], within: 1s}
- run: {command: [test, -e, replaced], within: 3m}
