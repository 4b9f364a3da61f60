name: leader-is-replaced
about: The Machine of the leader is deleted; before its member is removed, leadership moves to a voter whose Machine stays.
control-planes: 3
operator-pod: true
victims: [old]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$old]
deadline: 6m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- move-leader: {member: $old}
- wait:
    until: member("$old").leader
    within: 20s
- run:
    only-checks: true
    command: [sh, -c, 'grep -rh "leadership transfer finished" hosts/$old/root/var/log/pods | wc -l > transfers']
# Its host stays until somebody has read what etcd logged there.
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: {preTerminate: [{name: lab-reads-logs, owner: lab}]}}}
- delete: {machine: $old}
- create: {machine: master-3, like: $old}
- hold:
    that: member("$old").leader
    for: 3s
- wait:
    until: not hostsMember("$old")
    within: 2m
- expect:
    event: {reason: MemberRemove, object: Machine/$old}
# The old leader gave up its lead when it was asked to, and not because it had
# been removed: that came later.
- run:
    only-checks: true
    command: [sh, -c, 'n=$$(grep -rhE "leadership transfer finished|removed member" hosts/$old/root/var/log/pods | sed "/removed member/,\$$d" | wc -l); echo $$n; test $$n -gt $$(cat transfers)']
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: $old}
    merge: {spec: {lifecycleHooks: {preTerminate: null}}}
- wait:
    until: not machine("$old").exists
    within: 1m
