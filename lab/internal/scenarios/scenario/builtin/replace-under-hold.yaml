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
- run: {command: [oc-etcd, hold, --for, 1h], within: 15s}
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator IMAGE=next-etcd OPERATOR_IMAGE_VERSION=next OPERAND_IMAGE_VERSION=next']}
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
- run: {command: [oc-etcd, resume], within: 15s}
- wait:
    until: all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 3m
- run: {command: [kubectl, wait, clusteroperator/etcd, '--for=jsonpath={.status.versions[?(@.name=="operator")].version}=next'], within: 2m}
