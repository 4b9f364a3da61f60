name: three-to-five-and-back
about: Three voters grow to five and shrink back; at four a condition names the setting, and no member leaves before it is lowered.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [$old, master-4]
deadline: 9m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- edit: {install-config: {controlPlane: {replicas: 5}}}
- create: {machine: master-3}
- wait:
    until: >-
      healthyVoters == 4 and condition("EtcdVoterCountEven").status == "True" and
      condition("EtcdVoterCountEven").message contains "controlPlane.replicas"
    within: 2m
- create: {machine: master-4}
- wait:
    until: >-
      healthyVoters == 5 and count(guards, .ready) == 5 and budget.minAvailable == 4 and budget.disruptionsAllowed == 1 and
      condition("EtcdVoterCountEven").status == "False"
    within: 2m
- delete: {machine: $old}
- delete: {machine: master-4}
- wait:
    until: condition("ClusterMemberControllerProgressing").message contains "lower the desired number"
    within: 30s
- hold:
    that: healthyVoters == 5
    for: 5s
- edit: {install-config: {controlPlane: {replicas: 3}}}
- wait:
    until: not machine("$old").exists and not machine("master-4").exists and healthyVoters == 3
    within: 2m
finally:
- count(guards, .ready) == 3 and budget.minAvailable == 2 and budget.disruptionsAllowed == 1
- condition("EtcdVoterCountEven").status == "False"
