name: by-hand
about: The steps do the operator's part, to try the lab without one.
by-hand: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 5m
steps:
- wait:
    until: healthyVoters == 3 and len(nodes) == 3
    within: 1m
- run:
    command: [sh, -c, 'for m in master-0 master-1 master-2; do kubectl -n openshift-machine-api patch machine $$m --type=merge -p ''{"spec":{"lifecycleHooks":{"preDrain":[{"name":"EtcdQuorumOperator","owner":"clusteroperator/etcd"}]}}}''; done']
- wait:
    until: all(machines, .hooked)
- delete: {machine: $old}
- hold:
    that: member("$old").voter and machine("$old").hooked
    for: 3s
- create: {machine: master-3, like: $old}
- wait:
    until: machine("master-3").node != "" and node("master-3").ready
- run:
    command: [sh, -c, 'kubectl -n openshift-machine-api patch machine master-3 --type=merge -p ''{"spec":{"lifecycleHooks":{"preDrain":[{"name":"EtcdQuorumOperator","owner":"clusteroperator/etcd"}]}}}''']
- run:
    command: [sh, -c, 'a=$$(kubectl get node master-3 -o ''jsonpath={.status.addresses[?(@.type=="InternalIP")].address}''); etcdctl member add master-3 --learner --peer-urls=https://$$a:2380 2>&1 | tee /dev/stderr | grep -q -e added -e "already exists"']
    within: 1m
- wait:
    until: member("master-3").learner and member("master-3").healthy
- run:
    command: [sh, -c, 'etcdctl member promote $$(etcdctl member list | grep master-3 | cut -d, -f1)']
    within: 1m
- wait:
    until: member("master-3").voter and healthyVoters == 4
- run:
    command: [sh, -c, 'id=$$(etcdctl member list | grep $old | cut -d, -f1); test -z "$$id" || etcdctl member remove $$id']
    within: 1m
- wait:
    until: not hostsMember("$old")
- run:
    command: [sh, -c, 'kubectl -n openshift-etcd create configmap etcd-endpoints --dry-run=client -o yaml $$(etcdctl member list | sed -E "s|^([0-9a-f]+),.* https://(.*):2380,.*|--from-literal=\1=\2|") | kubectl replace -f -']
- run:
    command: [sh, -c, 'kubectl -n openshift-machine-api patch machine $old --type=json -p ''[{"op":"remove","path":"/spec/lifecycleHooks/preDrain"}]''']
- wait:
    until: not machine("$old").exists
finally:
- healthyVoters == 3 and learners == 0
