# The commands are those of the manual; a test compares them.
name: manual-journal
about: A namespace and an application that no backup has come back from the journal, an object goes back to an earlier second, and then the whole cluster does.
control-planes: 3
operator-pod: true
load: {clients: 4, writes: 200}
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd backups >log/backups.txt
      for node in 0 1 2; do grep -q "Z  *master-$$node$$" log/backups.txt; done
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      oc create namespace shop
      oc create configmap prices -n shop --from-literal=tea=3
      oc create secret generic till -n shop --from-literal=code=7
      oc create deployment web -n shop --image=etcd:good --replicas=0
      sleep 2
      date -u +%FT%TZ >good
      sleep 1
      oc set image -n shop deployment/web etcd=etcd:bad
- run:
    command:
    - bash
    - -ec
    - |
      set -o pipefail
      exec 2>>log/journal.txt
      time=$$(cat good)
      oc etcd history --namespace shop deployment/web --diff | tee -a log/journal.txt | grep -- '+ *- image: etcd:bad'
      oc etcd recover --namespace shop --at $$time deployment/web | oc replace -f -
      oc get -n shop deployment/web -o yaml | grep 'image: etcd:good'
      if grep 'may not be current' log/journal.txt; then exit 1; fi
    within: 2m
- run: {command: [oc, delete, namespace, shop, --ignore-not-found], within: 2m}
- run:
    command:
    - bash
    - -ec
    - |
      exec 2>>log/journal.txt
      oc etcd recover --namespace shop --before-deletion --secrets > shop.yaml
    within: 2m
- run:
    command:
    - bash
    - -ec
    - |
      oc create -f shop.yaml
      oc get -n shop configmap/prices secret/till deployment/web
      oc create configmap later
# An application is deleted by its manifest, and comes back without anyone naming it.
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/journal.txt 2>&1
      cat >app.yaml <<END
      kind: List
      apiVersion: v1
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: front}}
      - {apiVersion: v1, kind: Namespace, metadata: {name: back}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: pools.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {plural: pools, kind: Pool}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: pools}}
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: pools}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pools}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: front}}
      - {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: back}, stringData: {code: "7"}}
      END
      oc apply -f app.yaml
      oc wait --for=condition=Established crd/pools.example.com
      oc create configmap uploads -n back
      echo '{"apiVersion": "example.com/v1", "kind": "Pool", "metadata": {"name": "blue"}}' | oc create -n shop -f -
    within: 1m
- run: {command: [oc, delete, -f, app.yaml, --ignore-not-found], within: 2m}
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/journal.txt 2>&1
      oc etcd deleted --since '1h ago' | tee deleted.txt
      read -r _ _ _ _ range _ time _ < <(sed -n '/namespaces.front/,$$p' deleted.txt | grep -m1 'oc etcd recover')
      umask 077
      oc etcd recover --deletion $$range --since $$time --secrets > undo.yaml
    within: 2m
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/journal.txt 2>&1
      oc create -f undo.yaml || true
      oc create -f undo.yaml || true
      oc get -f app.yaml
      oc get -n back configmap/uploads
      oc get -n shop pool/blue
      rm undo.yaml
    within: 1m
- run: {command: [oc, wait, etcd, cluster, --for=condition=EtcdJournalCurrent, --timeout=2m], within: 3m}
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/journal.txt 2>&1
      time=$$(cat good)
      lab-ssh master-1 sudo /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member list-backups
      lab-ssh master-1 sudo /usr/local/bin/cluster-restore.sh --dry-run --at $$time >plan
      eval "lab-ssh master-1 $$(tail -1 plan | grep "cluster-restore.sh --revision")"
    within: 5m
- run:
    command:
    - bash
    - -ec
    - |
      oc get -n shop deployment/web -o yaml | grep 'image: etcd:good'
      oc get configmap later 2>&1 | grep NotFound
    within: 2m
- wait:
    until: healthyVoters == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)
    within: 10m
# The restored cluster has a journal of its own, and the abandoned history is still there.
- run:
    command:
    - bash
    - -ec
    - |
      oc etcd recover --namespace shop --at latest configmap/prices | grep tea
      oc etcd history --namespace default configmap/later >>log/journal.txt
    within: 2m
finally:
- operator("Degraded").status != "True"
