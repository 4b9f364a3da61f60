name: restore-on-the-last-host
about: A bank writes for minutes, and two of three hosts are destroyed; a backup is restored on the third, the cluster grows with new Machines, and the books are right.
control-planes: 3
operator-pod: true
operator-on: $last
victims: [last, second, third]
load: {clients: 6, writes: 200}
gone: [$second, $third]
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# A bank: each transaction moves money between two accounts, and adds a numbered line to the journal. File acknowledged has the numbers.
- run:
    command:
    - bash
    - -c
    - |
      for ((number = 1; ; number++)); do
        from=$$((RANDOM % 10)) amount=$$((RANDOM + 1))
        to=$$(((from + 1 + RANDOM % 9) % 10))
        ((balance[from] -= amount, balance[to] += amount))
        until printf '%s\n' "create(\"bank/journal/$$number\") = \"0\"" "" "put bank/journal/$$number journal,$$number,$$from,$$to,$$amount" \
          "put bank/$$from account,$$from,$${balance[from]}" "put bank/$$to account,$$to,$${balance[to]}" "" "" | etcdctl txn; do :; done
        echo $$number >>acknowledged
        sleep 0.1
      done >bank.log 2>&1 &
      echo $$! >bank.pid
- sleep: {for: 2m}
- run:
    command:
    - bash
    - -ec
    - |
      kubectl create configmap restored --from-literal=state=before
      tail -1 acknowledged >before-backup
      nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$last ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member backup /var/lib/for-later
      tail -1 acknowledged >after-backup
      kubectl patch configmap restored -p '{"data":{"state":"after"}}'
      kubectl create configmap too-late
    within: 1m
# Two informers stay open from here on.
- run:
    command:
    - bash
    - -c
    - |
      exec >watches.log 2>&1
      (kubectl wait --for=jsonpath='{.data.state}'=before configmap/restored --timeout=10m && touch saw-change) &
      (kubectl wait --for=delete configmap/too-late --timeout=10m && touch saw-deletion) &
- sleep: {for: 10s}
- run: {command: [bash, -c, 'kill $$(<bank.pid) && test ! -e saw-change -a ! -e saw-deletion']}
- destroy: {host: $second}
- destroy: {host: $third}
- wait: {until: healthyVoters == 0, within: 1m}
# Nobody knows that these hosts never come back, until somebody says so.
- run:
    command:
    - bash
    - -c
    - |
      restore() { nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$last ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member restore /var/lib/for-later "$$@"; }
      restore 2>&1 | tee /dev/stderr | grep -q "$second does not answer" && restore --lost $second --lost $third
    within: 3m
- run:
    command: [test, -e, saw-change, -a, -e, saw-deletion]
    within: 1m
# The operator makes no Machines. Whoever replaces dead ones does it as on any other day.
- delete: {machine: $second}
- delete: {machine: $third}
- create: {machine: master-3, like: $second}
- create: {machine: master-4, like: $third}
- wait:
    until: healthyVoters == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)
    within: 12m
# On each member the journal has no gap, ends while the backup was made, and explains every balance.
- run:
    command:
    - bash
    - -ec
    - |
      set -- $${ETCDCTL_ENDPOINTS//,/ }
      test $$# = 3
      for ETCDCTL_ENDPOINTS; do
        etcdctl get bank/ --prefix --print-value-only | awk -F, -v least=$$(<before-backup) -v most=$$(($$(<after-backup) + 1)) '
          $$1 == "account" { rest[$$2] += $$3 }
          $$1 == "journal" { rest[$$3] += $$5; rest[$$4] -= $$5; lines++; if ($$2 > end) end = $$2 }
          END {
            for (account in rest) if (rest[account]) wrong++
            printf "%d lines up to number %d, wanted %d to %d; %d wrong balances\n", lines, end, least, most, wrong
            exit least < 100 || lines != end || end < least || end > most || wrong
          }'
      done
    within: 30s
