name: one-to-three
about: A single node gets two more and grows to three voters with no setting changed; from then on it is guarded, and three stay desired.
control-planes: 1
operator-pod: true
short-lease: true
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [master-2]
deadline: 9m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 1 and len(revisions) == 1 and all(revisions, .current == 1) and operator("Available").status == "True"
    within: 2m
- create: {machine: master-1}
- wait:
    until: member("master-1").healthy
    within: 2m
- hold:
    that: voters == 1 and learners == 1 and len(guards) == 0
    for: 8s
- assert: {name: two voters do not last, that: voters != 2, grace: 15s}
- create: {machine: master-2}
# What OpenShift's topology transition waits for, and the guards.
- wait:
    until: >-
      healthyVoters == 3 and len(endpoints) == 3 and condition("EtcdMembersAvailable").status == "True" and
      condition("EtcdMembersProgressing").status == "False" and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1 and
      condition("EtcdGrownFromSingleNode").status == "True" and condition("EtcdVoterCountEven").status == "False"
    within: 2m
# With two Machines left, a new operator still wants three voters.
- operator: {do: kill}
- delete: {machine: master-2}
- wait:
    until: condition("ClusterMemberControllerProgressing").message contains "would leave 2 of 3"
    within: 2m
- hold:
    that: healthyVoters == 3
    for: 5s
- create: {machine: master-3}
- wait:
    until: not machine("master-2").exists and healthyVoters == 3
    within: 2m
finally:
- count(guards, .ready) == 3 and budget.disruptionsAllowed == 1
