name: all-secrets-deleted
about: All Secrets of openshift-etcd are deleted; each member restarts once to trust new signers and then gets new certificates, and nobody helps.
control-planes: 3
operator-pod: true
load: {clients: 4, writes: 200}
deadline: 30m
max-write-gap: 10s
always:
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 4m
- run: {command: [kubectl, delete, secrets, --all, -n, openshift-etcd]}
- wait:
    until: revision >= 2 and healthyVoters == 3 and all(revisions, .current == revision and .target == 0)
    within: 6m
- run:
    command:
    - sh
    - -c
    - 'signer() { kubectl get secret -n openshift-etcd $$1 -o jsonpath="{.data.tls\.crt}"; }; test -n "$$(signer etcd-signer)" && test "$$(signer etcd-signer)" = "$$(signer etcd-signer-in-use)"'
    within: 6m
# All members serve certificates from the new signer.
- run:
    command:
    - sh
    - -c
    - kubectl get secret -n openshift-etcd etcd-signer -o jsonpath='{.data.tls\.crt}' | base64 -d > signer.crt && ETCDCTL_CACERT=signer.crt etcdctl endpoint health
    within: 3m
- run: {command: [kubectl, get, --raw, /readyz/etcd], within: 1m}
- wait:
    until: operator("Progressing").status == "False" and operator("Degraded").status != "True"
    within: 2m
