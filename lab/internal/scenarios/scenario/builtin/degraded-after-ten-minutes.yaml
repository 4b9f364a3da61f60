name: degraded-after-ten-minutes
about: A controller has been Degraded for nine minutes; the ClusterOperator shows its text at once, and is Degraded a minute later.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
deadline: 10m
steps:
- wait: {until: 'healthyVoters == 3 and budget.disruptionsAllowed == 1 and operator("Degraded").status == "False"', within: 2m}
- run:
    command:
    - bash
    - -c
    - |
      kubectl apply --server-side --subresource status -f - <<END
      apiVersion: operator.openshift.io/v1
      kind: Etcd
      metadata: {name: cluster}
      status:
        conditions:
        - {type: OtherDegraded, status: "True", reason: Test, message: broken, lastTransitionTime: "$$(date -u -d '9 minutes ago' +%FT%TZ)"}
      END
    within: 30s
- wait: {until: 'operator("Degraded").message contains "broken" and operator("Degraded").status == "False"', within: 30s}
- wait: {until: 'operator("Degraded").status == "True"', within: 3m}
- run:
    command:
    - bash
    - -c
    - |
      echo '{"apiVersion": "operator.openshift.io/v1", "kind": "Etcd", "metadata": {"name": "cluster"}}' | kubectl apply --server-side --subresource status -f -
    within: 30s
- wait: {until: 'operator("Degraded").status == "False"', within: 30s}
