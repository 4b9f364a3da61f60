name: test-extension
about: The tests that the image has for openshift-tests take a backup, see a drain refused, force a redeployment and replace a Machine.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 200}
max-write-gap: 10s
gone: [master-0]
deadline: 12m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run:
    command:
    - bash
    - -ec
    - |
      kubectl exec -n openshift-etcd etcd-guard-master-1 -- cat /usr/bin/cluster-etcd-operator-tests-ext.gz | gunzip >tmp/tests-ext
      chmod +x tmp/tests-ext
      tmp/tests-ext info | grep '"name": "cluster-etcd-operator"'
    within: 1m
- run:
    command: [bash, -c, 'tmp/tests-ext run-suite openshift/cluster-etcd-operator/disruptive --max-concurrency=1 --output=jsonl >log/tests-ext.jsonl; true']
    within: 10m
- run:
    command: [bash, -c, 'cat log/tests-ext.jsonl; test "$$(grep -c ''"result":"passed"'' log/tests-ext.jsonl)" = 4']
    within: 2s
- expect: {that: revision == 2}
