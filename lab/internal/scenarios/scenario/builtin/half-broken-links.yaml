name: half-broken-links
about: The link between two followers flaps, is slow, loses packets, and drops large frames. Each is named, and the leader is never drained.
control-planes: 3
operator-pod: true
operator-on: $bridge
victims: [bridge, old, other]
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [$old]
alerts: [etcdPeerLinkBroken]
deadline: 12m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- move-leader: {member: $bridge}
- wait: {until: 'member("$bridge").leader', within: 20s}
- flap-link: {host: $old, peer: $other}
- wait:
    until: 'let c = condition("EtcdPeerLinksDegraded"); c.status == "True" and c.reason contains "PeerLinkFlaps" and all(["$old", "$other"], c.message contains #)'
    within: 1m
- assert:
    name: the budget stays closed, and the report stays
    that: budget.disruptionsAllowed == 0 and condition("EtcdPeerLinksDegraded").status == "True"
- drain: {node: $bridge, expect: refused, within: 20s}
- uncordon: {node: $bridge}
- slow-link: {host: $old, peer: $other}
- wait:
    until: 'let c = condition("EtcdPeerLinksDegraded"); c.status == "True" and c.reason contains "PeerLinkSlow" and all(["$old", "$other"], c.message contains #)'
    within: 1m
- lossy-link: {host: $old, peer: $other}
- wait:
    until: 'let c = condition("EtcdPeerLinksDegraded"); c.status == "True" and c.reason contains "PeerLinkLosesPackets" and all(["$old", "$other"], c.message contains #)'
    within: 1m
- drain: {node: $bridge, expect: refused, within: 20s}
- uncordon: {node: $bridge}
- narrow-link: {host: $old, peer: $other}
- wait:
    until: 'let c = condition("EtcdPeerLinksDegraded"); c.status == "True" and c.reason contains "PeerLinkDropsLargePackets" and all(["$old", "$other"], c.message contains #)'
    within: 1m
- run:
    only-checks: true
    command: [sh, -c, 'oc-etcd explain --details >log/explain.txt; tr -s " \n" " " <log/explain.txt | grep "drops those of full size"']
- release: {name: 'the budget stays closed, and the report stays'}

# The leader at one end of the link hands over to the voter that reaches both.
- move-leader: {member: $old}
- expect:
    event: {reason: LeaderMoved, contains: to $bridge}
    within: 1m
- create: {machine: master-3, like: $old}
- delete: {machine: $old}
- wait: {until: 'not machine("$old").exists and healthyVoters == 3', within: 5m}
finally:
- condition("EtcdPeerLinksDegraded").status == "False" and budget.disruptionsAllowed == 1
