name: whole-life
about: One cluster is installed, gets a new Machine, the next minor version of etcd, another new Machine, and in the end the operator that OpenShift ships today; what was written first is still there.
control-planes: 3
operator-pod: true
bootstrap: true
next-etcd: v3.7.4
victims: [first, second]
load: {clients: 4, writes: 200}
max-write-gap: 10s
gone: [$first, $second]
deadline: 30m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: not hostsMember("etcd-bootstrap") and healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 5m
- run: {command: [kubectl, create, configmap, first-day, --from-literal=written=on-the-first-day]}
- assert: {name: one member is away at a time, that: healthyVoters >= voters - 1}

- create: {machine: master-3, like: $first}
- delete: {machine: $first}
- wait: {until: 'not machine("$first").exists and len(revisions) == 3', within: 4m}

# The upgrade. The ClusterOperator shows the new version last.
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator IMAGE=next-etcd OPERATOR_IMAGE_VERSION=next OPERAND_IMAGE_VERSION=next']}
- wait: {until: 'any(revisions, .current == 2)', within: 2m}
- wait: {until: 'count(revisions, .current == 2) >= 2', within: 2m}
- run: {command: [kubectl, wait, clusteroperator/etcd, --timeout=0, '--for=jsonpath={.status.versions[?(@.name=="operator")].version}=5.0.0'], within: 5s}
- wait: {until: 'all(revisions, .current == 2 and .target == 0) and healthyVoters == 3', within: 2m}
- run: {command: [kubectl, wait, clusteroperator/etcd, '--for=jsonpath={.status.versions[?(@.name=="operator")].version}=next'], within: 2m}
- run: {command: [sh, -c, 'etcdctl endpoint status | grep -c ", 3.7.4, 3.7.0," | grep -qx 3'], within: 1m}

- create: {machine: master-4, like: $second}
- delete: {machine: $second}
- wait: {until: 'not machine("$second").exists and len(revisions) == 3', within: 4m}

# The way back.
- wait:
    until: revision == 2 and operator("Progressing").status == "False" and budget.disruptionsAllowed == 1
    within: 2m
- operator: {do: stop}
- delete: {object: {apiVersion: v1, kind: ConfigMap, namespace: openshift-etcd, name: etcd-pod}}
- run: {command: [sh, -c, 'former-operator come-back next-etcd >> log/former-operator.log 2>&1'], within: 12m}
- run: {command: [sh, -c, 'etcdctl get /registry/configmaps/default/first-day | grep -qa on-the-first-day']}
finally:
- revision == 3
