# The steps are those of a test of openshift/origin: "Restore snapshot from node on another single unhealthy node".
name: origin-restore-one-member
about: OpenShift's test removes a member, deletes its data and restores a backup there; the member rejoins, and nothing is rolled back.
control-planes: 3
operator-pod: true
min-voters: 2
load: {clients: 4, writes: 200}
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {unsupportedConfigOverrides: {useUnsupportedUnsafeNonHANonProductionUnstableEtcd: true}}}
- run:
    command:
    - bash
    - -ec
    - |
      lab-ssh master-0 sudo /usr/local/bin/cluster-backup.sh --force /var/backup
      cp -r hosts/master-0/root/var/backup hosts/master-1/root/var/
      mv hosts/master-1/root/var/backup/snapshot*.db hosts/master-1/root/var/backup/snapshot.db
      kubectl create configmap after-the-backup
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      id=$$(etcdctl member list | grep master-1 | cut -d, -f1)
      kubectl exec -n openshift-etcd etcd-master-0 -c etcdctl -- etcdctl member remove $$id
    within: 1m
- run:
    command:
    - bash
    - -ec
    - |
      lab-ssh master-1 sudo rm -rf /var/lib/etcd
      lab-ssh master-1 sudo mkdir -p /var/lib/etcd
      lab-ssh master-1 sudo ETCD_ETCDCTL_RESTORE=true /usr/local/bin/cluster-restore.sh /var/backup
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: recovery}}
- wait:
    until: revision > 1 and healthyVoters == 3 and all(revisions, .current == revision and .target == 0) and operator("Progressing").status == "False"
    within: 10m
- run: {command: [kubectl, get, configmap, after-the-backup], within: 1m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {unsupportedConfigOverrides: {useUnsupportedUnsafeNonHANonProductionUnstableEtcd: false}}}
finally:
- operator("Available").status == "True" and operator("Degraded").status == "False"
