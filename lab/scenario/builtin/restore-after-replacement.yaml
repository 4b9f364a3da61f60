# T10, T4
name: restore-after-replacement
about: A Machine is replaced between a backup and its restore, and the restored host loses power; the cluster grows again, and the operator removes no Machine.
control-planes: 3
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
- wait: {until: machine("master-2").exists, within: 2m}
- wait: {until: len(members) == 2, within: 3m}
- wait: {until: member("master-1").voter and healthyVoters == 2, within: 3m}
- hold: {that: 'len(machines) == 3 and none(machines, .deleting)', for: 15s}
# The host that the restored state does not know still runs.
- run: {command: [pgrep, -f, 'hostname-override=master-3 ']}
- delete: {machine: master-2}
- create: {machine: master-4, like: master-1}
- wait:
    until: not machine("master-2").exists and healthyVoters == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)
    within: 10m
