# The figures of docs/performance.md come from this scenario.
name: replace-and-roll-out
about: A deleted Machine gets its replacement, and then every member restarts for a new revision.
control-planes: 3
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
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# The installation ends with these pods, which would compete with the new host for the processor.
- run:
    command:
    - bash
    - -c
    - |
      test "$$(kubectl get pods -n openshift-etcd -l app=etcd-host-binary --field-selector=status.phase=Succeeded -o name | wc -l)" = 3
    within: 2m
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait: {until: 'not machine("$old").exists and healthyVoters == 3', within: 2m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: measure}}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)', within: 4m}
