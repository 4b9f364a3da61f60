name: replace-under-hold
about: An upgrade waits for a hold, and a Machine is replaced meanwhile; the replacement finishes, no survivor restarts, and drains are allowed afterwards.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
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
    merge: {metadata: {annotations: {etcd.openshift.io/hold: until @now+1h}}}
- edit:
    object: {apiVersion: apps/v1, kind: Deployment, namespace: openshift-etcd-operator, name: etcd-operator}
    json:
    - {op: replace, path: /spec/template/spec/containers/0/env/0, value: {name: IMAGE, value: next-etcd}}
    - {op: replace, path: /spec/template/spec/containers/0/env/2, value: {name: OPERATOR_IMAGE_VERSION, value: next}}
    - {op: replace, path: /spec/template/spec/containers/0/env/3, value: {name: OPERAND_IMAGE_VERSION, value: next}}
- expect:
    condition: {type: InstallerControllerProgressing, status: "True", reason: InstallHeld}
    within: 90s
- create: {machine: master-3, like: $old}
- delete: {machine: $old}
- wait:
    until: not machine("$old").exists and voters == 3 and healthyVoters == 3 and len(revisions) == 3 and budget.disruptionsAllowed == 1
    within: 3m
- hold:
    that: count(revisions, .current == 1) == 2 and all(revisions, .target == 0) and operator("Progressing").status == "True" and operator("Upgradeable").status != "False"
    for: 10s
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {metadata: {annotations: {etcd.openshift.io/hold: null}}}
- wait:
    until: all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 3m
- wait:
    objects: {etcd: {apiVersion: config.openshift.io/v1, kind: ClusterOperator, name: etcd}}
    until: any(objects.etcd.status.versions, .name == "operator" and .version == "next")
