name: cluster-api-escape-hatch
about: An administrator removes the hooks from a deleting Cluster API Machine whose member votes. They do not come back, and Cluster API's drain waits until the member has gone.
control-planes: 3
operator-pod: true
cluster-api: true
victims: [old, other]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 7m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {authoritativeAPI: ClusterAPI}}
# Cluster API drains only if a Machine that stays has these labels.
- edit:
    object: {apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, namespace: openshift-cluster-api, name: $other}
    merge: {metadata: {labels: {cluster.x-k8s.io/control-plane: "", cluster.x-k8s.io/cluster-name: lab}}}
- wait: {until: machine("$old").authority == "ClusterAPI" and machine("$old").hooked, within: 40s}
- hold-boot: {host: master-3}
- create: {machine: master-3, like: $old}
- wait: {until: budget.disruptionsAllowed == 0, within: 20s}
- delete: {machine: $old}
- run:
    command:
    - sh
    - -c
    - kubectl get machines.cluster.x-k8s.io $old -n openshift-cluster-api -o yaml | grep -q WaitingForPreDrainHook
    within: 30s
- strip: {machine: $old, as: kubectl-annotate}
- wait: {until: not machine("$old").hooked and node("$old").cordoned, within: 40s}
- assert:
    name: the hooks do not come back
    that: not machine("$old").hooked
- hold: {that: member("$old").voter and guard("$old").ready and machine("$old").exists, for: 8s}
- expect: {pass: HookStrippedFromDeletingMachine}
- start: {host: master-3}
- wait: {until: member("master-3").voter and not hostsMember("$old"), within: 2m}
- wait: {until: not machine("$old").exists, within: 90s}
