name: upgrade-beside-a-broken-link
about: A link drops packets under pods that do not probe links. The present operator reports it, and upgrades the leader between the two only after the repair.
control-planes: 3
operator-pod: true
bootstrap: true
release: 7cec858d
load: {clients: 6, writes: 200}
max-write-gap: 10s
alerts: [etcdPeerLinkBroken]
deadline: 20m
steps:
- wait:
    until: not hostsMember("etcd-bootstrap") and healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 6m
- move-leader: {member: master-0}
- wait: {until: 'member("master-0").leader', within: 20s}
- operator: {do: stop}
- cut-link: {host: master-1, peer: master-2}
# etcd looks at a probe that has succeeded only every 30 s.
- sleep: {for: 40s}
- assert: {name: one member is away at a time in the upgrade, that: healthyVoters >= 2}
- run: {command: [sh, -c, 'kubectl set image -n openshift-etcd-operator deployment/etcd-operator etcd-operator=operator']}
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator OPERATOR_IMAGE=operator']}
# A new pod at either end would probe the link itself, so both are held until the report. Only the gate protects the leader.
- edit:
    object: {apiVersion: v1, kind: Node, name: master-1}
    merge: {metadata: {annotations: {etcd.openshift.io/hold: until @now+1h}}}
- edit:
    object: {apiVersion: v1, kind: Node, name: master-2}
    merge: {metadata: {annotations: {etcd.openshift.io/hold: until @now+1h}}}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: upgrade}}
- operator: {do: start}
- wait:
    until: >-
      let c = condition("EtcdPeerLinksDegraded"); c.status == "True" and all(["master-1", "master-2"], c.message contains #)
    within: 1m
- edit:
    object: {apiVersion: v1, kind: Node, name: master-1}
    merge: {metadata: {annotations: {etcd.openshift.io/hold: null}}}
- edit:
    object: {apiVersion: v1, kind: Node, name: master-2}
    merge: {metadata: {annotations: {etcd.openshift.io/hold: null}}}
- wait: {until: 'revision > 1 and count(revisions, .current == revision) == 2 and healthyVoters == 3', within: 5m}
- hold:
    that: any(revisions, .node == "master-0" and .current < revision and .target == 0)
    for: 20s
- heal-link: {host: master-1, peer: master-2}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == revision and .target == 0)', within: 4m}
- wait: {until: 'condition("EtcdPeerLinksDegraded").status == "False"', within: 1m}
# The guards are replaced last, one by one.
- wait: {until: 'count(guards, .ready and .image == "operator") == 3', within: 2m}
