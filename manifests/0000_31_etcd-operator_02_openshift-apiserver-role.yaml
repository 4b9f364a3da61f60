# Which endpoints the configuration of openshift-apiserver names. Its operator, of run level 30, creates the namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: openshift-cluster-etcd-operator
  namespace: openshift-apiserver
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
rules:
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [config]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: openshift-cluster-etcd-operator
  namespace: openshift-apiserver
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
