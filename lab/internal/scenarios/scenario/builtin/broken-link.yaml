name: broken-link
about: Two followers cannot reach each other. That is reported; the leader between them is neither drained nor restarted, and one of the two can be drained and replaced.
control-planes: 3
operator-pod: true
operator-on: $other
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
- cut-link: {host: $old, peer: $other}
- wait:
    until: >-
      let c = condition("EtcdPeerLinksDegraded");
      c.status == "True" and c.reason == "PeerLinkBroken" and all(["$old", "$other", "2380"], c.message contains #)
    within: 1m
- run:
    only-checks: true
    command: [sh, -c, 'oc-etcd explain --details >log/explain.txt; tr -s " \n" " " <log/explain.txt | grep -E "($old[^.]*$other|$other[^.]*$old)" | grep 2380']
- wait: {until: budget.disruptionsAllowed == 0, within: 10s}
- drain: {node: $bridge, expect: refused, within: 15s}
- uncordon: {node: $bridge}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: routine}}
- wait: {until: 'count(revisions, .current == 2) == 2 and healthyVoters == 3', within: 3m}
- hold:
    that: any(revisions, .node == "$bridge" and .current == 1 and .target == 0)
    for: 25s
- drain: {node: $old, within: 1m}
- uncordon: {node: $old}
- create: {machine: master-3, like: $old}
- delete: {machine: $old}
- wait:
    until: not machine("$old").exists and healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)
    within: 5m
finally:
- condition("EtcdPeerLinksDegraded").status == "False" and budget.disruptionsAllowed == 1
