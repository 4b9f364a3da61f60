name: stale-guard-after-removal
about: A member is removed while its guard is Ready still, and two nodes are being drained at once; one of the drains passes and no more.
control-planes: 3
operator-pod: true
victims: [old, first, second]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 7m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# An API server whose next endpoints are unknown keeps the old member, until that is undone below.
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: KubeAPIServer, name: cluster}
    merge: {metadata: {annotations: {lab/unmanaged: "true"}}}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: KubeAPIServer, name: cluster}
    subresource: status
    apply: {status: {nodeStatuses: [{nodeName: $first, targetRevision: 99}]}}
- create: {machine: master-3, like: $old}
- wait:
    until: voters == 4 and healthyVoters == 4 and count(guards, .ready) == 4
    within: 2m
# Somebody else's hook keeps its own drain, which would evict its guard, from beginning.
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    json: [{op: add, path: /spec/lifecycleHooks/preDrain/-, value: {name: storage, owner: storage}}]
    as: storage
- delete: {machine: $old}
- wait:
    until: machine("$old").deleting and budget.minAvailable == 4
    within: 20s
# Without the hook its Machine counts no more as soon as its member is gone.
- strip: {machine: $old}
- assert:
    name: both drains wait while the old member is there
    that: guard("$first").ready and guard("$second").ready or voters == 3
- assert:
    name: one drain at a time
    that: guard("$first").ready or guard("$second").ready
- drain: {node: $first, background: true, every: 150ms}
- drain: {node: $second, background: true, every: 150ms}
- hold:
    that: voters == 4
    for: 5s
- expect:
    that: guard("$old").ready
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: KubeAPIServer, name: cluster}
    subresource: status
    apply: {status: {nodeStatuses: [{nodeName: $first, targetRevision: 0}]}}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: KubeAPIServer, name: cluster}
    merge: {metadata: {annotations: {lab/unmanaged: null}}}
- wait:
    until: not hostsMember("$old")
    within: 30s
- expect:
    event: {reason: QuorumGuardRemoved, contains: etcd-guard-$old}
- wait:
    until: not guard("$first").ready or not guard("$second").ready
    within: 30s
- hold:
    that: healthyVoters == 3 and (guard("$first").ready or guard("$second").ready)
    for: 25s
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    json: [{op: test, path: /spec/lifecycleHooks/preDrain/0/name, value: storage}, {op: remove, path: /spec/lifecycleHooks/preDrain/0}]
    as: storage
# Which ends the drains.
- uncordon: {node: $first}
- uncordon: {node: $second}
- wait:
    until: not machine("$old").exists
    within: 90s
