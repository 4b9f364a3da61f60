# Objects that an installed cluster has. {{.}} stands for package payload's Cluster.
apiVersion: v1
kind: Namespace
metadata:
  name: openshift-machine-api
---
apiVersion: v1
kind: Namespace
metadata:
  name: openshift-config
---
apiVersion: v1
kind: Namespace
metadata:
  name: openshift-config-managed
---
apiVersion: v1
kind: Namespace
metadata:
  name: openshift-kube-apiserver
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: installer-sa
  namespace: openshift-kube-apiserver
---
apiVersion: operator.openshift.io/v1
kind: KubeAPIServer
metadata:
  name: cluster
spec:
  managementState: Managed
---
apiVersion: v1
kind: Namespace
metadata:
  name: openshift-apiserver
---
apiVersion: v1
kind: Namespace
metadata:
  name: openshift-oauth-apiserver
---
apiVersion: v1
kind: Namespace
metadata:
  name: openshift-monitoring
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prometheus-k8s
  namespace: openshift-monitoring
---
apiVersion: config.openshift.io/v1
kind: ClusterVersion
metadata:
  name: version
spec:
  clusterID: {{.ID}}
  channel: stable
status:
  availableUpdates: null
  desired:
    image: lab
    version: {{.Version}}
  observedGeneration: 1
  versionHash: lab
  history:
  - state: Completed
    version: {{.Version}}
    image: lab
    startedTime: {{.Installed}}
    completionTime: {{.Installed}}
    verified: false
  capabilities:
    enabledCapabilities:
    - MachineAPI
    knownCapabilities:
    - MachineAPI
  conditions:
  - type: Available
    status: "True"
    lastTransitionTime: {{.Installed}}
  - type: Progressing
    status: "False"
    lastTransitionTime: {{.Installed}}
---
apiVersion: config.openshift.io/v1
kind: Infrastructure
metadata:
  name: cluster
spec:
  cloudConfig:
    name: ""
  platformSpec:
    type: External
    external:
      platformName: lab
status:
  infrastructureName: {{.Name}}
  platform: External
  platformStatus:
    type: External
    external:
      cloudControllerManager:
        state: None
  apiServerURL: {{.APIServer}}
  apiServerInternalURI: {{.APIServer}}
  etcdDiscoveryDomain: ""
  controlPlaneTopology: {{.Topology}}
  infrastructureTopology: HighlyAvailable
  cpuPartitioning: None
---
apiVersion: config.openshift.io/v1
kind: APIServer
metadata:
  name: cluster
spec: {}
---
apiVersion: config.openshift.io/v1
kind: Network
metadata:
  name: cluster
spec:
  clusterNetwork:
  - cidr: 10.128.0.0/14
    hostPrefix: 23
  serviceNetwork:
{{- range .ServiceNetworks}}
  - {{.}}
{{- end}}
  networkType: OVNKubernetes
  externalIP:
    policy: {}
status:
  clusterNetwork:
  - cidr: 10.128.0.0/14
    hostPrefix: 23
  serviceNetwork:
{{- range .ServiceNetworks}}
  - {{.}}
{{- end}}
  networkType: OVNKubernetes
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cluster-config-v1
  namespace: kube-system
data:
  install-config: |
    apiVersion: v1
    metadata:
      name: {{.Name}}
    baseDomain: lab.invalid
    controlPlane:
      name: master
      hyperthreading: Enabled
      architecture: amd64
      platform: {}
      replicas: {{.ControlPlanes}}
{{- if .Arbiters}}
    arbiter:
      name: arbiter
      hyperthreading: Enabled
      architecture: amd64
      platform: {}
      replicas: {{.Arbiters}}
{{- end}}
{{- if .InPlace}}
    bootstrapInPlace:
      installationDisk: /dev/vda
{{- end}}
    compute:
    - name: worker
      hyperthreading: Enabled
      architecture: amd64
      platform: {}
      replicas: {{.Workers}}
    networking:
      networkType: OVNKubernetes
      clusterNetwork:
      - cidr: 10.128.0.0/14
        hostPrefix: 23
      machineNetwork:
{{- range .MachineNetworks}}
      - cidr: {{.}}
{{- end}}
      serviceNetwork:
{{- range .ServiceNetworks}}
      - {{.}}
{{- end}}
    platform:
      external:
        platformName: lab
---
# containerd 1.6 cannot give a pod a user namespace. The operator's pod and the stock operator's guards ask for one.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: no-user-namespaces
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  matchConditions:
  - {name: asks-for-one, expression: has(object.spec.hostUsers)}
  mutations:
  - patchType: JSONPatch
    jsonPatch: {expression: '[JSONPatch{op: "remove", path: "/spec/hostUsers"}]'}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: no-user-namespaces
spec:
  policyName: no-user-namespaces
