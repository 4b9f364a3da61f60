name: change-a-setting
about: Somebody says that the hardware is slow, and takes it back; each member is restarted once for either, the leader last, and leadership is handed over and never lost, while clients read and write.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 8m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 2m
# Each leader hands over once, when all others have been restarted. An election besides would raise the term as well.
- run:
    only-checks: true
    command: [sh, -c, 'etcdctl endpoint status -w fields | awk "/RaftTerm/ {print \$$3 + 2}" >term']
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {controlPlaneHardwareSpeed: Slower}}
- wait:
    until: revision == 2
    within: 30s
- wait:
    until: all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 5m
# Each member has what was set.
- run:
    only-checks: true
    command: [sh, -c, 'test "$$(grep -lzxe ETCD_HEARTBEAT_INTERVAL=500 $$(grep -lzxe "ETCD_NAME=master-.*" /proc/[0-9]*/environ) | wc -l)" = 3']
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {controlPlaneHardwareSpeed: Standard}}
- wait:
    until: len(revisions) == 3 and all(revisions, .current == 3 and .target == 0) and healthyVoters == 3
    within: 5m
- run:
    only-checks: true
    command: [sh, -c, 'etcdctl endpoint status -w fields | awk "/RaftTerm/ {print \$$3}" | diff term -']
    within: 5s
