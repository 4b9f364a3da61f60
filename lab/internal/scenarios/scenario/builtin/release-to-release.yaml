name: release-to-release
about: The last release installs a cluster and takes a backup. The present build upgrades it under load and restores that backup, and then the last release comes back.
control-planes: 3
operator-pod: true
bootstrap: true
release: c3cae7c9
load: {clients: 6, writes: 200}
min-voters: 1
deadline: 30m
steps:
- wait:
    until: not hostsMember("etcd-bootstrap") and healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 5m
- run: {command: [kubectl, create, configmap, before-the-backup]}
- run:
    command: [lab-ssh, master-0, /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member, backup, /var/lib/for-later]
    within: 1m
- run: {command: [kubectl, create, configmap, after-the-backup]}
- run:
    command:
    - bash
    - -ec
    - |
      cat >hosts-have <<'END'
      for host in hosts/master-*; do
        cmp "$$host/root/etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member" "$$1" || exit
      done
      END
      ln -s "$$(dirname "$$(readlink bin/etcdctl)")/release-c3cae7c9" released
      bash hosts-have released/etcd-member
- assert: {name: one member is away at a time in the upgrade, that: healthyVoters >= 2}
- operator: {do: stop}
- run: {command: [sh, -c, 'kubectl set image -n openshift-etcd-operator deployment/etcd-operator etcd-operator=operator']}
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator OPERATOR_IMAGE=operator']}
- operator: {do: start}
- run: {command: [bash, hosts-have, bin/etcd-member], within: 6m}
# Both releases may have the same pod, so a revision is asked for. It starts each member with the new etcd-member.
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: upgraded}}
- wait: {until: 'revision > 1 and healthyVoters == 3 and all(revisions, .current == revision and .target == 0)', within: 6m}
- release: {name: one member is away at a time in the upgrade}
- run:
    command: [lab-ssh, master-0, /usr/local/bin/cluster-restore.sh, /var/lib/for-later]
    within: 5m
- wait: {until: 'healthyVoters == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)', within: 10m}
- run:
    command: [sh, -c, 'kubectl get configmaps > restored && grep before-the-backup restored && ! grep after-the-backup restored']
# The backup has the Deployment of the last release, so the restore has undone the upgrade.
- run: {command: [bash, hosts-have, released/etcd-member], within: 6m}
- assert: {name: one member is away at a time after the restore, that: healthyVoters >= 2}
- operator: {do: stop}
- run: {command: [sh, -c, 'kubectl set image -n openshift-etcd-operator deployment/etcd-operator etcd-operator=operator']}
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator OPERATOR_IMAGE=operator']}
- operator: {do: start}
- run: {command: [bash, hosts-have, bin/etcd-member], within: 6m}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == revision and .target == 0)', within: 6m}
- run: {command: [sh, -c, 'kubectl get etcd cluster -o jsonpath={.status.latestAvailableRevision} > revision']}
- operator: {do: stop}
- run: {command: [sh, -c, 'kubectl set image -n openshift-etcd-operator deployment/etcd-operator etcd-operator=released']}
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator OPERATOR_IMAGE=released']}
- operator: {do: start}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: rolled back}}
- run:
    command: [sh, -c, 'test "$$(kubectl get etcd cluster -o jsonpath={.status.latestAvailableRevision})" -gt "$$(cat revision)"']
    within: 2m
- run: {command: [bash, hosts-have, released/etcd-member], within: 6m}
- sleep: {for: 10s}
- wait:
    until: healthyVoters == 3 and all(revisions, .current == revision and .target == 0) and operator("Progressing").status == "False"
    within: 6m
# The guards are replaced last, one by one.
- wait: {until: 'count(guards, .ready and .image == "released") == 3', within: 2m}
finally:
- operator("Degraded").status == "False"
