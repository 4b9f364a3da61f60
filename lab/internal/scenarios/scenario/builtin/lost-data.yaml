name: lost-data
about: Somebody deletes all data of a member under load; the operator removes the member, and its host joins again by itself.
control-planes: 3
operator-pod: true
victims: [wiped]
load: {clients: 6, writes: 240}
# If the wiped member led, the puts that were on their way to it wait out the clients' timeout of 2 s.
max-write-gap: 5s
min-voters: 2
deadline: 12m
always:
- name: the other two stay healthy
  that: healthyVoters >= 2
  grace: 5s # an election, if the leader is the one that is wiped
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- lose-data: {host: $wiped}
- wait: {until: healthyVoters == 2, within: 1m}
- expect:
    condition: {type: ClusterMemberControllerProgressing, contains: is lost or damaged}
    within: 2m
- wait: {until: len(members) == 2, within: 4m}
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 4m}
finally:
- revision == 1
- operator("Degraded").status != "True"
