name: dual-stack
about: A cluster has IPv6 and IPv4, IPv6 first; a Machine that has both is replaced.
control-planes: 3
operator-pod: true
ip-families: [ipv6, ipv4]
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 6m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
- name: every address of a member is one of IPv6, without brackets
  that: 'all(members, .address startsWith "fd00:199::") and all(endpoints, # startsWith "fd00:199::")'
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- expect:
    that: all(nodes, len(.addresses) == 2) and all(machines, len(.addresses) == 2)
# The NetworkPolicies allow etcd's port, and not the kubelet's.
- run:
    only-checks: true
    command:
    - bash
    - -exc
    - |
      reach() { kubectl exec -n openshift-etcd-operator deployment/etcd-operator -- timeout 3 bash -c ": </dev/tcp/$$1"; }
      addresses=$$(kubectl get node master-1 -o jsonpath='{.status.addresses[?(@.type=="InternalIP")].address}' | grep :)
      for address in $$addresses; do
        reach $$address/2379
        reach $$address/10250 && exit 1 || test $$? = 124
      done
    within: 30s
- create: {machine: master-3, like: $old}
- wait:
    until: member("master-3").voter
    within: 2m
- run:
    only-checks: true
    command: [sh, -c, 'etcdctl member list | grep ", master-3, " | grep -F ", https://[fd00:199::"']
- expect:
    that: len(endpoints) == 4
    within: 20s
- delete: {machine: $old}
- assert:
    name: the hook stays while the member does
    that: machine("$old").hooked or not hostsMember("$old")
- wait:
    until: not hostsMember("$old")
    within: 1m
- wait:
    until: not machine("$old").exists
    within: 1m
