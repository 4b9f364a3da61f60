# The commands are those of the manual; a test compares them.
name: manual-upgrade
about: After a take-over, an administrator follows the manual to take a patch release. The upgrade completes only once every host has the new build.
control-planes: 3
operator-pod: true
max-write-gap: 10s
load: {clients: 4, writes: 200}
deadline: 12m
always:
- name: no member restarts
  that: revision <= 1
steps:
- wait:
    until: operator("Progressing").status == "False" and healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc patch clusterversion version --type=merge -p '{"spec":{"desiredUpdate":{"version":"5.0.1","image":"lab","force":true}}}'
- expect:
    condition: {type: OperatorDeploymentControllerDegraded, status: "True", reason: UpgradeOverridden}
    within: 90s
# The lab has no release image. The first build that comes with this release has no etcd-member.
- run:
    command:
    - bash
    - -ec
    - |
      oc() { if [[ $$2 == release ]]; then echo etcd; else command oc "$$@"; fi; }
      oc scale deployment etcd-operator -n openshift-etcd-operator --replicas=0
      oc set env deployment/etcd-operator -n openshift-etcd-operator OPERATOR_IMAGE=former-operator
      image=$$(oc adm release info --image-for=etcd) && oc set env deployment/etcd-operator -n openshift-etcd-operator IMAGE="$$image" OPERATOR_IMAGE_VERSION=5.0.1 OPERAND_IMAGE_VERSION=5.0.1
      oc scale deployment etcd-operator -n openshift-etcd-operator --replicas=1
- expect:
    condition: {type: RevisionControllerProgressing, status: "True", contains: "etcd-member is installed on master-0, master-1, master-2"}
    within: 90s
- wait: {until: 'operator("Progressing").status == "True"', within: 15s}
- hold: {that: 'operator("Progressing").status == "True"', for: 30s}
- run:
    command:
    - bash
    - -ec
    - |
      oc get clusterversion version -o jsonpath='{.status.history[0].state}' | grep Partial
      oc set env deployment/etcd-operator -n openshift-etcd-operator OPERATOR_IMAGE=operator:next
# The version follows the last host within seconds.
- run:
    command:
    - bash
    - -ec
    - |
      oc wait clusterversion version --for=jsonpath='{.status.history[0].state}'=Completed --timeout=5m
      oc get pods -n openshift-etcd -l app=etcd-host-binary --field-selector=status.phase=Succeeded \
        -o jsonpath='{range .items[*]}{.status.containerStatuses[0].state.terminated.finishedAt} {.spec.containers[0].image}{"\n"}{end}' | sort >log/builds.txt
      grep -c ' operator:next$$' log/builds.txt | grep -x 3
      completed=$$(oc get clusterversion version -o jsonpath='{.status.history[0].completionTime}' | tee -a log/builds.txt)
      delay=$$(($$(date -d "$$completed" +%s) - $$(date -d "$$(sed -n '3s/ .*//p' log/builds.txt)" +%s)))
      ((delay >= 0 && delay <= 20))
    within: 6m
# The guards are replaced last, one by one.
- wait: {until: 'count(guards, .ready and .image == "operator:next") == 3', within: 2m}
finally:
- operator("Progressing").status == "False" and operator("Degraded").status == "False"
