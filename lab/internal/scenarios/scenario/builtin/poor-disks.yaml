name: poor-disks
about: All syncs take 100 ms. A drain, a replacement and a rollout go through, and no member is reported as weak. It needs strace.
control-planes: 3
operator-pod: true
fsync: true
# This machine's own disk would add an unknown time.
data-disks: true
# A client waits for each answer, which takes about 0.8 s.
load: {clients: 200, writes: 200}
max-write-gap: 10s
# Under this load, half of all reads take more than 0.9 s.
answer-within: 1500ms
gone: [master-0]
deadline: 14m
always:
- name: no fault is reported
  that: condition("EtcdPeerLinksDegraded").status != "True" and not (condition("EtcdMembersDegraded").message matches "the disk of|several times")
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- slow-disk: {host: master-0}
- slow-disk: {host: master-1}
- slow-disk: {host: master-2}
- hold: {that: budget.disruptionsAllowed == 1, for: 70s}
- drain: {node: master-1, within: 2m}
- uncordon: {node: master-1}
- create: {machine: master-3, like: master-0}
- delete: {machine: master-0}
- wait: {until: 'member("master-3").healthy', within: 3m}
- slow-disk: {host: master-3}
- wait: {until: 'not machine("master-0").exists and healthyVoters == 3', within: 5m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: routine}}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)', within: 5m}
finally:
- budget.disruptionsAllowed == 1
