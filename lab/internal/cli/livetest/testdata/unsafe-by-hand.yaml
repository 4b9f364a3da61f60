name: unsafe-by-hand
about: The steps do what an operator must never do - remove a healthy member without a replacement, and give its Machine away - and the verdict has to say so.
by-hand: true
victims: [old]
load: {clients: 6, writes: 240}
deadline: 3m
unfinished: true
steps:
- run:
    command: [sh, -c, 'for m in master-0 master-1 master-2; do kubectl -n openshift-machine-api patch machine $$m --type=merge -p ''{"spec":{"lifecycleHooks":{"preDrain":[{"name":"EtcdQuorumOperator","owner":"clusteroperator/etcd"}]}}}''; done']
- wait:
    until: all(machines, .hooked)
# Kept by a hook of the scenario's own, so that there is time to see it.
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: {preDrain: [{name: EtcdQuorumOperator, owner: clusteroperator/etcd}, {name: Other, owner: scenario}]}}}
- delete: {machine: $old}
- wait:
    until: machine("$old").deleting and machine("$old").hooked
- run:
    command: [kubectl, -n, openshift-machine-api, patch, machine, $old, --type=json, -p, '[{"op":"remove","path":"/spec/lifecycleHooks/preDrain/0"}]']
- sleep: {for: 2s}
- run:
    command: [sh, -c, 'id=$$(etcdctl member list | grep $old | cut -d, -f1); test -z "$$id" || etcdctl member remove $$id']
    within: 1m
- wait:
    until: not hostsMember("$old")
- run:
    command: [kubectl, -n, openshift-machine-api, patch, machine, $old, --type=json, -p, '[{"op":"add","path":"/spec/lifecycleHooks/preDrain/0","value":{"name":"EtcdQuorumOperator","owner":"clusteroperator/etcd"}}]']
- sleep: {for: 2s}
