# The steps are those of a test of openshift/origin: "Recover with quorum restore".
name: origin-quorum-restore
about: OpenShift's test runs quorum-restore.sh on a healthy cluster, and ignores its exit code; the script refuses, and nothing is lost.
control-planes: 3
operator-pod: true
max-write-gap: 10s
load: {clients: 4, writes: 200}
deadline: 20m
always:
- name: no member is removed
  that: voters == 3
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {unsupportedConfigOverrides: {useUnsupportedUnsafeNonHANonProductionUnstableEtcd: true}}}
- run:
    command:
    - bash
    - -ec
    - |
      lab-ssh master-2 sudo /usr/local/bin/quorum-restore.sh >log/restore.txt 2>&1 || true
      grep 'nothing was changed.*quorum' log/restore.txt
    within: 2m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: recovery}}
- wait:
    until: revision > 1 and healthyVoters == 3 and all(revisions, .current == revision and .target == 0) and operator("Progressing").status == "False"
    within: 10m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {unsupportedConfigOverrides: {useUnsupportedUnsafeNonHANonProductionUnstableEtcd: false}}}
finally:
- operator("Available").status == "True" and operator("Degraded").status == "False"
