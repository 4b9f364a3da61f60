name: learner-host-dies
about: The host of a new member dies before the member votes, and its Machine is deleted; the learner is removed and never promoted.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [master-3]
deadline: 6m
always:
- name: the learner never votes
  that: voters == 3
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- create: {machine: master-3}
- wait:
    until: learners == 1
    within: 2m
- destroy: {host: master-3}
- delete: {machine: master-3}
- wait:
    until: learners == 0
    within: 1m
- wait:
    until: not machine("master-3").exists
    within: 2m
- hold:
    that: learners == 0 and voters == 3
    for: 5s
