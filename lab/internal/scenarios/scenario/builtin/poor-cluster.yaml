name: poor-cluster
about: All links lose 1 % and take 30 ms; then all syncs take 100 ms. Drains, a replacement and a rollout go through, and no fault is reported. It needs strace.
control-planes: 3
operator-pod: true
fsync: true
# A client waits for each answer, and a write takes up to 0.5 s.
load: {clients: 120, writes: 200}
max-write-gap: 10s
gone: [master-0]
deadline: 14m
always:
- name: no fault is reported
  that: condition("EtcdPeerLinksDegraded").status != "True" and not (condition("EtcdMembersDegraded").message matches "the disk of|several times")
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- poor-link: {host: master-0, peer: master-1}
- poor-link: {host: master-0, peer: master-2}
- poor-link: {host: master-0, peer: master-3}
- poor-link: {host: master-1, peer: master-2}
- poor-link: {host: master-1, peer: master-3}
- poor-link: {host: master-2, peer: master-3}
- hold: {that: budget.disruptionsAllowed == 1, for: 70s}
- drain: {node: master-1, within: 1m}
- uncordon: {node: master-1}
- create: {machine: master-3, like: master-0}
- delete: {machine: master-0}
- wait: {until: 'not machine("master-0").exists and healthyVoters == 3', within: 5m}
- heal-link: {host: master-1, peer: master-2}
- heal-link: {host: master-1, peer: master-3}
- heal-link: {host: master-2, peer: master-3}
- slow-disk: {host: master-1}
- slow-disk: {host: master-2}
- slow-disk: {host: master-3}
- wait: {until: budget.disruptionsAllowed == 1, within: 30s}
- hold: {that: budget.disruptionsAllowed == 1, for: 70s}
- drain: {node: master-2, within: 2m}
- uncordon: {node: master-2}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: routine}}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)', within: 5m}
finally:
- budget.disruptionsAllowed == 1
