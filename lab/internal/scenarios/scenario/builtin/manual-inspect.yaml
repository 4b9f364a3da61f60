# The commands are those of the manual; a test compares them. It needs the real oc: see `make test-manual`.
name: manual-inspect
about: An administrator follows the manual to look at a cluster, and to gather what explain reads.
control-planes: 3
operator-pod: true
max-write-gap: 10s
load: {clients: 4, writes: 200}
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      set -o pipefail
      oc adm inspect --dest-dir=inspect ns/openshift-etcd ns/openshift-etcd-operator ns/openshift-kube-apiserver ns/kube-system
      oc adm inspect --dest-dir=inspect ns/openshift-apiserver ns/openshift-oauth-apiserver
      oc adm inspect --dest-dir=inspect clusteroperator/etcd
      oc adm inspect --dest-dir=inspect nodes,clusterversions.config.openshift.io,infrastructures.config.openshift.io,networks.config.openshift.io,etcds.operator.openshift.io,kubeapiservers.operator.openshift.io
      oc adm inspect --dest-dir=inspect -n openshift-etcd-operator leases.coordination.k8s.io
      oc adm inspect --dest-dir=inspect -n openshift-machine-api machines.machine.openshift.io,controlplanemachinesets.machine.openshift.io
      mkdir -p inspect/etcd_info
      for command in 'member list' 'endpoint health' 'endpoint status' 'alarm list'; do
        oc rsh -n openshift-etcd -c etcdctl etcd-master-0 etcdctl $$command -w json >"inspect/etcd_info/$${command/ /_}.json"
      done
      oc etcd explain --details --from-dir inspect | tee log/explain.txt
      grep ^HEALTHY log/explain.txt
      if grep STOCK log/explain.txt; then exit 1; fi
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      set -o pipefail
      oc get --raw /metrics | grep -E 'apiserver_(storage|resource)_objects' | sort -k2 -g | tail
      oc get configmaps -A --sort-by=.metadata.creationTimestamp | tail
      CERT=/etc/kubernetes/static-pod-resources/etcd-certs/secrets/etcd-all-certs/etcd-peer-master-0
      lab-ssh master-0 sudo curl -k --cert $$CERT.crt --key $$CERT.key https://localhost:9980/v1/status | grep '^{'
    within: 2m
finally:
- operator("Degraded").status != "True"
