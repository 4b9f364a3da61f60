# With shop.yaml, an object for each rule that changes one. The test plays OpenShift's and the other projects' controllers.
apiVersion: v1
kind: Secret
metadata:
  name: token
  namespace: shop
  annotations: {kubernetes.io/service-account.name: web}
type: kubernetes.io/service-account-token
data: {token: YQ==}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: ci, namespace: shop}
imagePullSecrets: [{name: registry}, {name: ci-dockercfg-x2x2x}]
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ca
  namespace: shop
  annotations: {service.beta.openshift.io/inject-cabundle: "true"}
data: {service-ca.crt: old}
---
apiVersion: v1
kind: Service
metadata: {name: balanced, namespace: shop}
spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]}
---
apiVersion: operators.coreos.com/v1
kind: Subscription
metadata: {name: db, namespace: shop}
spec: {channel: stable}
status: {installedCSV: db.v2}
---
apiVersion: cdi.kubevirt.io/v1
kind: DataVolume
metadata: {name: data-db-0, namespace: shop}
status: {phase: Succeeded}
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: nightly, namespace: shop}
spec:
  source: {persistentVolumeClaimName: data-db-0}
status: {boundVolumeSnapshotContentName: content}
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotContent
metadata: {name: content}
spec:
  deletionPolicy: Retain
  source: {volumeHandle: disk}
  volumeSnapshotRef: {name: nightly, namespace: shop, uid: u1}
status: {snapshotHandle: s1}
