# What Prometheus reads, and what it may see to find it. Late, since the kinds come with monitoring.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prometheus-k8s
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
rules:
- apiGroups: [""]
  resources: [services, endpoints, pods]
  verbs: [get, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prometheus-k8s
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: prometheus-k8s
subjects:
- kind: ServiceAccount
  name: prometheus-k8s
  namespace: openshift-monitoring
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prometheus-k8s
  namespace: openshift-etcd
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
rules:
- apiGroups: [""]
  resources: [services, endpoints, pods]
  verbs: [get, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prometheus-k8s
  namespace: openshift-etcd
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: prometheus-k8s
subjects:
- kind: ServiceAccount
  name: prometheus-k8s
  namespace: openshift-monitoring
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: etcd-operator
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
spec:
  namespaceSelector:
    matchNames: [openshift-etcd-operator]
  selector:
    matchLabels:
      app: etcd-operator
  endpoints:
  - port: https
    scheme: https
    interval: 30s
    bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
    tlsConfig:
      caFile: /etc/prometheus/configmaps/serving-certs-ca-bundle/service-ca.crt
      serverName: metrics.openshift-etcd-operator.svc
---
# etcd's members. The monitor is in this namespace, since the certificate that Prometheus presents is.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: etcd
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
  labels:
    monitoring.openshift.io/collection-profile: full
spec:
  namespaceSelector:
    matchNames: [openshift-etcd]
  selector:
    matchLabels:
      k8s-app: etcd
  # Telemetry and other components' dashboards look for job="etcd".
  jobLabel: k8s-app
  endpoints:
  - port: etcd-metrics
    scheme: https
    interval: 30s
    tlsConfig:
      ca:
        configMap: {name: etcd-metric-serving-ca, key: ca-bundle.crt}
      cert:
        secret: {name: etcd-metric-client, key: tls.crt}
      keySecret: {name: etcd-metric-client, key: tls.key}
      serverName: etcd.openshift-etcd.svc
    relabelings:
    # Alerts name the node.
    - sourceLabels: [__meta_kubernetes_pod_node_name]
      targetLabel: node
      action: replace
---
# The same for clusters that keep only what alerts and telemetry need.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: etcd-minimal
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
  labels:
    monitoring.openshift.io/collection-profile: minimal
spec:
  namespaceSelector:
    matchNames: [openshift-etcd]
  selector:
    matchLabels:
      k8s-app: etcd
  jobLabel: k8s-app
  endpoints:
  - port: etcd-metrics
    scheme: https
    interval: 30s
    tlsConfig:
      ca:
        configMap: {name: etcd-metric-serving-ca, key: ca-bundle.crt}
      cert:
        secret: {name: etcd-metric-client, key: tls.crt}
      keySecret: {name: etcd-metric-client, key: tls.key}
      serverName: etcd.openshift-etcd.svc
    relabelings:
    - sourceLabels: [__meta_kubernetes_pod_node_name]
      targetLabel: node
      action: replace
    metricRelabelings:
    - sourceLabels: [__name__]
      action: keep
      regex: etcd_disk_backend_commit_duration_seconds_bucket|etcd_disk_wal_fsync_duration_seconds_bucket|etcd_mvcc_db_total_size_in_bytes|etcd_mvcc_db_total_size_in_use_in_bytes|etcd_network_known_peers|etcd_network_peer_round_trip_time_seconds_bucket|etcd_server_has_leader|etcd_server_id|etcd_server_leader_changes_seen_total|etcd_server_proposals_failed_total|etcd_server_quota_backend_bytes|grpc_server_handled_total|grpc_server_handling_seconds_bucket|openshift_etcd_journal_failed|openshift_etcd_journal_gap_timestamp_seconds|openshift_etcd_journal_since_timestamp_seconds|openshift_etcd_last_backup_timestamp_seconds|openshift_etcd_last_trial_restore_timestamp_seconds|openshift_etcd_offsite_backup_failed|openshift_etcd_stored_bytes|process_start_time_seconds
