name: drain-during-replacement
about: An upgrade drains and reboots a node while a Machine is being replaced; that waits from the replacement's creation until the old member is removed, and goes on then.
control-planes: 3
operator-pod: true
victims: [old, upgraded]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 7m
steps:
- wait:
    until: healthyVoters == 3 and budget.disruptionsAllowed == 1 and all(machines, .hooked)
    within: 2m
# An API server whose next endpoints are unknown keeps the old member, until that is undone below.
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: KubeAPIServer, name: cluster}
    merge: {metadata: {annotations: {lab/unmanaged: "true"}}}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: KubeAPIServer, name: cluster}
    subresource: status
    apply: {status: {nodeStatuses: [{nodeName: $upgraded, targetRevision: 99}]}}
- create: {machine: master-3, like: $old}
- wait:
    until: budget.disruptionsAllowed == 0
    within: 20s
- delete: {machine: $old}
- evict: {guard: $upgraded, expect: refused, within: 3s}
- wait:
    until: voters == 4 and healthyVoters == 4 and count(guards, .ready) == 4
    within: 2m
- assert:
    name: no guard is removed while the old member is there
    that: guard("$upgraded").ready or voters == 3
- drain: {node: $upgraded, expect: refused, within: 15s}
- expect:
    condition: {type: GuardControllerProgressing, status: "True", reason: DrainsWaitForSurplusVoter, contains: $old}
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", reason: WaitingForAPIServer, contains: $upgraded}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: KubeAPIServer, name: cluster}
    subresource: status
    apply: {status: {nodeStatuses: [{nodeName: $upgraded, targetRevision: 0}]}}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: KubeAPIServer, name: cluster}
    merge: {metadata: {annotations: {lab/unmanaged: null}}}
- reboot: {node: $upgraded, within: 3m}
- expect:
    that: not hostsMember("$old") and member("master-3").voter
- wait:
    until: not machine("$old").exists
    within: 2m
