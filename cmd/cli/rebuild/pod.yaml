# An installer as a static pod, because there is no API server. The kubelet knows the registries and their credentials.
apiVersion: v1
kind: Pod
metadata:
  name: etcd-rebuild-ATTEMPT
  namespace: openshift-etcd
spec:
  hostNetwork: true
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers:
  - name: installer
    image: OPERATOR_IMAGE
    imagePullPolicy: IfNotPresent
    command:
    - /bin/sh
    - -c
    - |
      cd /etc/kubernetes/static-pod-resources/etcd-rebuild
      etcd-member install --revision=REVISION --node="$NODE_NAME" --address="$NODE_ADDRESSES" >log 2>&1 && : >installed || : >failed
    env:
    - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
    - {name: NODE_ADDRESSES, valueFrom: {fieldRef: {fieldPath: status.hostIPs}}}
    securityContext:
      seLinuxOptions: {type: spc_t}
      runAsUser: 0
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL]}
    volumeMounts:
    - {name: kubernetes, mountPath: /etc/kubernetes}
    - {name: scripts, mountPath: /host/bin}
    - {name: input, mountPath: /input, readOnly: true}
  volumes:
  - {name: kubernetes, hostPath: {path: /etc/kubernetes}}
  - {name: scripts, hostPath: {path: /usr/local/bin, type: DirectoryOrCreate}}
  - {name: input, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-rebuild/input}}
