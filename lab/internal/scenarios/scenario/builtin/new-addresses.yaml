name: new-addresses
about: One host reboots with another address, and the operator updates its member; then all get new ones while the cluster is off, and one command on each brings quorum back.
control-planes: 3
operator-pod: true
operator-on: $spared
short-lease: true
victims: [moved, spared]
load: {clients: 4, writes: 200}
min-voters: 3
deadline: 12m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1
    within: 2m
- run: {command: [kubectl, get, -n, openshift-etcd, secret/etcd-all-certs, secret/etcd-signer-in-use], within: 1m}
- run:
    command: [sh, -c, 'for host in master-0 master-1 master-2; do test -e hosts/$$host/root/etc/kubernetes/manifests/kube-apiserver-pod.yaml || exit; done']
    within: 1m
- new-address: {host: $moved}
- expect:
    condition: {type: ClusterMemberControllerDegraded, contains: the address of node $moved has changed}
    within: 90s
- wait: {until: budget.disruptionsAllowed == 0, within: 20s}
- hold:
    that: budget.disruptionsAllowed == 0 or member("$moved").address in node("$moved").addresses
    for: 5s
- wait:
    until: member("$moved").address in node("$moved").addresses and member("$moved").address in endpoints
    within: 90s
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 2m}
- expect:
    event: {reason: MemberUpdate}
- terminate: {host: master-0}
- terminate: {host: master-1}
- terminate: {host: master-2}
# The cluster was off for an hour, so each host waits for the others before it starts etcd.
- run: {command: [sh, -c, 'touch -d "1 hour ago" hosts/*/root/var/lib/etcd/member/wal/*.wal']}
- new-address: {host: master-0}
- new-address: {host: master-1}
- new-address: {host: master-2}
- sleep: {for: 3s}
- start: {host: master-0}
- start: {host: master-1}
- start: {host: master-2}
- run:
    command: [sh, -c, 'test $$(grep -rl "address of this host has changed" hosts/*/root/var/log/pods | cut -d/ -f2 | sort -u | wc -l) = 3']
    within: 90s
- run:
    command:
    - sh
    - -c
    - |
      on() { host=$$1; shift; nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$host ")" "$$@"; }
      all=$$(awk '/master/ { print $$2 "=" $$1 }' hosts/*/root/etc/hosts)
      for host in master-0 master-1 master-2; do
        on $$host /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member readdress --yes $$all >>log/readdress.log || exit
      done
    within: 1m
- run: {command: [kubectl, get, nodes], within: 2m}
- wait:
    until: healthyVoters == 3 and all(members, .address in endpoints) and budget.disruptionsAllowed == 1
    within: 4m
- run: {command: [sh, -c, '! ls hosts/*/root/etc/kubernetes/static-pod-resources/etcd-host/addresses.json'], within: 20s}
finally:
- revision == 1
- operator("Degraded").status != "True"
