name: restore
about: A backup is restored on one host while the two others still serve; nobody helps, and three members serve it again.
control-planes: 3
operator-pod: true
# `make test` plays this on any machine, so the load leaves room on two slow cores.
load: {clients: 6, writes: 60}
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# Each transaction has a hundred keys and their number. Some are written while the backup is made.
- run:
    command:
    - bash
    - -c
    - |
      on() { host=$$1; shift; nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$host ")" "$$@"; }
      put() { { echo; echo "put restore/last $$1"; for key in {1..100}; do echo "put restore/$$1/$$key $$1"; done; echo; echo; } | etcdctl txn >/dev/null; }
      kubectl create configmap restored --from-literal=state=before || exit
      for number in {101..150}; do put $$number || exit; done
      (for number in {151..200}; do put $$number || exit; done) &
      on master-0 /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member backup /var/lib/for-later || exit
      wait $$! || exit
      for number in {201..250}; do put $$number || exit; done
      kubectl create configmap restored --from-literal=state=after --dry-run=client -o yaml | kubectl replace -f -
    within: 3m
# Somebody watches an object all the time, through an informer.
- run:
    command:
    - bash
    - -c
    - |
      on() { host=$$1; shift; nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$host ")" "$$@"; }
      (kubectl wait --for=jsonpath='{.data.state}'=before configmap/restored --timeout=10m && touch informed) >informer.log 2>&1 &
      sleep 3
      on master-0 /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member restore /var/lib/for-later
    within: 5m
- run:
    command: [test, -e, informed]
    within: 1m
- run:
    command:
    - bash
    - -c
    - |
      last=$$(etcdctl get restore/last --print-value-only)
      count=$$(etcdctl get restore/ --prefix --keys-only | grep -c .)
      echo "$$count keys up to $$last"
      test "$$last" -ge 150 -a "$$last" -le 200 -a "$$count" = $$(((last - 100) * 100 + 1))
    within: 30s
- wait: {until: healthyVoters == 3, within: 10m}
# Hosts have a revision above all that there were.
- wait:
    until: revision > 100 and all(revisions, .current == revision and .target == 0) and healthyVoters == 3
    within: 10m
finally:
- operator("Degraded").status != "True"
