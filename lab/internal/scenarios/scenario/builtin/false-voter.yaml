name: false-voter
about: An administrator updates a learner, which etcd before 3.6.12 then lists as a voter, and removes the old voter. The operator gives the member a real vote before it allows a drain.
control-planes: 3
victims: [old, drained]
load: {clients: 4, writes: 200}
max-write-gap: 10s
min-voters: 2
gone: [$old]
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- move-leader: {member: $old}
# A cut link to a follower keeps the member a learner.
- cut-link: {host: master-3, peer: $drained}
- create: {machine: master-3, like: $old}
- wait: {until: 'member("master-3").learner and member("master-3").healthy and count(guards, .ready) == 4', within: 3m}
- operator: {do: stop}
- heal-link: {host: master-3, peer: $drained}
- run:
    command: [bash, -c, 'set -- $$(etcdctl member list | grep ", master-3," | tr -d ,); etcdctl member update $$1 --peer-urls=$$4']
    within: 20s
- run: {command: [bash, -c, 'etcdctl member list | grep ", master-3," >log/updated.txt'], within: 20s}
- move-leader: {member: $drained}
- delete: {machine: $old}
- run:
    command: [bash, -c, 'list=$$(etcdctl member list) || exit; id=$$(echo "$$list" | grep ", $old," | cut -d, -f1); test -z "$$id" || etcdctl member remove $$id']
    within: 1m
- operator: {do: start}
- wait:
    until: not machine("$old").exists and healthyVoters == 3 and budget.disruptionsAllowed == 1
    within: 5m
# Writes go on only if the new member votes.
- drain: {node: $drained, within: 30s}
- pause: {host: $drained}
- sleep: {for: 15s}
- resume: {host: $drained}
- wait: {until: healthyVoters == 3, within: 2m}
- uncordon: {node: $drained}
# A later etcd has left the member a learner, so there was nothing to report.
- run:
    command: [bash, -c, 'grep -q "true$$" log/updated.txt || kubectl get events -A | grep "has no vote in Raft"']
    within: 20s
