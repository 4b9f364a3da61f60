name: asleep-too-long
about: All hosts are switched off until every certificate of etcd has expired; one command on each host wakes the cluster, and the operator replaces the signer that it made.
control-planes: 3
operator-pod: true
certificates-live: 4m
load: {clients: 4, writes: 200}
deadline: 30m
steps:
- wait: {until: healthyVoters == 3, within: 2m}
- run:
    command: [kubectl, create, configmap, before-the-sleep, --from-literal=written=yes]
# What API servers have on their hosts.
- run:
    command: [sh, -c, 'for host in master-0 master-1 master-2; do test -e hosts/$$host/root/etc/kubernetes/manifests/kube-apiserver-pod.yaml || exit; done']
- run: {command: [lab-gather, follow, CertificateExpiring], within: 4m}
- terminate: {host: master-0}
- terminate: {host: master-1}
- terminate: {host: master-2}
# The lab made the certificates when it began.
- run:
    command: [sh, -c, 'test $$(($$(date +%s) - $$(stat -c %Y certs/kube-ca.crt))) -gt 250']
    within: 5m
- start: {host: master-0}
- start: {host: master-1}
- start: {host: master-2}
- sleep: {for: 20s}
- expect: {that: healthyVoters == 0}
# As root on the first host: what would be done, and then do it. The others take its file.
- run:
    command:
    - sh
    - -c
    - |
      on() { host=$$1; shift; nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$host ")" "$$@"; }
      files=/etc/kubernetes/static-pod-resources
      on master-0 $$files/etcd-host/bin/etcd-member wake && on master-0 $$files/etcd-host/bin/etcd-member wake --yes || exit
      for other in master-1 master-2; do
        on master-0 cat $$files/etcd-certs/secrets/etcd-all-certs/signer.pem | on $$other $$files/etcd-host/bin/etcd-member wake --yes - || exit
      done
    within: 1m
- wait: {until: healthyVoters == 3, within: 3m}
- run:
    command: [kubectl, get, configmap, before-the-sleep]
    within: 3m
- run: {command: [lab-gather, follow, CertificateExpired], within: 1m}
- operator: {do: start}
# Each member restarts once more, to trust the new signer. When nobody has a certificate from the one before, it is the one in use.
- wait:
    until: revision == 2 and all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 6m
- run:
    command:
    - sh
    - -c
    - 'signer() { kubectl get secret -n openshift-etcd $$1 -o jsonpath="{.data.tls\.crt}"; }; test -n "$$(signer etcd-signer)" && test "$$(signer etcd-signer)" = "$$(signer etcd-signer-in-use)"'
    within: 6m
- expect:
    condition: {type: EtcdCertSignerControllerProgressing, status: "False"}
    within: 1m
- run: {command: [lab-gather, gone, CertificateExpired]}
- run: {command: [lab-gather, gone, CertificateExpiring]}
finally:
- revision == 2
- operator("Degraded").status != "True"
