name: rotate-every-minute
about: Secret etcd-signer is deleted about every minute while three Machines are replaced; nobody is cut off, and one signer is in use in the end.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 200}
max-write-gap: 10s
gone: [master-0, master-1, master-2]
deadline: 80m
always:
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 2m
- run: {command: [kubectl, delete, secret, -n, openshift-etcd, etcd-signer, --ignore-not-found]}
- create: {machine: master-3, like: master-0}
- delete: {machine: master-0}
- wait: {until: 'not machine("master-0").exists and healthyVoters == 3', within: 10m}
- run: {command: [kubectl, delete, secret, -n, openshift-etcd, etcd-signer, --ignore-not-found]}
- create: {machine: master-4, like: master-1}
- delete: {machine: master-1}
- wait: {until: 'not machine("master-1").exists and healthyVoters == 3', within: 10m}
- run: {command: [kubectl, delete, secret, -n, openshift-etcd, etcd-signer, --ignore-not-found]}
- create: {machine: master-5, like: master-2}
- delete: {machine: master-2}
- wait: {until: 'not machine("master-2").exists and healthyVoters == 3', within: 10m}
# While certificates still change to an earlier one.
- run: {command: [kubectl, delete, secret, -n, openshift-etcd, etcd-signer, --ignore-not-found]}
- run:
    command:
    - sh
    - -c
    - 'signer() { kubectl get secret -n openshift-etcd $$1 -o jsonpath="{.data.tls\.crt}"; }; test -n "$$(signer etcd-signer)" && test "$$(signer etcd-signer)" = "$$(signer etcd-signer-in-use)"'
    within: 12m
- wait: {until: 'len(revisions) == 3 and all(revisions, .target == 0) and operator("Progressing").status == "False"', within: 5m}
# However often that was: those that nobody uses went with a later change.
- run:
    command: [sh, -c, 'kubectl get configmap -n openshift-etcd etcd-ca-bundle -o jsonpath="{.data.ca-bundle\.crt}" | grep -c BEGIN | grep -x "[123]"']
finally:
- operator("Degraded").status != "True"
