name: faulty-build
about: The etcd-member of one host cannot start etcd, and the host falls back to the previous build; then a new build of the operator reaches every host and restarts no member.
control-planes: 3
operator-pod: true
victims: [poor, interrupted]
load: {clients: 6, writes: 240}
max-write-gap: 10s
min-voters: 3
deadline: 10m
always:
- name: the revision stays the same
  that: revision <= 1
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run:
    command:
    - bash
    - -c
    - |
      cat >brought <<'END'
      kubectl get pods -n openshift-etcd -l app=etcd-host-binary --field-selector=status.phase=Succeeded \
        -o jsonpath='{range .items[*]}{.spec.containers[0].image}{"\n"}{end}' | grep -cx "$$1" | grep -qx 3
      END
      bash brought operator
    within: 2m
# An interrupted start is no reason to fall back from a build that has started etcd before.
- run:
    command: [sh, -c, 'cd hosts/$interrupted/root/etc/kubernetes/static-pod-resources/etcd-host && test -x bin/etcd-member.previous && touch start-pending']
- kill-etcd: {host: $interrupted}
- run: {command: [test, '!', -e, hosts/$interrupted/root/etc/kubernetes/static-pod-resources/etcd-host/start-pending], within: 1m}
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 3m}
- run:
    command: [sh, -c, 'cat hosts/$interrupted/root/var/log/pods/openshift-etcd_etcd-*/etcd/*.log > started && ! grep "using the previous build" started']
    within: 5s
- run:
    command:
    - bash
    - -ec
    - |
      cd hosts/$poor/root/etc/kubernetes/static-pod-resources/etcd-host/bin
      printf '#!/bin/sh\nexit 1\n' >faulty
      chmod +x faulty
      mv faulty etcd-member
- kill-etcd: {host: $poor}
- wait: {until: 'not member("$poor").healthy', within: 30s}
- wait: {until: healthyVoters == 3, within: 2m}
- operator: {do: stop}
- run: {command: [sh, -c, 'kubectl set image -n openshift-etcd-operator deployment/etcd-operator etcd-operator=operator:next']}
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator OPERATOR_IMAGE=operator:next']}
- operator: {do: start}
- run: {command: [bash, brought, 'operator:next'], within: 3m}
# The faulty build is gone, and was not kept as the previous one.
- run:
    command: [sh, -c, 'cd hosts/$poor/root/etc/kubernetes/static-pod-resources/etcd-host/bin && cmp etcd-member etcd-member.previous']
# The guards are replaced last, one by one.
- wait: {until: 'count(guards, .ready and .image == "operator:next") == 3', within: 2m}
finally:
- condition("InstallerControllerDegraded").status == "False"
