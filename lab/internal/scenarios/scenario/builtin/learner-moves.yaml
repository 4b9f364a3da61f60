name: learner-moves
about: The host of a learner reboots with another address. The learner is removed and added again, and has a real vote when the old voter goes.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [old, drained, spared]
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [$old]
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- move-leader: {member: $old}
# A cut link to a follower keeps the member a learner.
- cut-link: {host: master-3, peer: $drained}
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait: {until: 'member("master-3").learner and member("master-3").healthy', within: 3m}
- new-address: {host: master-3}
- wait: {until: 'not member("master-3").healthy', within: 30s}
- heal-link: {host: master-3, peer: $drained}
# The Machine API asks the cloud for addresses only every 10 minutes, or when the Machine changes.
- run: {command: [kubectl, annotate, -n, openshift-machine-api, machines.machine.openshift.io, master-3, moved=yes]}
- wait:
    until: member("master-3").healthy and member("master-3").address in node("master-3").addresses
    within: 3m
- expect:
    event: {reason: MemberRemove, contains: its host has a new address}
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
