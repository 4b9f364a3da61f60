name: api-server-keeps-its-members
about: Two Machines are replaced while the operator of openshift-apiserver is down; the second member stays until its pods have new addresses.
control-planes: 3
operator-pod: true
victims: [first, second]
load: {clients: 4, writes: 200}
gone: [$first, $second]
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- edit:
    object: {apiVersion: apps/v1, kind: Deployment, namespace: openshift-apiserver, name: apiserver}
    merge: {metadata: {annotations: {lab/unmanaged: "true"}}}
- delete: {machine: $first}
- create: {machine: master-3, like: $first}
- wait: {until: not machine("$first").exists, within: 3m}
- delete: {machine: $second}
- create: {machine: master-4, like: $second}
- wait: {until: member("master-4").voter, within: 3m}
- hold: {that: hostsMember("$second"), for: 20s}
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", reason: WaitingForAPIServerPod, contains: openshift-apiserver on node}
- run: {only-checks: true, command: [bash, -c, 'oc-etcd explain --details | tee log/explain.txt | grep WaitingForAPIServerPod'], within: 1m}
- edit:
    object: {apiVersion: apps/v1, kind: Deployment, namespace: openshift-apiserver, name: apiserver}
    merge: {metadata: {annotations: {lab/unmanaged: null}}}
- wait: {until: not machine("$second").exists, within: 3m}
