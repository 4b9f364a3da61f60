name: hanging-helpers
about: The containers beside etcd hang on all hosts; the kubelets restart them, and etcd goes on without a restart.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 6m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run:
    command: [pkill, -STOP, -f, etcd-member (health|metrics|backup)]
- wait:
    until: count(guards, .ready) == 0
    within: 1m
- assert: {name: nothing is installed, that: 'healthyVoters == 3 and all(revisions, .target == 0)'}
- run:
    command: [bash, -c, 'ps -e -o stat=,args= >log/processes.txt && ! grep "^T.*etcd-member" log/processes.txt']
    within: 100s
- wait:
    until: count(guards, .ready) == 3 and budget.disruptionsAllowed == 1
    within: 1m
# Prometheus may not have read the members before their proxies stopped.
- hold:
    that: count(guards, .ready) == 3
    for: 15s
