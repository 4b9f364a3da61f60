name: rolling-reboot
about: An upgrade drains and reboots one control-plane node after the other; the ClusterOperator is never Progressing or Degraded for it.
control-planes: 3
operator-pod: true
victims: [first, second]
load: {clients: 4, writes: 200}
max-write-gap: 10s
deadline: 10m
always:
- {name: one member is away at a time, that: healthyVoters >= 2, grace: 5s}
steps:
- wait:
    until: healthyVoters == 3 and budget.disruptionsAllowed == 1 and all(machines, .hooked)
    within: 2m
# The operator has only just started.
- expect: {condition: {type: EtcdCertSignerControllerProgressing, status: "False"}, within: 2m}
- wait: {until: operator("Progressing").status == "False", within: 1m}
- hold: {that: healthyVoters == 3, for: 31s}
- assert:
    name: the ClusterOperator is at rest
    that: operator("Progressing").status == "False" and operator("Degraded").status == "False"
- reboot: {node: $first, within: 3m}
- reboot: {node: $second, within: 3m}
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 2m}
