# The commands are those of the manual; a test compares them. It needs jq.
name: manual-routine
about: An administrator follows the manual to take backups, recover a namespace, replace a Machine by hand, change settings, rotate the CA and roll back.
control-planes: 3
operator-pod: true
load: {clients: 4, writes: 200}
max-write-gap: 15s
gone: [master-0]
deadline: 35m
always:
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc get co etcd
      oc etcd explain | grep ^HEALTHY
      oc get etcd cluster -o jsonpath='{range .status.conditions[*]}{.type}={.status} {.reason}: {.message}{"\n"}{end}' | grep ^EtcdMembersDegraded=False
      oc get etcd cluster -o jsonpath='{.status.conditions[?(@.type=="EtcdMembersDegraded")].message}'
      oc logs -n openshift-etcd etcd-master-0 -c etcd --tail=20 | grep level
      oc logs -n openshift-etcd etcd-master-0 -c etcd-readyz | grep "can carry the quorum"
      oc rsh -n openshift-etcd -c etcdctl etcd-master-0 etcdctl member list -w table | grep -c started | grep -x 3
      oc get etcd cluster -o jsonpath='{.status.conditions[?(@.type=="EtcdBackupsCurrent")].message}' | grep '^master-2: '
    within: 3m
# A namespace comes back from a backup.
- run:
    command:
    - bash
    - -ec
    - |
      oc create namespace shop
      oc create configmap prices -n shop --from-literal=tea=3
      oc create secret generic till -n shop --from-literal=code=7
      oc create deployment web -n shop --image=etcd --replicas=0
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd backup
      lab-ssh master-0 sudo /usr/local/bin/cluster-backup.sh /var/backup/etcd
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc create -f - <<END
      apiVersion: operator.openshift.io/v1alpha1
      kind: EtcdBackup
      metadata: {name: before-the-upgrade}
      spec: {pvcName: ""}
      END
      oc wait --for=condition=BackupCompleted etcdbackup/before-the-upgrade --timeout=30m
      oc get etcdbackup before-the-upgrade -o jsonpath='{.status.conditions[*].message}' | grep /var/lib/etcd-auto-backup
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc delete namespace shop --ignore-not-found
    within: 2m
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd backups >backups
      read -r _ _ _ node _ _ location < <(grep before-the-upgrade backups)
      name=$${location##*/}
      oc cp -c etcd-backup openshift-etcd/etcd-$$node:/var/lib/etcd-auto-backup/$$name backup
      oc etcd recover --from backup --namespace shop configmaps | grep tea
      oc etcd recover --from backup --namespace shop deployment/web | grep 'kind: Deployment'
      oc etcd recover --from backup --namespace shop --secrets > shop.yaml
      oc create -f shop.yaml
      oc get -n shop configmap/prices secret/till deployment/web
    within: 1m
# A Machine is replaced by hand. The guard says why drains wait meanwhile.
- run:
    command:
    - bash
    - -ec
    - |
      oc get machines.machine.openshift.io master-0 -n openshift-machine-api -o json |
        jq '{apiVersion, kind, metadata: {name: "master-3", namespace: .metadata.namespace, labels: .metadata.labels}, spec: (.spec | del(.providerID, .lifecycleHooks))}' >new.json
      oc create -f new.json
      oc delete machines.machine.openshift.io master-0 -n openshift-machine-api --wait=false
- run:
    command:
    - bash
    - -ec
    - |
      oc get etcd cluster -o jsonpath='{range .status.conditions[?(@.type=="GuardControllerProgressing")]}{.reason}: {.message}{"\n"}{end}' | grep -v ^AsExpected
    within: 2m
- wait:
    until: not machine("master-0").exists and healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 6m
# A hold collects the changes into one rollout.
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd hold --outside "Sat 22:00-04:00 Europe/Berlin"
      oc etcd hold --for 4h
      oc etcd hold master-1 --for 2h
      oc create configmap etcd-disable-defrag -n openshift-etcd-operator
      oc patch featuregate cluster --type=merge -p '{"spec":{"featureSet":"TechPreviewNoUpgrade"}}'
- run:
    command:
    - bash
    - -ec
    - |
      oc explain etcd.spec.backendQuotaGiB
      oc patch etcd cluster --type=merge -p '{"spec":{"backendQuotaGiB":16}}'
    within: 2m
- run:
    command:
    - bash
    - -ec
    - |
      oc patch etcd cluster --type=merge -p '{"spec":{"controlPlaneHardwareSpeed":"Slower"}}'
- run:
    command:
    - bash
    - -ec
    - |
      oc annotate --overwrite etcd cluster etcd.openshift.io/trial-restore-every=6h
- run:
    command:
    - bash
    - -ec
    - |
      oc annotate etcd cluster etcd.openshift.io/require-client-certificate=true
- hold: {that: 'all(revisions, .current == 1 and .target == 0)', for: 30s}
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd resume master-1
      oc etcd resume
- wait:
    until: all(revisions, .current > 1) and healthyVoters == 3 and all(revisions, .current == revision and .target == 0)
    within: 6m
- run:
    command:
    - bash
    - -ec
    - |
      oc get etcd cluster -o jsonpath='latest {.status.latestAvailableRevision}{"\n"}{range .status.nodeStatuses[*]}{.nodeName} {.currentRevision}{"\n"}{end}' |
        cut -d' ' -f2 | uniq -c | grep '^ *4 '
      oc etcd explain --details | grep -F '16.00 GiB'
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc annotate secret etcd-signer -n openshift-etcd etcd.openshift.io/new-signer='a backup was lost'
- run:
    command:
    - bash
    - -ec
    - |
      oc get etcd cluster -o jsonpath='{range .status.conditions[?(@.type=="EtcdCertSignerControllerProgressing")]}{.status} {.message}{"\n"}{end}' | grep 'a backup was lost'
    within: 1m
- wait:
    until: condition("EtcdCertSignerControllerProgressing").status == "False" and healthyVoters == 3 and all(revisions, .current == revision and .target == 0)
    within: 10m
- run:
    command:
    - bash
    - -ec
    - |
      oc patch etcd cluster --type=merge -p '{"spec":{"managementState":"Unmanaged"}}'
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd explain --details | grep Unmanaged
      oc patch etcd cluster --type=merge -p '{"spec":{"managementState":"Managed"}}'
    within: 1m
- wait:
    until: operator("Progressing").status == "False" and healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# The rollback.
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
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc get pods -n openshift-etcd -l app=etcd -o yaml >pods.yaml
      grep -c 'name: etcd-master-' pods.yaml | grep -x 3
      if grep -q etcd-host pods.yaml; then exit 1; fi
    within: 12m
- wait:
    until: healthyVoters == 3 and all(revisions, .current == revision and .target == 0)
    within: 3m
