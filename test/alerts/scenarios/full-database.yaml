name: full-database
about: ConfigMaps fill a database of 64 MiB; an alert tells of it before, and when somebody has deleted them the API server accepts writes again, without a shell on any host (situation D3).
control-planes: 3
alerts: [etcdDatabaseQuotaLowSpace, etcdExcessiveDatabaseGrowth]
deadline: 15m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# The etcd resource allows no quota below 8 GiB.
- terminate: {host: master-0}
- terminate: {host: master-1}
- terminate: {host: master-2}
- run:
    command: [sh, -c, 'sed -i s/8589934592/67108864/ hosts/*/root/etc/kubernetes/manifests/etcd-pod.yaml']
- start: {host: master-0}
- start: {host: master-1}
- start: {host: master-2}
- run: {command: [kubectl, create, namespace, filling], within: 2m}
- run:
    command:
    - bash
    - -c
    - |
      value=$$(head -c 750000 /dev/urandom | base64 -w0)
      for i in {1..5}; do
        echo '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "large-"}, "data": {"a": "'"$$value"'"}}'
      done >"$$TMPDIR/five.json"
      for i in {1..9}; do kubectl create --validate=false -n filling -f "$$TMPDIR/five.json"; done
    within: 5m
# Three quarters are in use, and there is time to hear of it.
- sleep: {for: 60s}
- run: {command: [sh, -c, 'alarms=$$(etcdctl alarm list) && test -z "$$alarms"']}
- run:
    command: [sh, -c, 'kubectl create --validate=false -n filling -f "$$TMPDIR/five.json" 2>&1 | grep "database space exceeded"']
    within: 3m
# The operator loses its lease meanwhile.
- sleep: {for: 20s}
- run:
    command: [sh, -c, 'kubectl create configmap small 2>&1 | grep "database space exceeded"']
- run: {command: [kubectl, delete, configmaps, -n, filling, --all, --wait=false], within: 1m}
- run: {command: [kubectl, create, configmap, small], within: 3m}
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1
    within: 2m
