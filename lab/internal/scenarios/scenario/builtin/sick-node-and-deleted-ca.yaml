name: sick-node-and-deleted-ca
about: The CA is deleted beside a node whose kubelet has stopped, so a new one is never trusted and the replacement gets no certificates. The printed remedy cures that.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [sick, spared]
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [$sick]
deadline: 12m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
# The journal has begun.
- run: {command: [bash, -c, 'oc etcd backups | grep "Z  *$spared$$"'], within: 3m}
- stop-kubelet: {host: $sick}
- wait: {until: not node("$sick").ready, within: 1m}
- run: {command: [kubectl, delete, secret, -n, openshift-etcd, etcd-signer, etcd-signer-in-use]}
- delete: {machine: $sick}
- create: {machine: master-3, like: $sick}
- run:
    command:
    - bash
    - -ec
    - |
      kubectl get etcd cluster -o jsonpath='{.status.conditions[*].message}' >conditions
      grep -o 'oc etcd recover [^`]*' conditions >remedies
      head -1 remedies | bash
    within: 3m
- wait: {until: 'not machine("$sick").exists and healthyVoters == 3', within: 5m}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == revision and .target == 0)', within: 4m}
