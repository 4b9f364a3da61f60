name: health-check-deletes-machine
about: A MachineHealthCheck watches the control plane; a host is lost, the check deletes its Machine, and the member is replaced without anybody's help.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [dead, spared]
load: {clients: 6, writes: 240}
max-write-gap: 15s
min-voters: 2
gone: [$dead]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# Health checks touch no Machine that nobody would replace. A control-plane
# machine set owns these; its operator is not here, so that a step does its part
# below.
- create:
    object:
      apiVersion: machine.openshift.io/v1
      kind: ControlPlaneMachineSet
      metadata: {name: cluster, namespace: openshift-machine-api}
      spec:
        state: Active
        replicas: 3
        strategy: {type: OnDelete}
        selector: {matchLabels: {machine.openshift.io/cluster-api-cluster: lab, machine.openshift.io/cluster-api-machine-role: master, machine.openshift.io/cluster-api-machine-type: master}}
        template:
          machineType: machines_v1beta1_machine_openshift_io
          machines_v1beta1_machine_openshift_io:
            metadata: {labels: {machine.openshift.io/cluster-api-cluster: lab, machine.openshift.io/cluster-api-machine-role: master, machine.openshift.io/cluster-api-machine-type: master}}
            spec: {providerSpec: {value: {apiVersion: lab/v1, kind: HostSpec}}}
- run:
    command: [sh, -ec, 'uid=$$(kubectl -n openshift-machine-api get controlplanemachineset cluster -o "jsonpath={.metadata.uid}"); for m in master-0 master-1 master-2; do kubectl -n openshift-machine-api patch machine $$m --type=merge -p "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"machine.openshift.io/v1\",\"kind\":\"ControlPlaneMachineSet\",\"name\":\"cluster\",\"uid\":\"$$uid\",\"controller\":true,\"blockOwnerDeletion\":true}]}}"; done']
- create:
    object:
      apiVersion: machine.openshift.io/v1beta1
      kind: MachineHealthCheck
      metadata: {name: control-plane, namespace: openshift-machine-api}
      spec:
        selector: {matchLabels: {machine.openshift.io/cluster-api-machine-role: master}}
        maxUnhealthy: 1
        nodeStartupTimeout: 10m
        unhealthyConditions:
        - {type: Ready, status: Unknown, timeout: 20s}
        - {type: Ready, status: "False", timeout: 20s}
- hold:
    that: none(machines, .deleting)
    for: 3s
- destroy: {host: $dead}
- wait:
    until: machine("$dead").deleting
    within: 90s
- expect:
    event: {reason: MachineDeleted, object: Machine/$dead}
- hold:
    that: member("$dead").voter and machine("$dead").hooked
    for: 5s
# What a cloud's node controller does when an instance is gone.
- delete: {object: {apiVersion: v1, kind: Node, name: $dead}}
- create: {machine: master-3, like: $dead}
- wait:
    until: not hostsMember("$dead")
    within: 1m
- expect:
    event: {reason: MemberRemove, object: Machine/$dead}
- wait:
    until: member("master-3").voter
    within: 2m
- wait:
    until: not machine("$dead").exists
    within: 2m
- expect:
    that: none(machines, .deleting) and len(machines) == 3
