name: late-certificates
about: Certificates end in 80 days, and a lost host holds back the new signer (situation M2). Then the operator stops, and Prometheus loses the members.
control-planes: 3
certificates-live: 1920h
alerts: [etcdCertificateRenewalLate, etcdSignerCAExpirationWarning, etcdSignerCAExpirationCritical, etcdOperatorAbsent, etcdNotMonitored]
unfinished: true
deadline: 8m
steps:
- terminate: {host: master-2}
- operator: {do: start}
- run: {command: [sh, -c, 'promtool query instant http://127.0.0.1:9090 etcd_server_has_leader | grep master'], within: 2m}
- sleep: {for: 60s}
- operator: {do: stop}
- run: {command: [kubectl, label, pods, -n, openshift-etcd, -l, k8s-app=etcd, k8s-app-, app-, etcd-]}
- sleep: {for: 40s}
