name: late-installer
about: A learner's installer pod is created late; it gets no vote meanwhile.
control-planes: 3
operator-pod: true
load: {clients: 2, writes: 12}
deadline: 15m
steps:
- wait: {until: 'healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1', within: 3m}
- delete: {machine: master-0}
- create: {machine: master-3, like: master-0}
- wait: {until: learners == 1, within: 2m}
- cordon: {node: master-3}
- sleep: {for: 20s}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: again}}
- intercept: {request: 'create pods.*installer-2-master-3', within: 3m}
- uncordon: {node: master-3}
- hold: {that: 'not member("master-3").voter', for: 60s}
- deliver: {}
- wait: {until: 'not machine("master-0").exists and all(revisions, .current == 2 and .target == 0)', within: 10m}
