name: cluster-api
about: A Machine migrates to Cluster API and is replaced by one that exists only there. Cluster API skips the drain, so only the pre-terminate hook holds the host.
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
- name: the Machine stays while its member votes
  that: machine("$old").exists or not member("$old").voter
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {authoritativeAPI: ClusterAPI}}
- wait: {until: machine("$old").authority == "ClusterAPI" and machine("$old").hooked, within: 40s}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: null}}
    expect: refused
- delete: {machine: $old}
- wait: {until: machine("$old").deleting, within: 20s}
- run:
    command:
    - sh
    - -c
    - kubectl get machines.cluster.x-k8s.io $old -n openshift-cluster-api -o yaml | grep -q WaitingForPreTerminateHook
    within: 30s
- run:
    command:
    - sh
    - -c
    - cluster-etcd-operator explain --details | grep -q '$old has authoritative API.*ClusterAPI'
    within: 30s
- create:
    object:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: LabMachine
      metadata: {name: master-3, namespace: openshift-cluster-api}
- create:
    object:
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      metadata:
        name: master-3
        namespace: openshift-cluster-api
        labels: {node-role.kubernetes.io/master: ""}
      spec:
        clusterName: lab
        failureDomain: zone-0
        bootstrap: {dataSecretName: master-user-data}
        infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: LabMachine, name: master-3}
# Another Machine migrates in the middle of the replacement.
- wait: {until: learners == 1 or voters == 4, within: 2m}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $other}
    merge: {spec: {authoritativeAPI: ClusterAPI}}
- wait: {until: member("master-3").voter and not hostsMember("$old"), within: 2m}
- expect:
    that: len(machine("master-3").hooks) == 2
- wait: {until: not machine("$old").exists, within: 1m}
- expect:
    that: machine("$other").authority == "ClusterAPI" and machine("$other").hooked
