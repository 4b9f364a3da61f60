name: set-rolling-update-one-sick
about: The kubelet of a node has stopped, and the rollouts of all three API servers are stuck there; the real machine set operator still replaces all three Machines.
control-planes: 3
operator-pod: true
operator-on: master-1
machine-set: true
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [master-0, master-1, master-2]
deadline: 14m
always:
- name: at most one Machine is deleted at a time
  that: count(machines, .deleting) <= 1
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- create:
    object:
      apiVersion: machine.openshift.io/v1
      kind: ControlPlaneMachineSet
      metadata: {name: cluster, namespace: openshift-machine-api}
      spec:
        state: Active
        replicas: 3
        strategy: {type: RollingUpdate}
        selector:
          matchLabels:
            machine.openshift.io/cluster-api-machine-role: master
            machine.openshift.io/cluster-api-machine-type: master
        template:
          machineType: machines_v1beta1_machine_openshift_io
          machines_v1beta1_machine_openshift_io:
            metadata:
              labels:
                machine.openshift.io/cluster-api-cluster: lab
                machine.openshift.io/cluster-api-machine-role: master
                machine.openshift.io/cluster-api-machine-type: master
            spec:
              providerSpec: {value: {apiVersion: lab/v1, kind: HostSpec}}
- stop-kubelet: {host: master-0}
- wait: {until: not node("master-0").ready, within: 1m}
# A new client certificate makes all three roll out.
- delete:
    object: {apiVersion: v1, kind: Secret, namespace: openshift-etcd, name: etcd-client}
- run:
    command: [kubectl, wait, kubeapiserver/cluster, --timeout=0, '--for=jsonpath={.status.nodeStatuses[?(@.nodeName=="master-0")].targetRevision}=2']
    within: 2m
- edit:
    object: {apiVersion: machine.openshift.io/v1, kind: ControlPlaneMachineSet, namespace: openshift-machine-api, name: cluster}
    merge:
      spec: {template: {machines_v1beta1_machine_openshift_io: {spec: {providerSpec: {value: {apiVersion: lab/v1, kind: HostSpec, size: large}}}}}}
- wait:
    until: not machine("master-0").exists and not machine("master-1").exists and not machine("master-2").exists
    within: 10m
finally:
- len(machines) == 3 and healthyVoters == 3 and all(machines, .hooked)
