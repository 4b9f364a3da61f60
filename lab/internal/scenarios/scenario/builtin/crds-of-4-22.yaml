name: crds-of-4-22
about: With the CRDs of OpenShift 4.22, a Machine is replaced and a revision is rolled out.
control-planes: 3
operator-pod: true
crds: "4.22"
victims: [old]
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [$old]
deadline: 8m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run:
    command: [sh, -c, 'kubectl get crd etcds.operator.openshift.io -o yaml >crd && ! grep -q nodeUID crd']
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait: {until: 'not machine("$old").exists and len(revisions) == 3', within: 3m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: once}}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)', within: 3m}
