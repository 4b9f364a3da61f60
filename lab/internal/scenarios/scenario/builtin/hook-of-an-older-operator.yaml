name: hook-of-an-older-operator
about: The operator starts on a cluster whose Machines have no hook, and again on one whose hooks an older version wrote as another field manager; all are there, and the one that must go goes.
control-planes: 3
operator-pod: true
victims: [old, second, third]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 8m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- operator: {do: stop}
- strip: {machine: $old}
- strip: {machine: $second}
- strip: {machine: $third}
- wait:
    until: none(machines, .hooked)
    within: 20s
- operator: {do: start}
- wait:
    until: all(machines, .hooked)
    within: 1m
- operator: {do: stop}
- strip: {machine: $old}
- strip: {machine: $second}
- strip: {machine: $third}
- wait:
    until: none(machines, .hooked)
    within: 20s
# A plain update, which makes that manager the only owner of the entry.
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: {preDrain: [{name: EtcdQuorumOperator, owner: clusteroperator/etcd}]}}}
    as: cluster-etcd-operator
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $second}
    merge: {spec: {lifecycleHooks: {preDrain: [{name: EtcdQuorumOperator, owner: clusteroperator/etcd}]}}}
    as: cluster-etcd-operator
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $third}
    merge: {spec: {lifecycleHooks: {preDrain: [{name: EtcdQuorumOperator, owner: clusteroperator/etcd}]}}}
    as: cluster-etcd-operator
- wait:
    until: all(machines, .hooked)
    within: 20s
- operator: {do: start}
- assert:
    name: no hook is there twice
    that: all(machines, len(.hooks) <= 1)
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- hold:
    that: machine("$old").hooked and machine("$second").hooked and machine("$third").hooked
    for: 5s
- wait:
    until: not hostsMember("$old")
    within: 3m
- wait:
    until: not machine("$old").hooked
    within: 30s
- expect:
    event: {reason: MachineDeletionHook, object: Machine/$old, contains: hook is being removed}
- wait:
    until: not machine("$old").exists
    within: 1m
