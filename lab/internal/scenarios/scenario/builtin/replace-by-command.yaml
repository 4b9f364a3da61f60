name: replace-by-command
about: An administrator replaces a Machine with `oc etcd replace`, interrupts it once, and runs it again.
control-planes: 3
operator-pod: true
victims: [old, other]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 6m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
- name: there is never a second new Machine
  that: len(machines) <= 4
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run:
    command: [bash, -exc, 'oc-etcd replace $old --dry-run | tee log/replace-plan.log | grep "Create Machine"']
    within: 40s
- hold: {that: 'len(machines) == 3 and count(machines, .deleting) == 0', for: 1s}
- run:
    command:
    - bash
    - -exc
    - |
      oc-etcd replace $old >log/replace-first.log 2>&1 &
      until grep -q 'Created Machine' log/replace-first.log; do kill -0 $$!; sleep 0.2; done
      kill -INT $$!
      wait $$! || test $$? = 1
      grep interrupted log/replace-first.log
    within: 40s
- hold: {that: 'member("$old").voter and not machine("$old").deleting', for: 1s}
- run:
    command: [bash, -exc, 'oc-etcd replace $other --dry-run 2>&1 | grep "Machine $old is being replaced"']
    within: 30s
- run:
    command: [bash, -exc, 'oc-etcd replace $old >>log/replace-second.log 2>&1; ! grep -E "error:|Created" log/replace-second.log']
    within: 3m
- wait: {until: 'not machine("$old").exists and healthyVoters == 3', within: 5s}
- run:
    command: [bash, -exc, 'oc-etcd replace $old | tee log/replace-third.log | grep Done']
    within: 30s
finally:
- len(machines) == 3 and healthyVoters == 3 and all(machines, .hooked)
