name: install
about: A new cluster begins on a bootstrap host and moves to three nodes, the last of which comes late; meanwhile the installer's manifests are applied again and again.
control-planes: 3
operator-pod: true
operator-on: $spared
bootstrap: true
victims: [late, spared]
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 10m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- terminate: {host: $late}
- run:
    command: [sh, -c, 'cp -r hosts/bootstrap/root/assets/etcd-bootstrap/manifests rendered && kubectl apply -f rendered']
    within: 1m
- wait: {until: 'healthyVoters == 3', within: 4m}
- start: {host: $late}
# Not before it answers: the process with which a learner catches up is replaced, and a pause would end with it.
- wait: {until: 'member("$late").learner and member("$late").healthy', within: 2m}
- pause-etcd: {host: $late}
# The installer would wait for three voters.
- run:
    command: [kubectl, create, configmap, -n, kube-system, bootstrap, --from-literal=status=complete]
# Without the flags, kubectl parses the API's schema for each object, which takes half a minute on busy cores.
- run:
    command: [kubectl, apply, --validate=false, --openapi-patch=false, -f, rendered]
- hold:
    that: member("etcd-bootstrap").voter
    for: 15s
- resume-etcd: {host: $late}
- wait: {until: 'not hostsMember("etcd-bootstrap")', within: 3m}
- run:
    command: [kubectl, apply, --validate=false, --openapi-patch=false, -f, rendered]
# There was never another signer.
- run:
    command:
    - sh
    - -c
    - |
      signer=$$(kubectl get secret -n openshift-etcd etcd-signer -o 'jsonpath={.data.tls\.crt}')
      grep -q "tls.crt: $$signer" rendered/openshift-etcd-etcd-signer.yaml &&
      test "$$(kubectl get configmap -n openshift-etcd etcd-ca-bundle -o 'jsonpath={.data.ca-bundle\.crt}' | grep -c BEGIN)" = 1
- run:
    command: [sh, -c, 'kubectl get clusteroperator etcd -o "jsonpath={.status.versions[*].name}" | grep -w etcd | grep -qw operator']
    within: 1m
finally:
- revision == 1
