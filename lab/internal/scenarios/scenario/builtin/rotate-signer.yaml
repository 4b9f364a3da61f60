name: rotate-signer
about: Somebody deletes Secret etcd-signer, and a Machine is replaced meanwhile; each member is restarted once to trust the new signer, and then gets its new certificates without a restart.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 14m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 2m
- delete:
    object: {apiVersion: v1, kind: Secret, namespace: openshift-etcd, name: etcd-signer}
- wait:
    until: revision == 2
    within: 1m
- expect:
    condition: {type: EtcdCertSignerControllerProgressing, status: "True", reason: ChangingSigner}
# No member trusts the new signer yet. Open connections outlive a wrong certificate, so a client makes a new one.
- run:
    only-checks: true
    command:
    - sh
    - -c
    - >-
      kubectl get secret -n openshift-etcd etcd-client -o go-template='{{range .data}}{{base64decode .}}{{end}}' >stored-client.pem &&
      ETCDCTL_CERT=stored-client.pem ETCDCTL_KEY=stored-client.pem etcdctl get health
    within: 5s
# Some members trust the new signer, and others do not yet: a new one gets what all of them trust.
- wait:
    until: any(revisions, .current == 2)
    within: 2m
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- wait:
    until: not machine("$old").exists and healthyVoters == 3 and len(revisions) == 3 and all(revisions, .current == 2 and .target == 0)
    within: 6m
# When nobody has a certificate from the old signer, the new one is the one in use.
- wait:
    objects:
      newest: {apiVersion: v1, kind: Secret, namespace: openshift-etcd, name: etcd-signer}
      used: {apiVersion: v1, kind: Secret, namespace: openshift-etcd, name: etcd-signer-in-use}
    until: objects.newest.data == objects.used.data
    within: 5m
# Whoever trusts the new signer alone can speak with all members.
- run:
    only-checks: true
    command: [sh, -c, 'kubectl get secret -n openshift-etcd etcd-signer -o jsonpath="{.data.tls\.crt}" | base64 -d >new-signer.crt && ETCDCTL_CACERT=new-signer.crt etcdctl endpoint health']
- wait:
    until: operator("Progressing").status == "False"
    within: 1m
# A certificate that somebody deletes comes back, and is served without a restart.
- delete:
    object: {apiVersion: v1, kind: Secret, namespace: openshift-etcd, name: etcd-serving-master-3}
- run:
    only-checks: true
    command:
    - sh
    - -c
    - >-
      stored=$$(kubectl get secret -n openshift-etcd etcd-serving-master-3 -o jsonpath='{.data.tls\.crt}') && test -n "$$stored" &&
      test "$$(kubectl exec -n openshift-etcd -c etcdctl etcd-master-3 -- cat /etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-master-3.crt | base64 -w0)" = "$$stored"
    within: 1m
# So does the one that API servers present.
- delete:
    object: {apiVersion: v1, kind: Secret, namespace: openshift-etcd, name: etcd-client}
- run:
    only-checks: true
    command:
    - sh
    - -c
    - >-
      stored=$$(kubectl get secret -n openshift-etcd etcd-client -o jsonpath='{.data.tls\.crt}') && test -n "$$stored" &&
      test "$$(kubectl get secret -n openshift-config etcd-client -o jsonpath='{.data.tls\.crt}')" = "$$stored" && kubectl get --raw /readyz/etcd
    within: 1m
