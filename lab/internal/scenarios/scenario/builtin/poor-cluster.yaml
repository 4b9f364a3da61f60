name: poor-cluster
about: All links lose 1 % and take 30 ms, and no processor is ever idle. A drain, a replacement and a rollout go through, and no fault is reported.
control-planes: 3
operator-pod: true
# A client waits for each answer, and a write takes up to 0.2 s.
load: {clients: 48, writes: 200}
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
- run: {command: [bash, -c, 'for _ in $$(seq $$(nproc)); do timeout 14m sha256sum /dev/zero &>/dev/null & done']}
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
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: routine}}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)', within: 5m}
finally:
- budget.disruptionsAllowed == 1
