# Nothing reaches the namespace's pods or is reached by them, but for what follows.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd-operator
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
spec:
  podSelector:
    matchLabels:
      app: etcd-operator
  policyTypes: [Ingress, Egress]
  ingress:
  # From everywhere: kubelets and Prometheus, whose addresses a policy cannot name.
  - ports:
    - {protocol: TCP, port: 8443}
  egress:
  # The API server and etcd are on the hosts' network, at addresses that change
  # with the machines.
  - ports:
    - {protocol: TCP, port: 6443}
    - {protocol: TCP, port: 443}
    - {protocol: TCP, port: 2379}
    # Which certificates members present to each other, and with their metrics.
    - {protocol: TCP, port: 2380}
    - {protocol: TCP, port: 9979}
    # Which peers the members of the stock operator reach.
    - {protocol: TCP, port: 9978}
    # What hosts tell of their backups.
    - {protocol: TCP, port: 9980}
  - ports:
    - {protocol: TCP, port: 5353}
    - {protocol: UDP, port: 5353}
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: openshift-dns
  # This policy stays after a rollback to 4.21, and the stock operator asks Thanos about slow disks.
  - ports:
    - {protocol: TCP, port: 9091}
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: openshift-monitoring
