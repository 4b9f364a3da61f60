name: late-record
about: A learner's Machine is deleted while the record of its promotion is being written; it gets no vote.
control-planes: 3
operator-pod: true
load: {clients: 2, writes: 12}
deadline: 10m
gone: [master-0, master-3]
steps:
- wait: {until: 'healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1', within: 3m}
- delete: {machine: master-0}
- create: {machine: master-3, like: master-0}
- intercept: {request: '(create|update) configmaps.*open-calls', within: 3m}
- delete: {machine: master-3}
- create: {machine: master-4, like: master-0}
- sleep: {for: 5s}
- deliver: {}
# A vote would otherwise be gone before the next sample.
- intercept: {request: etcd remove, within: 1m}
- hold: {that: 'not member("master-3").voter', for: 3s}
- deliver: {}
- wait: {until: 'not machine("master-0").exists and not machine("master-3").exists and healthyVoters == 3', within: 5m}
