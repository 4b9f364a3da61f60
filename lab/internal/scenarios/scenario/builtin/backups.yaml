name: backups
about: Nobody asks for it, and within minutes each host has a backup of etcd that was read back. One is restored in a trial, and those that people ask for are made, during rollouts too.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run:
    command:
    - bash
    - -c
    - |
      addresses=$$(kubectl get nodes -o jsonpath='{.items[*].status.addresses[?(@.type=="InternalIP")].address}')
      test $$(wc -w <<<"$$addresses") = 3
      for address in $$addresses; do
        curl -skf "https://$$address:9980/backup" | tee /dev/stderr | grep -q '"reason":"BackupsCurrent"' || exit 1
      done
    within: 2m
# The directory has only backups and the journal. No container that answers the network sees them, or can change a binary of the host.
- run:
    command:
    - bash
    - -ec
    - |
      root=hosts/master-0/root
      test -z "$$(ls $$root/var/lib/etcd-auto-backup | grep -v -e ^20 -e ^journal$$)"
      test -x $$root/etc/kubernetes/static-pod-resources/etcd-host/bin/etcdutl
      for container in etcd etcd-readyz etcd-metrics; do
        kubectl exec -n openshift-etcd etcd-master-0 -c $$container -- sh -ec '
          test -x /etc/kubernetes/etcd-host/bin/etcd-member
          test ! -w /etc/kubernetes/etcd-host/bin
          test ! -e /var/lib/etcd-auto-backup'
      done
    within: 1m
- create:
    object:
      apiVersion: config.openshift.io/v1alpha1
      kind: Backup
      metadata: {name: often}
      spec: {etcd: {schedule: "* * * * *", retentionPolicy: {retentionType: RetentionNumber, retentionNumber: {maxNumberOfBackups: 1}}}}
# A host restores one in a trial when it has made backups for half an hour. So master-0 gets an older copy of its own.
- run:
    command:
    - bash
    - -c
    - |
      nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=master-0 ")" bash -ec '
        cd /var/lib/etcd-auto-backup
        made=$$(ls | grep -m1 ^20)
        old=$$(date -u -d "2 hours ago" +%Y-%m-%d_%H%M%S)
        mkdir $$old
        for name in $$(ls $$made); do cp $$made/$$name $$old/$${name/$$made/$$old}; done
        sed -i "s/$$made/$$old/g; s/\"time\": \".*\"/\"time\": \"$$(date -u -d "2 hours ago" +%Y-%m-%dT%H:%M:%SZ)\"/" $$old/backup_$$old.json'
    within: 10s
- run:
    command:
    - bash
    - -c
    - |
      kubectl get etcd cluster -o jsonpath='{.status.conditions[?(@.type=="EtcdBackupsCurrent")].message}' | tee /dev/stderr |
        grep -q '^master-0: .* last test restore 20'
    within: 4m
# Three people ask for one at the same time, for their eyes only. Those of the schedule are there by now.
- run:
    command:
    - bash
    - -c
    - |
      for name in one two three; do
        echo "{apiVersion: operator.openshift.io/v1alpha1, kind: EtcdBackup, metadata: {name: $$name, annotations: {etcd.openshift.io/encrypt-for: age1kv5l7mpemkck8q34nrm7pcg6d0w848ke5chyxj4a6fxjlckk0dqq7z084f}}, spec: {}}"
        echo ---
      done | kubectl apply -f - &&
        kubectl wait --for=condition=BackupCompleted etcdbackups --all --timeout=100s &&
        kubectl get etcdbackups -l etcd.openshift.io/backup=often -o jsonpath='{.items[*].status.conditions[*].message}' |
        tee /dev/stderr | grep "the backup is in directory /var/lib/etcd-auto-backup/backup-often" &&
        test "$$(grep -al ^age-encryption.org/ hosts/*/root/var/lib/etcd-auto-backup/backup-two/* | wc -l)" = 2
    within: 2m
- delete: {object: {apiVersion: config.openshift.io/v1alpha1, kind: Backup, name: often}}
# K5: a script makes backups on one host after the other, during three rollouts.
- run:
    command:
    - bash
    - -c
    - |
      echo 'nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$1 ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member "$${@:2}"' >member
      {
        until test -e rolled-out; do
          host=master-$$((++number % 3))
          bash member $$host backup /var/lib/during/$$number && echo $$host /var/lib/during/$$number >>made
          sleep 5
        done
        touch all-made
      } >during.log 2>&1 &
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {metadata: {annotations: {etcd.openshift.io/trial-restore-every: 6h}}}
- wait: {until: 'all(revisions, .current == 2 and .target == 0)', within: 4m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: second}}
- wait: {until: 'all(revisions, .current == 3 and .target == 0)', within: 4m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: third}}
- wait: {until: 'all(revisions, .current == 4 and .target == 0) and healthyVoters == 3', within: 4m}
- run: {command: [bash, -c, 'touch rolled-out && test -e all-made && test $$(pgrep -cf "[t]ry-every=6h") = 3'], within: 1m}
# Each has all files of one revision, and etcd serves its data.
- run:
    command:
    - bash
    - -ec
    - |
      test $$(wc -l <made) -ge 12
      if grep "etcd runs, but does not answer.*refused" during.log; then exit 1; fi
      while read -r host folder; do
        root=hosts/$$host/root
        revision=static-pod-resources/$$(grep -o 'etcd-pod-[0-9]*' $$root$$folder/backup_*.json)
        tar -xzf $$root$$folder/static_kuberesources_*.tar.gz -C $$root$$folder
        diff -r $$root$$folder/$$revision $$root/etc/kubernetes/$$revision
        bash member $$host restore --dry-run $$folder
      done <made
    within: 6m
finally:
- condition("EtcdBackupsCurrent").status == "True" and condition("EtcdBackupsDegraded").status == "False"
