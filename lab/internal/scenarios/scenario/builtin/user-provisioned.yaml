name: user-provisioned
about: People provide the hosts, and the Machines that an installer left have never become anything; they get no hooks, and new hosts join as members all the same.
control-planes: 3
operator-pod: true
user-provisioned: true
victims: [drained]
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 8m
always:
- name: no Machine is touched
  that: none(machines, .hooked)
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.minAvailable == 2 and budget.disruptionsAllowed == 1
    within: 2m
- expect:
    that: all(machines, .phase == "Provisioning" and .node == "")
- edit: {install-config: {controlPlane: {replicas: 5}}}
- create: {host: master-3}
- create: {host: master-4}
- wait:
    until: count(nodes, .controlPlane) == 5 and budget.disruptionsAllowed == 0
    within: 1m
- wait:
    until: healthyVoters == 5 and count(guards, .ready) == 5
    within: 3m
- wait:
    until: budget.minAvailable == 4 and budget.disruptionsAllowed == 1
    within: 30s
- drain: {node: $drained, within: 1m}
- wait:
    until: budget.disruptionsAllowed == 0
    within: 20s
- drain: {node: master-3, expect: refused, within: 5s}
- uncordon: {node: master-3}
- uncordon: {node: $drained}
finally:
- voters == 5 and healthyVoters == 5 and learners == 0 and count(guards, .ready) == 5 and len(endpoints) == 5
- condition("ClusterMemberControllerProgressing").status == "False"
