name: foreign-hook
about: Other controllers own hooks and annotations on the very Machine that is deleted, and write to it all the time; nobody's entries are lost, and the Machine is removed when they let it go.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 6m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- operator: {do: stop}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: {preDrain: [{name: storage-first, owner: storage}, {name: EtcdQuorumOperator, owner: somebody}, {name: storage-last, owner: storage}], preTerminate: [{name: backup, owner: backup}]}}}
    as: storage
# Somebody who writes to the Machine all the time.
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {metadata: {annotations: {lab-turn: "@now+0s"}}}
    every: 300ms
- operator: {do: start}
- wait:
    until: machine("$old").hooks == ["storage-first", "EtcdQuorumOperator", "storage-last"]
    within: 1m
- wait:
    objects: {old: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}}
    until: objects.old.spec.lifecycleHooks.preDrain[1].owner == "clusteroperator/etcd"
    within: 30s
- assert:
    name: the hooks of others stay in their order
    that: 'machine("$old").hooks in [["storage-first", "EtcdQuorumOperator", "storage-last"], ["storage-first", "storage-last"]]'
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait:
    until: not hostsMember("$old")
    within: 2m
- wait:
    until: machine("$old").hooks == ["storage-first", "storage-last"]
    within: 30s
- expect:
    condition: {type: MachineDeletionHooksControllerProgressing, status: "True", reason: MachineHeldByAnotherHook, contains: storage-first}
- hold:
    that: machine("$old").exists and not node("$old").cordoned
    for: 5s
- wait:
    objects: {old: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}}
    until: map(objects.old.spec.lifecycleHooks.preTerminate, .name) == ["backup"] and "lab-turn" in objects.old.metadata.annotations
    within: 30s
- release: {name: the hooks of others stay in their order}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: null}}
- wait:
    until: not machine("$old").exists
    within: 1m
