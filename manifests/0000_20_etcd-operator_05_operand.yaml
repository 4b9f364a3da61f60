# The account of installer, pruner, backup and guard pods. They get all that they need from volumes, so it has no rights.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: installer-sa
  namespace: openshift-etcd
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
automountServiceAccountToken: false
---
# Prometheus finds members by it; the label is that of the job.
apiVersion: v1
kind: Service
metadata:
  name: etcd
  namespace: openshift-etcd
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
  labels:
    k8s-app: etcd
spec:
  selector:
    etcd: "true"
  ports:
  - {name: etcd, port: 2379, protocol: TCP, targetPort: 2379}
  - {name: etcd-peer, port: 2380, protocol: TCP, targetPort: 2380}
  - {name: grpc-proxy, port: 9978, protocol: TCP, targetPort: 9978}
  - {name: etcd-metrics, port: 9979, protocol: TCP, targetPort: 9979}
  - {name: readyz-sidecar, port: 9980, protocol: TCP, targetPort: 9980}
---
# Members are on the hosts' network, where no policy applies. Guards and installers speak with nobody.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: openshift-etcd
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# For the stock operator, after a rollback to 4.21: its installer pods fetch their files from the API server, and that release
# neither has a policy for them nor deletes the one above. Our installer pods have no token.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: stock-installers
  namespace: openshift-etcd
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
spec:
  podSelector:
    matchLabels:
      app: installer
  policyTypes: [Egress]
  egress:
  - ports:
    - {protocol: TCP, port: 6443}
    - {protocol: TCP, port: 443}
