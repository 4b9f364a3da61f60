name: disabled-and-forgotten
about: An administrator disables etcd on one host and forgets it; conditions and explain say so, nobody is told to delete the Machine, and their remedy brings the member back.
control-planes: 3
operator-pod: true
victims: [idle]
load: {clients: 4, writes: 200}
max-write-gap: 10s
min-voters: 3
deadline: 9m
always:
- name: the member stays
  that: len(members) == 3
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# etcd has crashed, and the administrator keeps it down to look at its data.
- kill-etcd: {host: $idle}
- run:
    command:
    - bash
    - -ec
    - |
      nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$idle ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member disable
    within: 1m
- expect:
    condition: {type: EtcdMembersDegraded, status: "True", contains: disable-etcd.sh was run there}
    within: 2m
- run:
    command:
    - bash
    - -c
    - |
      until cluster-etcd-operator explain --details >said && grep -q EtcdDisabled said; do sleep 2; done
      kubectl get etcd cluster -o jsonpath='{range .status.conditions[*]}{.type} {.message}{"\n"}{end}' >>said
      tee log/said.log <said
      ! tr -s ' \n' ' ' <said | grep -E 'oc delete'
    within: 1m
# The new route needs a client certificate; the released ones do not.
- run:
    command:
    - bash
    - -exc
    - |
      url=https://$$(kubectl get node $idle -o jsonpath='{.status.addresses[?(@.type=="InternalIP")].address}'):9980
      test "$$(curl -sk -o /dev/null -w '%{http_code}' $$url/v1/status)" = 403
      curl -skf $$url/disabled | grep cluster
      peer=hosts/$idle/root/etc/kubernetes/static-pod-resources/etcd-certs/secrets/etcd-all-certs/etcd-peer-$idle
      curl -skf --cert $$peer.crt --key $$peer.key $$url/v1/status | tee -a log/said.log | grep '"code":"Disabled".*"freeBytes":[1-9]'
    within: 30s
- run: {command: [rm, hosts/$idle/root/etc/kubernetes/static-pod-resources/etcd-host/disabled.json]}
- wait:
    until: healthyVoters == 3 and budget.disruptionsAllowed == 1 and condition("EtcdMembersDegraded").status == "False"
    within: 3m
finally:
- revision == 1
- operator("Degraded").status != "True"
