name: install-single-node
about: A cluster of one node begins on that node; its first member becomes the operator's, and keeps data, id and address.
control-planes: 1
operator-pod: true
bootstrap: true
load: {clients: 4, writes: 200}
deadline: 8m
steps:
- run:
    command: [sh, -c, 'etcdctl member list | cut -d, -f1,4 > first-member && grep https first-member']
    within: 1m
- wait:
    until: member("master-0").voter and member("master-0").healthy and revision == 1 and all(revisions, .current == 1 and .target == 0)
    within: 5m
- run:
    command: [sh, -c, 'etcdctl member list | cut -d, -f1,4 | diff first-member -']
# It was written before the host became a node.
- run:
    command: [kubectl, get, configmap, -n, kube-system, cluster-config-v1]
    within: 1m
finally:
- revision == 1
- operator("Degraded").status != "True"
