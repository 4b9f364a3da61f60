name: restore-progress
about: While a restored cluster grows back, one condition and explain say how far it is and nothing gives advice; after that, a failed member gets the usual advice.
control-planes: 3
operator-pod: true
operator-on: master-0
min-voters: 1
load: {clients: 6, writes: 200}
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 3m
# A cordoned node gets no member, which holds the restored cluster at two voters.
- run: {command: [kubectl, cordon, master-2]}
- run:
    command: [bash, -c, 'nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=master-0 ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member backup /var/lib/for-later']
    within: 1m
- run:
    command: [bash, -c, 'nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=master-0 ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member restore /var/lib/for-later']
    within: 5m
- wait: {until: voters == 2 and healthyVoters == 2, within: 5m}
- run:
    command:
    - bash
    - -ec
    - |
      kubectl get etcd cluster -o jsonpath='{range .status.conditions[*]}{.type}={.status} {.message}{"\n"}{end}' >conditions
      cluster-etcd-operator explain --details >explained
      cat conditions explained | grep -v '=False $$' | tee log/restore-progress.log
      grep -q '^EtcdRestoreProgressing=True restored from .*; 2 of 3 members are back$$' conditions
      tr -s ' \n' ' ' <explained | grep -q 'RESTORE restored from .*; 2 of 3 members are back'
      ! grep 'to unblock' conditions explained
    within: 1m
- run: {command: [kubectl, uncordon, master-2]}
- wait:
    until: revision > 100 and voters == 3 and healthyVoters == 3 and len(revisions) == 3 and all(revisions, .current == revision and .target == 0)
    within: 10m
- terminate: {host: master-2}
- run:
    command:
    - bash
    - -ec
    - |
      cluster-etcd-operator explain --details | tee explained | grep 'to unblock'
      kubectl wait --for=condition=EtcdRestoreProgressing=False etcd/cluster --timeout=0
      ! grep RESTORE explained
    within: 2m
- start: {host: master-2}
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1
    within: 3m
