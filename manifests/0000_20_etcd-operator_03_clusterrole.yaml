# What the operator does with objects of the whole cluster. Each verb is used;
# what belongs to a namespace is in a Role there.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: openshift-cluster-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
rules:
# Control-plane Nodes, and any Node that a member or Machine refers to.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
- apiGroups: [operator.openshift.io]
  resources: [etcds]
  verbs: [get, list, watch]
# spec.observedConfig.
- apiGroups: [operator.openshift.io]
  resources: [etcds]
  resourceNames: [cluster]
  verbs: [update]
- apiGroups: [operator.openshift.io]
  resources: [etcds/status]
  resourceNames: [cluster]
  verbs: [patch]
# Backups that somebody asks for, and schedules that do. Not every cluster serves them.
- apiGroups: [operator.openshift.io]
  resources: [etcdbackups]
  verbs: [get, list, watch, create, delete]
- apiGroups: [operator.openshift.io]
  resources: [etcdbackups/status]
  verbs: [patch]
- apiGroups: [config.openshift.io]
  resources: [backups]
  verbs: [list, watch]
# Hosts upload off-site copies through the cluster's proxy.
- apiGroups: [config.openshift.io]
  resources: [proxies]
  resourceNames: [cluster]
  verbs: [get]
# Which revision each API server runs.
- apiGroups: [operator.openshift.io]
  resources: [kubeapiservers]
  resourceNames: [cluster]
  verbs: [get, list, watch]
# API servers that a Deployment runs: whether they have begun with the present CAs of etcd.
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [apiserver]
  verbs: [get]
- apiGroups: [config.openshift.io]
  resources: [clusterversions]
  resourceNames: [version]
  verbs: [get, list, watch]
- apiGroups: [config.openshift.io]
  resources: [infrastructures, networks, apiservers]
  resourceNames: [cluster]
  verbs: [get, list, watch]
# It is made again if somebody deletes it, and removed with the etcd resource.
- apiGroups: [config.openshift.io]
  resources: [clusteroperators]
  resourceNames: [etcd]
  verbs: [get, list, watch, delete]
- apiGroups: [config.openshift.io]
  resources: [clusteroperators]
  verbs: [create]
- apiGroups: [config.openshift.io]
  resources: [clusteroperators/status]
  resourceNames: [etcd]
  verbs: [update]
# Machines of Cluster API: their hooks, and events on them. The operator uses these only in openshift-cluster-api, and only
# where Cluster API is served. They are not in a Role, because most clusters do not have that namespace.
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [openshift-cluster-api]
  verbs: [get]
- apiGroups: [cluster.x-k8s.io]
  resources: [machines]
  verbs: [list, watch, patch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
# Which endpoints the configuration of openshift-apiserver names. A Role could come only after its namespace, at run level
# 30, and an upgrade does not get there while the rollout of kube-apiserver is stuck on a node that must be replaced.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [config]
  verbs: [list, watch]
# Cluster API skips the drain of a control-plane node, so the operator cordons the node and evicts its pods.
# It also cordons a lost node whose drain is held up, and lists the pods of API servers before it removes a member.
- apiGroups: [""]
  resources: [nodes]
  verbs: [patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
# Whoever asks for /metrics is asked about.
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: openshift-cluster-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: openshift-cluster-etcd-operator
subjects:
- kind: ServiceAccount
  name: etcd-operator
  namespace: openshift-etcd-operator
