# Each API server spreads its requests over all members, so some go to the one that is cut off.
name: short-fault-under-hold
about: A rollout is held, and a voter that the API servers use is cut off from its peers for 40 s. Drains stop within 15 s, and the hold stays in force.
control-planes: 3
operator-pod: true
api-server-pods: true
victims: [away]
load: {clients: 4, writes: 200}
max-write-gap: 10s
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run: {command: [oc-etcd, hold, --for, 1h]}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: routine}}
- expect:
    condition: {type: InstallerControllerProgressing, status: "True", reason: InstallHeld}
    within: 1m
- wait: {until: budget.disruptionsAllowed == 1, within: 30s}
- assert:
    name: no node may install
    that: all(revisions, .current == 1 and .target == 0) and none(etcdConditions, .message contains "can install")
- partition-peers: {host: $away}
- wait: {until: budget.disruptionsAllowed == 0, within: 15s}
- sleep: {for: 25s}
- heal-peers: {host: $away}
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 150s}
