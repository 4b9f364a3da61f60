kind: List
apiVersion: v1
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: front}}
- {apiVersion: v1, kind: Namespace, metadata: {name: back}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: widgets}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: widgets}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: widgets}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: front}}
- {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: back}, stringData: {code: "7"}}
