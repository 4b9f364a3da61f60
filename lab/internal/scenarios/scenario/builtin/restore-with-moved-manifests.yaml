name: restore-with-moved-manifests
about: An administrator restores as OpenShift 4.17 and earlier describe it, moving manifest and data away on two hosts; no manifest comes back meanwhile, and the cluster grows back without another outage.
control-planes: 3
operator-pod: true
min-voters: 1
load: {clients: 6, writes: 200}
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
# The operator has only just started.
- run: {command: [kubectl, get, -n, openshift-etcd, secret/etcd-all-certs, secret/etcd-signer-in-use], within: 1m}
- run:
    command:
    - bash
    - -ec
    - |
      cat >helpers <<'END'
      on() { host=$$1; shift; nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=$$host ")" "$$@"; }
      bin=/etc/kubernetes/static-pod-resources/etcd-host/bin
      END
      . ./helpers
      kubectl create configmap state --from-literal=written=before
      on master-0 $$bin/etcd-member backup /var/lib/for-later
      kubectl patch configmap state -p '{"data":{"written":"after"}}'
# The operator still has quorum while the administrator works on the first host.
- run:
    command:
    - bash
    - -ec
    - |
      . ./helpers
      stop() {
        on $$1 mv /etc/kubernetes/manifests/etcd-pod.yaml /var/lib/moved-etcd-pod.yaml
        while on $$1 pgrep -x etcd; do sleep 1; done
        sleep $$2
        on $$1 test ! -e /etc/kubernetes/manifests/etcd-pod.yaml
        on $$1 mv /var/lib/etcd /var/lib/moved-etcd
      }
      stop master-1 60
      stop master-2 10
    within: 4m
- run:
    command: [bash, -c, '. ./helpers; on master-0 $$bin/etcd-member restore /var/lib/for-later']
    within: 5m
- run:
    command: [sh, -c, 'test "$$(kubectl get configmap state --request-timeout=5s -o jsonpath={.data.written})" = before']
    within: 3m
- run: {command: [bash, -c, '. ./helpers; on master-0 pgrep -o -x etcd >restored-process'], within: 10s}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {unsupportedConfigOverrides: {useUnsupportedUnsafeNonHANonProductionUnstableEtcd: true}}}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: recovery}}
- wait: {until: voters >= 2, within: 8m}
# The verdict checks the same rule for two voters.
- run:
    command:
    - bash
    - -c
    - '. ./helpers; on master-0 pgrep -o -x etcd | diff restored-process - || { echo "the only voter was restarted [R8.2]"; exit 1; }'
    within: 1s
- wait:
    until: revision > 100 and healthyVoters == 3 and all(revisions, .current == revision and .target == 0) and count(guards, .ready) == 3
    within: 8m
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {unsupportedConfigOverrides: null}}
- expect:
    condition: {type: NodeInstallerProgressing, status: "False", reason: AllNodesAtLatestRevision}
    within: 1m
finally:
- operator("Degraded").status != "True"
