name: half-broken-host
about: All links of the leader lose packets, and leadership leaves it. Then they are slow, and so is a third of all API requests. The host is drained and replaced.
control-planes: 3
operator-pod: true
operator-on: $other
victims: [old, other, third]
# A client waits for each answer, also at the slow member.
load: {clients: 30, writes: 200}
max-write-gap: 45s
# If its reads time out for a minute, it is removed before its replacement joins (R6.1).
min-voters: 2
gone: [$old]
alerts: [etcdPeerLinkBroken]
deadline: 12m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- move-leader: {member: $old}
- wait: {until: 'member("$old").leader', within: 20s}
- lossy-link: {host: $old, peer: $other}
- lossy-link: {host: $old, peer: $third}
- wait: {until: 'member("$other").leader or member("$third").leader', within: 2m}
- slow-link: {host: $old, peer: $other}
- slow-link: {host: $old, peer: $third}
- slow-link: {host: $old, peer: master-3}
- wait: {until: budget.disruptionsAllowed == 0, within: 30s}
- drain: {node: $old, within: 3m}
- create: {machine: master-3, like: $old}
- delete: {machine: $old}
- wait: {until: 'not machine("$old").exists and healthyVoters == 3', within: 5m}
finally:
- condition("EtcdPeerLinksDegraded").status == "False" and budget.disruptionsAllowed == 1
