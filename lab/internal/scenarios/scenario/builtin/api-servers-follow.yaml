name: api-servers-follow
about: API servers are static pods that roll out one by one; a Machine is replaced and the CA is rotated, and none of them loses etcd.
control-planes: 3
operator-pod: true
api-server-pods: true
victims: [old]
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [$old]
deadline: 25m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 3m
- run:
    command: [sh, -c, 'etcdctl get /kubernetes.io/secrets/openshift-etcd/etcd-signer --print-value-only | head -c 20 | grep -qa ^k8s:enc:aescbc']
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait: {until: not hostsMember("$old"), within: 6m}
# Each remaining API server is told of the new member.
- run:
    command:
    - bash
    - -ec
    - |
      new=$$(kubectl get node master-3 -o jsonpath='{.status.addresses[?(@.type=="InternalIP")].address}')
      for root in hosts/*/root; do
        revision=$$(grep -o 'kube-apiserver-pod-[0-9]*' $$root/etc/kubernetes/manifests/kube-apiserver-pod.yaml)
        grep -qF "//$$new:" $$root/etc/kubernetes/static-pod-resources/$$revision/configmaps/config/config.yaml || test $$root = hosts/$old/root
      done
    within: 2m
- wait: {until: not machine("$old").exists and healthyVoters == 3, within: 3m}
- delete:
    object: {apiVersion: v1, kind: Secret, namespace: openshift-etcd, name: etcd-signer}
- wait:
    until: len(revisions) == 3 and all(revisions, .current == 2 and .target == 0)
    within: 6m
- run:
    command:
    - sh
    - -c
    - 'signer() { kubectl get secret -n openshift-etcd $$1 -o jsonpath="{.data.tls\.crt}"; }; signer etcd-signer | base64 -d > new-signer.crt && test -s new-signer.crt && test "$$(signer etcd-signer)" = "$$(signer etcd-signer-in-use)"'
    within: 8m
- run: {command: [sh, -c, 'ETCDCTL_CACERT=new-signer.crt etcdctl endpoint health'], within: 1m}
# All three serve the latest revision.
- run:
    command:
    - bash
    - -ec
    - |
      latest=$$(kubectl get kubeapiserver cluster -o jsonpath='{.status.latestAvailableRevision}')
      test "$$(kubectl get kubeapiserver cluster -o jsonpath='{.status.nodeStatuses[*].currentRevision}')" = "$$latest $$latest $$latest"
    within: 4m
- wait: {until: operator("Progressing").status == "False", within: 2m}
