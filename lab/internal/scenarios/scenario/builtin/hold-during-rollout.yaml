name: hold-during-rollout
about: A hold begins while a node installs a revision; that install finishes and no other starts. When the hold expires the rollout goes on, except on a held Node, which follows when it is resumed.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 8m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 2m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {controlPlaneHardwareSpeed: Slower}}
- wait:
    until: any(revisions, .target == 2)
    within: 1m
- run: {command: [oc-etcd, hold, --for, 1h], within: 15s}
- wait:
    until: count(revisions, .current == 2) == 1 and all(revisions, .target == 0) and healthyVoters == 3 and budget.disruptionsAllowed == 1
    within: 90s
- expect:
    condition: {type: EtcdHoldInForce, status: "True", reason: HoldInForce, contains: the etcd resource}
- hold:
    that: count(revisions, .current == 2) == 1 and all(revisions, .target == 0) and budget.disruptionsAllowed == 1
    for: 20s
- expect:
    condition: {type: InstallerControllerProgressing, status: "True", reason: InstallHeld}
    within: 15s
- run: {command: [sh, -c, 'oc-etcd explain --details | tee log/held.txt | grep -q "^HOLD "'], within: 30s}
# One of the two nodes that are left gets a hold of its own, and the cluster's hold expires by itself.
- run:
    command:
    - sh
    - -c
    - |
      kubectl get etcd cluster -o jsonpath='{.status.nodeStatuses[?(@.currentRevision==1)].nodeName}' | cut -d' ' -f1 >held
      oc-etcd hold "$$(cat held)" --for 1h && oc-etcd hold --for 10s
    within: 20s
- wait:
    until: count(revisions, .current == 2) == 2 and all(revisions, .target == 0) and healthyVoters == 3
    within: 90s
- hold:
    that: count(revisions, .current == 2) == 2 and all(revisions, .target == 0)
    for: 20s
- run:
    command: [sh, -c, 'kubectl get pod -n openshift-etcd -l app=etcd,revision=1 -o name | grep -x "pod/etcd-$$(cat held)" && oc-etcd resume "$$(cat held)"']
    within: 20s
- wait:
    until: all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 90s
- expect:
    condition: {type: EtcdHoldInForce, status: "False", reason: HoldEnded}
