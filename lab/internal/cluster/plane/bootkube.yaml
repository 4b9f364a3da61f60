apiVersion: v1
kind: Pod
metadata: {name: bootkube, namespace: kube-system}
spec:
  hostNetwork: true
  restartPolicy: OnFailure
  containers:
  - name: render
    image: operator
    command:
    - /bin/bash
    - -ec
    - |
      cluster-etcd-operator render --asset-output-dir=/assets/etcd-bootstrap --etcd-image=etcd \
        --infra-config-file=/assets/manifests/cluster-infrastructure-02-config.yml \
        --network-config-file=/assets/manifests/cluster-network-02-config.yml \
        --cluster-configmap-file=/assets/manifests/cluster-config.yaml
      cp -r /assets/etcd-bootstrap/etc-kubernetes/static-pod-resources /etc/kubernetes/
      cp /assets/etcd-bootstrap/etc-kubernetes/manifests/* /etc/kubernetes/manifests/
    volumeMounts:
    - {name: assets, mountPath: /assets}
    - {name: kubernetes, mountPath: /etc/kubernetes}
  volumes:
  - {name: assets, hostPath: {path: /assets}}
  - {name: kubernetes, hostPath: {path: /etc/kubernetes}}
