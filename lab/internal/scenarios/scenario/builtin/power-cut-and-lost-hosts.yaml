# R12.2, R17.5
name: power-cut-and-lost-hosts
about: After a long power cut one host stays off, and the administrator ends the wait for it; then a second one fails, the last goes on alone, and both return and join.
control-planes: 3
operator-pod: true
short-lease: true
min-voters: 1
load: {clients: 4, writes: 200}
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1) and operator("Available").status == "True"
    within: 3m
- terminate: {host: master-0}
- terminate: {host: master-1}
- terminate: {host: master-2}
# A host tells by the time of its WAL how long it was off.
- run: {command: [sh, -c, 'touch -d "1 hour ago" hosts/master-*/root/var/lib/etcd/member/wal/*']}
- sleep: {for: 3s}
- start: {host: master-0}
- start: {host: master-1}
- run:
    command:
    - bash
    - -ec
    - |
      for host in master-0 master-1; do
        grep -h 'waits for an answer until 20.*start-etcd-now.sh' hosts/$$host/root/var/log/pods/openshift-etcd_etcd-*/etcd/*.log
      done
      for host in master-0 master-1; do
        nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$host ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member start-now
      done
    within: 90s
- wait: {until: healthyVoters == 2, within: 1m}
- run: {command: [kubectl, create, configmap, last-write, --request-timeout=5s], within: 2m}
- terminate: {host: master-1}
- run:
    command:
    - bash
    - -c
    - nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=master-0 ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member quorum-restore --lost master-1 --lost master-2
    within: 4m
- start: {host: master-1}
- start: {host: master-2}
- wait:
    until: healthyVoters == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)
    within: 10m
- run: {command: [kubectl, get, configmap, last-write], within: 1m}
