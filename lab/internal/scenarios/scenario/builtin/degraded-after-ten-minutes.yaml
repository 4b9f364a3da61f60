name: degraded-after-ten-minutes
about: A controller has been Degraded for nine minutes; the ClusterOperator shows its text at once, and is Degraded a minute later.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
deadline: 10m
steps:
- wait: {until: 'healthyVoters == 3 and budget.disruptionsAllowed == 1 and operator("Degraded").status == "False"', within: 2m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    subresource: status
    apply: {status: {conditions: [{type: OtherDegraded, status: "True", reason: Test, message: broken, lastTransitionTime: "@now-9m"}]}}
- wait: {until: 'operator("Degraded").message contains "broken" and operator("Degraded").status == "False"', within: 30s}
- wait: {until: 'operator("Degraded").status == "True"', within: 3m}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    subresource: status
    apply: {}
- wait: {until: 'operator("Degraded").status == "False"', within: 30s}
