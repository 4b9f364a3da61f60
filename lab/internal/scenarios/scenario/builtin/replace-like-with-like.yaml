name: replace-like-with-like
about: The command `oc etcd replace` takes no spare arbiter for a master; when the master dies and its copy never boots, it uses a Machine in another zone.
control-planes: 3
operator-pod: true
operator-on: master-1
arbiters: 1
min-voters: 2
load: {clients: 4, writes: 200}
gone: [master-0, arbiter-1]
deadline: 15m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
# The name of the copy is known only now. bin/former-operator is a link to etcdlab.
- run:
    command:
    - bash
    - -exc
    - |
      oc-etcd replace master-0 --dry-run | sed -n 's/.*Create Machine \([^ ]*\) .*/\1/p' | grep . >copy
      "$$(readlink bin/former-operator)" host "$$(cat copy)" hold-boot
    within: 1m
- create: {machine: arbiter-1, like: arbiter-0}
- wait: {until: healthyVoters == 4, within: 3m}
- run:
    command: [bash, -exc, 'if timeout 40 oc-etcd replace master-0 >refusal 2>&1; then exit 1; fi; grep "arbiter-1 is not used" refusal']
    within: 1m
- expect: {that: 'len(machines) == 4 and count(machines, .deleting) == 0'}
- delete: {machine: arbiter-1}
- wait: {until: 'not machine("arbiter-1").exists and voters == 3 and healthyVoters == 3', within: 3m}
- destroy: {host: master-0}
- run:
    command: [sh, -c, 'oc-etcd replace master-0 >log/replace.log 2>&1 </dev/null &']
- run:
    command: [grep, is not ready to take over, log/replace.log]
    within: 3m
- create: {machine: master-3, like: master-1}
- wait: {until: machine("master-0").deleting, within: 3m}
- run:
    command: [sh, -c, 'kubectl delete machines.machine.openshift.io "$$(cat copy)" -n openshift-machine-api --wait=false']
    within: 30s
- wait: {until: not hostsMember("master-0"), within: 2m}
- run:
    command: [sh, -ec, 'grep "from zone zone-0 to zone zone-1" log/replace.log; grep Done log/replace.log']
    within: 4m
finally:
- len(machines) == 3 and healthyVoters == 3 and member("master-3").voter
