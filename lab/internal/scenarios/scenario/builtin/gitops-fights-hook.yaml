name: gitops-fights-hook
about: Two tools strip the hook from a Machine and from a new one every 3 seconds; the operator writes it at growing intervals, says once who might do it, and gives the new Machine no vote.
control-planes: 3
operator-pod: true
victims: [fought]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [master-3]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# The tool keeps other fields of the Machine too, which is how it can be named.
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $fought}
    merge: {metadata: {annotations: {gitops-sync: revision-1}}}
    as: gitops-sync
- hold-boot: {host: master-3}
- create: {machine: master-3}
- fight: {machine: $fought, as: gitops-sync, every: 3s, for: 60s}
# It lasts until the new host has booted and pulled its images.
- fight: {machine: master-3, as: other-sync, every: 3s, for: 100s}
- wait:
    until: condition("MachineDeletionHooksControllerDegraded").status == "True" and condition("MachineDeletionHooksControllerDegraded").reason == "HookStripped"
    within: 40s
- expect:
    condition: {type: MachineDeletionHooksControllerDegraded, status: "True", contains: gitops-sync}
    within: 20s
- start: {host: master-3}
- wait:
    until: node("master-3").ready
    within: 30s
# Its pod waits to be let in; nobody lets it.
- expect:
    condition: {type: ClusterMemberControllerProgressing, status: "True", reason: WaitingForHook, contains: master-3}
    within: 1m
- hold:
    that: learners == 0 and voters == 3
    for: 20s
- run:
    only-checks: true
    command: [sh, -c, 'kubectl -n openshift-machine-api get events -o custom-columns=T:.type,O:.involvedObject.name,C:.count,M:.message | grep "^Warning *$fought " > told; cat told; test "$$(wc -l < told) $$(cut -c1-200 told | tr -s " " | cut -d" " -f3)" = "1 1"']
# The fights end, the hooks return after the backoff, and they count when they have stayed for a minute.
- wait:
    until: all(machines, .hooked) and member("master-3").voter
    within: 5m
# Six pauses that double outlast the fight, so there were few writes: each is a line of the audit log.
- run:
    only-checks: true
    command: [sh, -c, 'n=$$(grep "\"verb\":\"patch\"" apiserver/audit.log | grep "/machines/$fought?" | grep -c ResponseComplete); echo $$n writes; test $$n -ge 3 -a $$n -le 8']
- delete: {machine: master-3}
- wait:
    until: not machine("master-3").exists
    within: 2m
