# The verdict judges the pods and the events. No command runs before the long wait, and the drain spares the operator,
# since either would count as a fault.
name: bystanders
about: A replaced Machine takes long to go, and a worker has the master label meanwhile. Neither repeats an event, the operator gives the worker no keys, and no pod uses the default service account.
control-planes: 3
workers: 1
operator-pod: true
operator-on: $spared
victims: [old, spared]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 10m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked or .name == "worker-0") and budget.disruptionsAllowed == 1
    within: 3m
- edit:
    object: {apiVersion: v1, kind: Node, name: worker-0}
    merge: {metadata: {labels: {node-role.kubernetes.io/master: ""}}}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: {preTerminate: [{name: slow-cloud, owner: lab}]}}}
    as: cloud
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait: {until: not hostsMember("$old"), within: 3m}
- hold:
    that: condition("EtcdWorkerHasControlPlaneLabel").message contains "worker-0" and none(revisions, .node == "worker-0")
    for: 60s
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: null}}
- wait:
    until: not machine("$old").exists and budget.disruptionsAllowed == 1 and operator("Progressing").status == "False"
    within: 2m
# The API server's installer goes by the label alone, and brings its own key for etcd: see docs/security.md.
- run:
    only-checks: true
    command:
    - bash
    - -ec
    - |
      kubectl get secrets,pods -n openshift-etcd -o name >given
      find hosts/worker-0/root/etc/kubernetes -name 'etcd-*' -not -path '*/kube-apiserver-*' >>given
      ! grep worker-0 given
- edit:
    object: {apiVersion: v1, kind: Node, name: worker-0}
    merge: {metadata: {labels: {node-role.kubernetes.io/master: null}}}
- wait: {until: condition("EtcdWorkerHasControlPlaneLabel").status == "False", within: 30s}
