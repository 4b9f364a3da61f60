name: gathers-of-normal-work
about: The plugin judges a running cluster of the stock operator. Must-gathers are then taken all through a take-over, an upgrade and a replacement, and none raises an alarm.
control-planes: 3
operator-pod: true
former-operator: true
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [master-2]
deadline: 20m
steps:
- wait: {until: healthyVoters == 3, within: 2m}
# The stand-in for the stock operator reports FSyncControllerDegraded, so its verdict is not checked.
- run:
    command:
    - bash
    - -exc
    - |
      oc-etcd explain -o json >log/live-stock.json
      grep '"source": "cluster"' log/live-stock.json
      grep '"healthyVoters": 3' log/live-stock.json
      # Logs, certificates and etcdctl were all read.
      tr -d ' \n' <log/live-stock.json | grep -E '"notLookedAt":\["alerts[^"]*"\]'
      oc-etcd preflight | tee log/live-preflight.log | grep 'etcd restarts once on each of master-0, master-1, master-2'
    within: 1m
- operator: {do: start}
- wait: {until: 'revision == 8 and condition("FSyncControllerDegraded").status != "True"', within: 2m}
- run:
    command: [lab-gather, during, take-over, sh, -c, 'test "$$(kubectl get etcd cluster -o jsonpath="{.status.nodeStatuses[*].currentRevision}")" = "8 8 8"']
    within: 6m
- wait: {until: 'healthyVoters == 3 and budget.disruptionsAllowed == 1 and operator("Progressing").status == "False"', within: 2m}
- run: {command: [lab-gather, take, healthy], within: 1m}
- run:
    command: [bash, -c, 'oc-etcd explain -o json | tee log/live-ours.json | tr -d " \n" | grep -q "\"source\":\"live\".*\"verdict\":\"Healthy\""']
    within: 1m
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator IMAGE=next-etcd OPERATOR_IMAGE_VERSION=next OPERAND_IMAGE_VERSION=next']}
- run:
    command: [lab-gather, during, upgrade, sh, -c, 'test "$$(kubectl get etcd cluster -o jsonpath="{.status.nodeStatuses[*].currentRevision}")" = "9 9 9"']
    within: 6m
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 2m}
- delete: {machine: master-2}
- create: {machine: master-3, like: master-2}
- run:
    command: [lab-gather, during, replacement, sh, -c, 'kubectl get machines -n openshift-machine-api > machines && ! grep master-2 machines']
    within: 5m
- run: {command: [lab-gather, take, replaced], within: 1m}
- run: {command: [lab-gather, expect, Healthy, 'take-over-*', healthy, 'upgrade-*', 'replacement-*', replaced], within: 2m}
