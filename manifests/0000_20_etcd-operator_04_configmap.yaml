apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-operator-config
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
    # The version operator adds the TLS profile of the cluster.
    config.openshift.io/inject-tls: "true"
data:
  config.yaml: |
    apiVersion: operator.openshift.io/v1alpha1
    kind: GenericOperatorConfig
