# T10, T4
name: restore-after-replacement
about: A Machine is replaced between a backup and its restore, and the restored host loses power; the new Machine is kept, and the cluster grows back to three voters by itself.
control-planes: 3
operator-pod: true
short-lease: true
load: {clients: 6, writes: 200}
gone: [master-2]
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run:
    command: [bash, -c, 'nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=master-0 ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member backup /var/lib/for-later']
    within: 1m
- create: {machine: master-3, like: master-2}
- delete: {machine: master-2}
- wait: {until: not machine("master-2").exists and healthyVoters == 3, within: 3m}
- run:
    command: [bash, -c, 'nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=master-0 ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member restore /var/lib/for-later']
    within: 5m
- terminate: {host: master-0}
- start: {host: master-0}
- wait:
    until: healthyVoters == 3 and member("master-3").voter and revision > 100 and all(revisions, .current == revision and .target == 0)
    within: 10m
- wait: {until: 'len(machines) == 3 and none(machines, .deleting) and all(machines, .hooked) and not node("master-2").exists', within: 1m}
