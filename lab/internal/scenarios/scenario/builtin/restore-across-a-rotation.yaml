name: restore-across-a-rotation
about: A backup from before a CA rotation is restored; three members serve again, with certificates from the backup's signer, and nobody helps.
control-planes: 3
operator-pod: true
load: {clients: 4, writes: 200}
deadline: 30m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 4m
- run:
    command:
    - bash
    - -c
    - |
      on() { host=$$1; shift; nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$host ")" "$$@"; }
      on master-0 /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member backup /var/lib/for-later
    within: 3m
- delete:
    object: {apiVersion: v1, kind: Secret, namespace: openshift-etcd, name: etcd-signer}
- wait:
    until: revision == 2 and healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)
    within: 8m
- run:
    command:
    - sh
    - -c
    - 'signer() { kubectl get secret -n openshift-etcd $$1 -o jsonpath="{.data.tls\.crt}"; }; test -n "$$(signer etcd-signer)" && test "$$(signer etcd-signer)" = "$$(signer etcd-signer-in-use)"'
    within: 6m
- run:
    command:
    - bash
    - -c
    - |
      on() { host=$$1; shift; nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$host ")" "$$@"; }
      on master-0 /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member restore /var/lib/for-later
    within: 5m
- wait:
    until: healthyVoters == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)
    within: 8m
# All members serve certificates from the backup's signer again.
- run:
    command:
    - sh
    - -c
    - kubectl get secret -n openshift-etcd etcd-signer -o jsonpath='{.data.tls\.crt}' | base64 -d > signer.crt && ETCDCTL_CACERT=signer.crt etcdctl endpoint health
    within: 3m
- run: {command: [kubectl, get, --raw, /readyz/etcd], within: 1m}
