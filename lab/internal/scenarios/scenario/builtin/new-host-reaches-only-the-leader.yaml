name: new-host-reaches-only-the-leader
about: A new host reaches no peer but the leader that it replaces. It stays a learner, and the old voter stays, until its links work.
control-planes: 3
operator-pod: true
operator-on: $second
victims: [old, second, third]
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [$old]
deadline: 9m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- move-leader: {member: $old}
- wait: {until: 'member("$old").leader', within: 20s}
- cut-link: {host: master-3, peer: $second}
- cut-link: {host: master-3, peer: $third}
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait: {until: 'member("master-3").healthy', within: 3m}
- hold: {that: 'member("master-3").learner and member("$old").voter', for: 40s}
- expect:
    condition: {type: EtcdPeerLinksDegraded, status: "True", contains: master-3}
    within: 20s
# One direction of one link is enough to keep it waiting.
- heal-link: {host: master-3, peer: $third}
- cut-link-to: {host: $third, peer: master-3}
- heal-link: {host: master-3, peer: $second}
- hold: {that: 'member("master-3").learner', for: 20s}
- heal-link: {host: master-3, peer: $third}
- wait: {until: 'not machine("$old").exists and healthyVoters == 3', within: 3m}
