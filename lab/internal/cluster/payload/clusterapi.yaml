# What a cluster with OpenShift's migration to Cluster API has besides Cluster API's own CRDs.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: labmachines.infrastructure.cluster.x-k8s.io
  labels: {cluster.x-k8s.io/v1beta2: v1beta2}
spec:
  group: infrastructure.cluster.x-k8s.io
  scope: Namespaced
  names: {kind: LabMachine, plural: labmachines}
  versions:
  - name: v1beta2
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: v1
kind: Namespace
metadata: {name: openshift-cluster-api}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: lab, namespace: openshift-cluster-api}
spec: {paused: false}
status:
  initialization: {infrastructureProvisioned: true, controlPlaneInitialized: true}
  conditions:
  - {type: ControlPlaneInitialized, status: "True", reason: Initialized, message: "", lastTransitionTime: "2020-01-01T00:00:00Z"}
---
# The hooks of the object that is not authoritative are locked, for everybody but the controller that copies them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: machine-api-hooks}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [machine.openshift.io], apiVersions: [v1beta1], operations: [UPDATE], resources: [machines]}
  matchConditions:
  - name: not-the-copier
    expression: request.userInfo.username != "system:serviceaccount:openshift-cluster-api:cluster-capi-operator"
  - name: not-authoritative
    expression: oldObject.?status.?authoritativeAPI.orValue("") in ["ClusterAPI", "Migrating"]
  validations:
  - expression: >-
      object.spec.?lifecycleHooks.?preDrain.orValue([]) == oldObject.spec.?lifecycleHooks.?preDrain.orValue([]) &&
      object.spec.?lifecycleHooks.?preTerminate.orValue([]) == oldObject.spec.?lifecycleHooks.?preTerminate.orValue([])
    message: spec.lifecycleHooks cannot be changed while the Machine API is not authoritative
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: machine-api-hooks}
spec: {policyName: machine-api-hooks, validationActions: [Deny]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: cluster-api-hooks}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [cluster.x-k8s.io], apiVersions: ["*"], operations: [UPDATE], resources: [machines]}
  matchConditions:
  - name: not-the-copier
    expression: request.userInfo.username != "system:serviceaccount:openshift-cluster-api:cluster-capi-operator"
  # The copier pauses a twin for as long as it is not authoritative.
  - name: not-authoritative
    expression: '"cluster.x-k8s.io/paused" in oldObject.metadata.?annotations.orValue({})'
  validations:
  - expression: object.metadata.?annotations.orValue({}) == oldObject.metadata.annotations
    message: annotations cannot be changed while Cluster API is not authoritative
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: cluster-api-hooks}
spec: {policyName: cluster-api-hooks, validationActions: [Deny]}
