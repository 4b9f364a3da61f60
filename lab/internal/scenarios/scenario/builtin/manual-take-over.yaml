# The commands are those of the manual; a test compares them. It needs the real oc: see `make test-manual`.
name: manual-take-over
about: An administrator follows the manual to roll back to the stock operator, and to take the cluster over again.
control-planes: 3
operator-pod: true
max-write-gap: 10s
load: {clients: 4, writes: 200}
deadline: 25m
always:
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: operator("Progressing").status == "False" and healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
# A rollback gives the cluster to the stand-in for the stock operator.
- run:
    command:
    - bash
    - -ec
    - |
      oc scale deployment etcd-operator -n openshift-etcd-operator --replicas=0
      oc wait pod -n openshift-etcd-operator -l app=etcd-operator --for=delete --timeout=2m
      oc get etcd cluster -o json | jq 'del(.status.conditions[] | select(.type | test("(Degraded|Progressing|WorkerHasControlPlaneLabel|VoterCountEven|QuorumInOneZone|GrownFromSingleNode|DiskSlow|HoldInForce|RotationOverridesHold|BackupsCurrent|BackupHistoryShort|JournalCurrent|DatabaseFillsUp)$$")))' | oc replace --subresource=status -f -
      oc delete configmap etcd-pod -n openshift-etcd
      oc get clusterversion version -o json | jq 'del(.spec.overrides[] | select(.name == "etcd-operator"))' | oc replace -f -
      ln -s "$$(dirname "$$(readlink bin/etcdctl)")/manifests" manifests
    within: 3m
- wait: {until: 'revision == 2 and healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)', within: 10m}
- run: {command: [sh, -c, '! pgrep -f "[f]ormer-operator come-back"'], within: 2m}
- run:
    command:
    - bash
    - -ec
    - |
      oc debug deployment/etcd-operator -n openshift-etcd-operator --image=operator --keep-labels --as-root=false -- cluster-etcd-operator preflight | tee log/preflight.txt
      grep 'This operator can take over now' log/preflight.txt
    within: 2m
- run:
    command:
    - bash
    - -ec
    - |
      oc get clusterversion version -o json | jq '.spec.overrides += [{group: "apps", kind: "Deployment", namespace: "openshift-etcd-operator", name: "etcd-operator", unmanaged: true}]' | oc replace -f -
      oc apply -f manifests/0000_20_etcd-operator_04_networkpolicy.yaml
      oc scale deployment etcd-operator -n openshift-etcd-operator --replicas=0
      oc wait pod -n openshift-etcd-operator -l app=etcd-operator --for=delete --timeout=2m
      oc delete cronjob -n openshift-etcd -l app=cluster-backup-cronjob
      oc set image deployment/etcd-operator -n openshift-etcd-operator '*=operator'
      oc set env deployment/etcd-operator -n openshift-etcd-operator OPERATOR_IMAGE=operator
      oc scale deployment etcd-operator -n openshift-etcd-operator --replicas=1
      oc rollout status deployment/etcd-operator -n openshift-etcd-operator
    within: 2m
- wait:
    until: revision == 3 and healthyVoters == 3 and all(revisions, .current == revision and .target == 0) and operator("Progressing").status == "False"
    within: 10m
- run:
    command:
    - bash
    - -ec
    - |
      oc delete clusterrolebinding system:openshift:operator:openshift-etcd-installer
# The guards are replaced last, one by one.
- wait: {until: 'count(guards, .ready and .image == "operator") == 3', within: 2m}
finally:
- revision == 3
- operator("Progressing").status == "False" and operator("Degraded").status == "False"
