name: neglect
about: One host cannot write backups, the database fills bit by bit, and somebody has switched off defragmentation.
control-planes: 3
alerts: [etcdDatabaseHighFragmentationRatio, etcdExcessiveDatabaseGrowth]
deadline: 12m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run: {command: [kubectl, create, configmap, -n, openshift-etcd-operator, etcd-disable-defrag]}
# A quota of 256 MiB; the etcd resource allows none below 8 GiB. The backups of two hosts become old enough for a trial restore.
- run: {command: [sh, -c, 'test $$(ls hosts/*/root/var/lib/etcd-auto-backup/20*/backup_*.json | wc -l) -ge 3'], within: 2m}
- terminate: {host: master-0}
- terminate: {host: master-1}
- terminate: {host: master-2}
- run:
    command:
    - bash
    - -ec
    - |
      sed -i s/8589934592/268435456/ hosts/*/root/etc/kubernetes/manifests/etcd-pod.yaml
      for host in master-1 master-2; do
        sed -i "s/\"time\": \".*\"/\"time\": \"$$(date -u -d "2 hours ago" +%FT%TZ)\"/" hosts/$$host/root/var/lib/etcd-auto-backup/20*/backup_*.json
      done
- start: {host: master-0}
- start: {host: master-1}
- start: {host: master-2}
- wait: {until: healthyVoters == 3, within: 2m}
# The container keeps the deleted folder, and can create nothing in it.
- run: {command: [sh, -c, 'test $$(pgrep -cf "[b]ackup --hourly") = 3 && rm -r hosts/master-0/root/var/lib/etcd-auto-backup'], within: 1m}
- run:
    command:
    - bash
    - -ec
    - for i in {1..110}; do head -c 750000 /dev/urandom | base64 -w0 | etcdctl put "filling/$$i" >/dev/null; sleep 0.8; done
    within: 4m
- run:
    command: [sh, -c, 'etcdctl del --prefix filling/ && etcdctl compact --physical "$$(etcdctl put a b -w fields | sed -n "s/.Revision. : //p")"']
# Freed pages count only after further writes.
- run: {command: [bash, -c, 'for i in {1..20}; do etcdctl put a b; sleep 2; done'], within: 2m}
