name: rollouts-stuck-on-a-lost-node
about: A node's kubelet has stopped, so no API server rolls out and no other drain ends; it and a healthy Machine are replaced all the same.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [healthy, sick, spared]
load: {clients: 4, writes: 200}
gone: [$healthy, $sick]
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- stop-kubelet: {host: $sick}
- wait: {until: not node("$sick").ready, within: 1m}
- delete: {machine: $healthy}
- sleep: {for: 2s}
- delete: {machine: $sick}
- create: {machine: master-3, like: $healthy}
- wait: {until: not hostsMember("$healthy"), within: 3m}
# The budgets of the API servers count their pods on the sick node as unavailable.
- wait: {until: node("$healthy").cordoned, within: 1m}
- hold: {that: machine("$healthy").exists, for: 10s}
# The API servers still have the first three addresses, so only one will remain.
- create: {machine: master-4, like: $sick}
- wait: {until: not hostsMember("$sick"), within: 3m}
- wait: {until: not machine("$sick").exists and not machine("$healthy").exists, within: 4m}
