# The figures of docs/performance.md come from this scenario.
name: replace-and-roll-out
about: Five deleted Machines get their replacements, one after the other, and then every member restarts for a new revision.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [master-0, master-1, master-2, master-3, master-4]
deadline: 15m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- &whole
  wait:
    until: healthyVoters == 3 and len(machines) == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
# The installation ends with these pods, which would compete with the new host for the processor.
- run:
    command:
    - bash
    - -c
    - |
      test "$$(kubectl get pods -n openshift-etcd -l app=etcd-host-binary --field-selector=status.phase=Succeeded -o name | wc -l)" = 3
    within: 2m
- delete: {machine: master-0}
- create: {machine: master-3, like: master-0}
- wait: {until: 'not machine("master-0").exists', within: 3m}
- *whole
- delete: {machine: master-1}
- create: {machine: master-4, like: master-1}
- wait: {until: 'not machine("master-1").exists', within: 3m}
- *whole
- delete: {machine: master-2}
- create: {machine: master-5, like: master-2}
- wait: {until: 'not machine("master-2").exists', within: 3m}
- *whole
- delete: {machine: master-3}
- create: {machine: master-6, like: master-0}
- wait: {until: 'not machine("master-3").exists', within: 3m}
- *whole
- delete: {machine: master-4}
- create: {machine: master-7, like: master-1}
- wait: {until: 'not machine("master-4").exists', within: 3m}
- *whole
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: measure}}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)', within: 4m}
