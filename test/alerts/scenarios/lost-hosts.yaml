name: lost-hosts
about: One member hangs, and then a second host loses power; alerts name each node in time, and say that quorum is lost (situation M2).
control-planes: 3
alerts: [etcdMembersDown, etcdNoLeader, etcdInsufficientMembers]
# So the lab sees objects while there is no quorum.
private-etcd: true
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and count(revisions, .current == 1) == 3
    within: 2m
# Prometheus finds its targets.
- sleep: {for: 25s}
- pause-etcd: {host: master-0}
- sleep: {for: 45s}
- terminate: {host: master-1}
- sleep: {for: 85s}
- resume-etcd: {host: master-0}
- start: {host: master-1}
