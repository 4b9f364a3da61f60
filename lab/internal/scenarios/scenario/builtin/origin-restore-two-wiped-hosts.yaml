# The steps are those of a test of openshift/origin: "Recover with snapshot with two unhealthy nodes and lost quorum".
name: origin-restore-two-wiped-hosts
about: OpenShift's test deletes etcd's data on all hosts and its manifest on two, and restores the backup of one host on another.
control-planes: 3
operator-pod: true
min-voters: 1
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
- run: {command: [lab-ssh, master-0, sudo, rm, -rf, /etc/kubernetes/manifests/etcd-pod.yaml, /var/lib/etcd]}
- stop-kubelet: {host: master-0}
- start-kubelet: {host: master-0}
- run: {command: [lab-ssh, master-2, sudo, rm, -rf, /etc/kubernetes/manifests/etcd-pod.yaml, /var/lib/etcd]}
- stop-kubelet: {host: master-2}
- start-kubelet: {host: master-2}
- run: {command: [lab-ssh, master-1, sudo, rm, -rf, /var/lib/etcd]}
# The test does not try again, so neither does this step.
- run:
    command:
    - bash
    - -ec
    - |
      mkdir tried
      lab-ssh master-1 sudo ETCD_ETCDCTL_RESTORE_ENABLE_BUMP=true /usr/local/bin/cluster-restore.sh /var/backup >log/restore.txt 2>&1
    within: 5m
- stop-kubelet: {host: master-1}
- start-kubelet: {host: master-1}
- run: {command: [sh, -c, 'kubectl get configmaps >configmaps && ! grep after-the-backup configmaps'], within: 3m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: recovery}}
- wait:
    until: revision > 100 and healthyVoters == 3 and all(revisions, .current == revision and .target == 0) and operator("Progressing").status == "False"
    within: 10m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {unsupportedConfigOverrides: {useUnsupportedUnsafeNonHANonProductionUnstableEtcd: false}}}
finally:
- operator("Available").status == "True" and operator("Degraded").status == "False"
