name: learner-is-no-vote-for-the-guard
about: Two voters are left, and a learner with a Ready guard; an upgrade drains a voter's node, which is refused until the learner votes.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [dead, other, spared]
load: {clients: 6, writes: 240}
max-write-gap: 15s
min-voters: 2
gone: [$dead]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- destroy: {host: $dead}
- delete: {machine: $dead}
- delete: {object: {apiVersion: v1, kind: Node, name: $dead}}
- wait:
    until: not machine("$dead").exists and voters == 2
    within: 2m
- create: {machine: master-3, like: $dead}
- wait:
    until: learners == 1
    within: 2m
# Nobody votes on a Machine that is drained without asking for hooks.
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: ""}}}
- wait:
    until: guard("master-3").ready and guard("$other").ready and count(guards, .ready) == 3 and budget.minAvailable == 3
    within: 1m
- drain: {node: $other, expect: refused, within: 20s}
- hold:
    that: learners == 1 and voters == 2 and budget.disruptionsAllowed == 0
    for: 2s
- expect:
    condition: {type: GuardControllerProgressing, status: "True", contains: master-3}
- assert:
    name: no guard is removed before the learner votes
    that: guard("$other").ready or voters == 3
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: null}}}
- drain: {node: $other, within: 2m}
- expect:
    that: member("master-3").voter
- uncordon: {node: $other}
