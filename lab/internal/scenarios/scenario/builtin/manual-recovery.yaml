# The commands are those of the manual; a test compares them.
name: manual-recovery
about: An administrator follows the manual to recover from two lost hosts, replace their Machines, restore a backup and undo that.
control-planes: 3
operator-pod: true
# It stays on, or the lab would give up when its API server finds no etcd.
workers: 1
min-voters: 1
load: {clients: 4, writes: 200}
deadline: 35m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc create configmap before-the-loss
- destroy: {host: master-1}
- destroy: {host: master-2}
- run:
    command:
    - bash
    - -ec
    - |
      lab-ssh master-0 sudo /usr/local/bin/cluster-restore.sh --dry-run --at latest --lost master-1,master-2 >plan
      eval "lab-ssh master-0 $$(tail -1 plan | grep quorum-restore.sh)"
    within: 4m
- run:
    command:
    - bash
    - -ec
    - |
      oc get configmap before-the-loss
      oc get etcd cluster -o jsonpath='{.status.conditions[?(@.type=="EtcdRestoreProgressing")].message}{"\n"}' | grep '1 of 3 members'
    # The operator may have been on a lost host.
    within: 8m
- wait:
    until: not node("master-1").ready and not node("master-2").ready
    within: 2m
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd replace master-1 --dry-run
      oc etcd replace master-1 >log/replace-1.log 2>&1 &
      oc etcd replace master-2 >log/replace-2.log 2>&1
      wait $$!
    within: 10m
- wait:
    until: healthyVoters == 3 and all(revisions, .current == revision and .target == 0)
    within: 6m
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd backup --node master-0
      oc create configmap after-the-backup
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      name=$$(lab-ssh master-0 sudo ls /var/lib/etcd-auto-backup | grep ^20 | tail -1)
      lab-ssh master-0 sudo /usr/local/bin/cluster-restore.sh --dry-run /var/lib/etcd-auto-backup/$$name
      lab-ssh master-0 sudo /usr/local/bin/cluster-restore.sh /var/lib/etcd-auto-backup/$$name
    within: 5m
- run:
    command:
    - bash
    - -ec
    - |
      oc get configmaps -o name >configmaps
      grep before-the-loss configmaps
      if grep after-the-backup configmaps; then exit 1; fi
    within: 2m
- wait:
    until: healthyVoters == 3
    within: 10m
- run:
    command:
    - bash
    - -ec
    - |
      lab-ssh master-0 sudo /usr/local/bin/undo-restore.sh --dry-run
      lab-ssh master-0 sudo /usr/local/bin/undo-restore.sh
    within: 5m
- run:
    command:
    - bash
    - -ec
    - |
      oc get configmap after-the-backup
    within: 2m
- wait:
    until: healthyVoters == 3 and operator("Progressing").status == "False" and all(revisions, .current == revision and .target == 0)
    within: 12m
