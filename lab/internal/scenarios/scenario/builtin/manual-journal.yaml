# The commands are those of the manual; a test compares them.
name: manual-journal
about: A namespace that no backup has comes back from the journal, an object goes back to an earlier second, and then the whole cluster does.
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
      lab-ssh master-1 $$(tail -1 plan | grep "cluster-restore.sh --revision")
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
