name: slower-is-not-needed
about: Somebody says that the hardware is slow, though it is fast. It needs --fsync and a quiet machine.
control-planes: 3
load: {clients: 3, writes: 60}
deadline: 15m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {controlPlaneHardwareSpeed: Slower}}
- wait:
    until: len(revisions) == 3 and all(revisions, .current == 2 and .target == 0) and healthyVoters == 3
    within: 5m
# Six minutes become a day.
- sleep: {for: 400s}
