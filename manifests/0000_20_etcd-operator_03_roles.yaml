# In its own namespace: the lease and its holder, events, and its Deployment.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: openshift-cluster-etcd-operator
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [openshift-cluster-etcd-operator-lock]
  verbs: [get, list, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [get]
- apiGroups: [apps]
  resources: [replicasets]
  verbs: [get]
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [etcd-operator]
  verbs: [get, update]
# Copies of what clients of etcd need.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [etcd-client, etcd-metric-client]
  verbs: [get, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [etcd-ca-bundle, etcd-metric-serving-ca]
  verbs: [get, update]
# People switch off defragmentation with it.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [etcd-disable-defrag]
  verbs: [get]
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: openshift-cluster-etcd-operator
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: openshift-cluster-etcd-operator
subjects:
- kind: ServiceAccount
  name: etcd-operator
  namespace: openshift-etcd-operator
---
# Beside the members: revisions of their pod are made and installed, guards and their budget kept.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: openshift-cluster-etcd-operator
  namespace: openshift-etcd
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, create, patch, delete]
# An installer's annotation on this namespace.
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [openshift-etcd]
  verbs: [get]
# Besides those with fixed names there are the copies of each revision.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, update, patch, delete]
# Signers, and certificates named after nodes. Nobody else may read them.
- apiGroups: [""]
  resources: [secrets]
  verbs: [list, watch, create, update, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  resourceNames: [etcd-guard-pdb]
  verbs: [get, list, watch, update, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [create]
# They are listed to find out why an installer pod does not start.
- apiGroups: [""]
  resources: [events]
  verbs: [list, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: openshift-cluster-etcd-operator
  namespace: openshift-etcd
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: openshift-cluster-etcd-operator
subjects:
- kind: ServiceAccount
  name: etcd-operator
  namespace: openshift-etcd-operator
---
# Copies of what API servers need to reach etcd. They are never deleted.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: openshift-cluster-etcd-operator
  namespace: openshift-config
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [etcd-client]
  verbs: [get, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [etcd-ca-bundle, etcd-serving-ca]
  verbs: [get, update]
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: openshift-cluster-etcd-operator
  namespace: openshift-config
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: openshift-cluster-etcd-operator
subjects:
- kind: ServiceAccount
  name: etcd-operator
  namespace: openshift-etcd-operator
---
# The install-config, and whether bootstrap is complete.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: openshift-cluster-etcd-operator
  namespace: kube-system
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
rules:
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [bootstrap, cluster-config-v1]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: openshift-cluster-etcd-operator
  namespace: kube-system
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: openshift-cluster-etcd-operator
subjects:
- kind: ServiceAccount
  name: etcd-operator
  namespace: openshift-etcd-operator
---
# How the API server signs the requests that it passes on.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: openshift-cluster-etcd-operator-authentication-reader
  namespace: kube-system
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: extension-apiserver-authentication-reader
subjects:
- kind: ServiceAccount
  name: etcd-operator
  namespace: openshift-etcd-operator
