name: operator-keeps-or-loses-the-lease
about: An outage of the API for 70 s deposes nobody; an operator that hangs without a kubelet is replaced although its Deployment was the stock one, and writes nothing when it wakes.
control-planes: 3
operator-pod: true
operator-on: master-0
load: {clients: 4, writes: 200}
max-write-gap: 90s
deadline: 12m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      cat >helpers <<'END'
      op() { kubectl -n openshift-etcd-operator "$$@"; }
      holder() { op get leases -o jsonpath='{.items[0].spec.holderIdentity}'; }
      END
      . ./helpers
      holder >first
      op patch deployment etcd-operator -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
- pause-etcd: {host: master-1}
- pause-etcd: {host: master-2}
- sleep: {for: 70s}
- resume-etcd: {host: master-1}
- resume-etcd: {host: master-2}
- wait: {until: 'healthyVoters == 3 and all(nodes, .ready) and budget.disruptionsAllowed == 1', within: 3m}
- sleep: {for: 30s}
- run: {command: [bash, -ec, '. ./helpers; test "$$(holder)" = "$$(cat first)"'], within: 5s}
- run: {command: [bash, -ec, '. ./helpers; op get deployment etcd-operator -o jsonpath={.spec.strategy.type} | grep RollingUpdate'], within: 90s}
- stop-kubelet: {host: master-0}
- operator: {do: pause}
- run: {command: [bash, -ec, '. ./helpers; holder >second; test -s second; ! cmp first second'], within: 60s}
# The old process has a budget to raise and conditions to write when it wakes.
- wait: {until: budget.disruptionsAllowed == 0, within: 30s}
- run: {command: [sh, -c, 'wc -l <apiserver/audit.log >requests']}
- operator: {do: resume}
- sleep: {for: 30s}
- run:
    command:
    - bash
    - -ec
    - |
      . ./helpers
      test "$$(holder)" = "$$(cat second)"
      tail -n +"$$(cat requests)" apiserver/audit.log | grep -F "\"$$(cut -d_ -f1 first)\"" >late.log || true
      # It has asked, so the log would show its writes.
      test -s late.log
      jq -c 'select(.verb | test("create|update|patch|delete")) | select(.responseStatus.code < 300) | .objectRef.resource' late.log >written
      ! grep -v 'events\|reviews' written
    within: 5s
- start-kubelet: {host: master-0}
- wait: {until: 'healthyVoters == 3 and all(nodes, .ready) and budget.disruptionsAllowed == 1', within: 2m}
