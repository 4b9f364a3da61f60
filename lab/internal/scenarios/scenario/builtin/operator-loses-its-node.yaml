name: operator-loses-its-node
about: The operator is a Deployment. During one replacement its node is drained, during the next one its node dies; both end by themselves.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 200}
max-write-gap: 15s
min-voters: 2
gone: [master-0, master-1]
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
# Cordons leave the scheduler one node to choose.
- run:
    command:
    - bash
    - -ec
    - |
      cat >operator-on <<'END'
      set -e
      kubectl get pods -n openshift-etcd-operator -o jsonpath='{range .items[*]}{.spec.nodeName} {.status.containerStatuses[0].ready}{"\n"}{end}' >operators
      grep -x "$$1 true" operators
      END
      bash operator-on master-0 && exit
      kubectl cordon master-1 master-2
      kubectl delete pod -n openshift-etcd-operator -l app=etcd-operator
      kubectl wait pod -n openshift-etcd-operator -l app=etcd-operator --for=condition=PodScheduled
      kubectl uncordon master-1 master-2
    within: 1m
- run: {command: [bash, operator-on, master-0], within: 1m}
# The pod is confined: its user, its root file system, and the NetworkPolicies, which allow etcd's port and not the kubelet's.
- run:
    command:
    - kubectl
    - exec
    - --namespace=openshift-etcd-operator
    - deployment/etcd-operator
    - --
    - bash
    - -exc
    - |
      test "$$(id -u)" = 65532
      grep -Ec '^(CapBnd:.0{16}|NoNewPrivs:.1|Seccomp:.2)$$' /proc/self/status | grep -x 3
      grep ' / overlay ro,' /proc/mounts
      timeout 3 bash -c ': </dev/tcp/10.199.0.11/2379'
      timeout 3 bash -c ': </dev/tcp/10.199.0.11/10250' && exit 1 || test $$? = 124
    within: 30s
- wait: {until: budget.disruptionsAllowed == 1, within: 1m}
- delete: {machine: master-0}
- create: {machine: master-3, like: master-0}
- wait: {until: 'not machine("master-0").exists and healthyVoters == 3 and count(guards, .ready) == 3', within: 4m}
- run:
    command:
    - bash
    - -ec
    - |
      bash operator-on master-1 && exit
      kubectl cordon master-2 master-3
      kubectl delete pod -n openshift-etcd-operator -l app=etcd-operator
      kubectl wait pod -n openshift-etcd-operator -l app=etcd-operator --for=condition=PodScheduled
      kubectl uncordon master-2 master-3
    within: 1m
- run: {command: [bash, operator-on, master-1], within: 1m}
- delete: {machine: master-1}
- create: {machine: master-4, like: master-1}
- wait: {until: learners == 1, within: 2m}
- destroy: {host: master-1}
- wait: {until: 'not node("master-1").ready', within: 1m}
# What a cloud's node controller does when an instance is gone.
- delete: {object: {apiVersion: v1, kind: Node, name: master-1}}
- wait: {until: 'not hostsMember("master-1") and healthyVoters == 3', within: 7m}
- wait: {until: 'not machine("master-1").exists', within: 2m}
