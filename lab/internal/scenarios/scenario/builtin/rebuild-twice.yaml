name: rebuild-twice
about: Only the arbiter is left, and the cluster is rebuilt from its data. Then all is lost again, and rebuilt from an older backup. A worker follows both times.
control-planes: 3
arbiters: 1
workers: 1
operator-pod: true
short-lease: true
api-server-pods: true
load: {clients: 4, writes: 200}
min-voters: 1
unfinished: true
deadline: 20m
steps:
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 4m}
- run:
    command:
    - bash
    - -ec
    - |
      kubectl get secret node-kubeconfigs -n openshift-kube-apiserver ||
        kubectl create secret generic node-kubeconfigs -n openshift-kube-apiserver --from-file=lb-ext.kubeconfig=<(kubectl config view --raw --flatten)
      kubectl wait node worker-0 --for=condition=Ready
      grep -q arbiter-0 hosts/arbiter-0/root/etc/kubernetes/static-pod-resources/etcd-host/cluster.json
      lab-ssh master-0 sudo /usr/local/bin/cluster-backup.sh /var/lib/early
      cp -r hosts/master-0/root/var/lib/early .
      oc etcd verify early | grep 'It can be restored on new hosts'
      kubectl create configmap late
    within: 4m
- destroy: {host: master-0}
- destroy: {host: master-1}
- create: {host: master-3}
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/rebuild.txt 2>&1
      lab-ssh arbiter-0 sudo /usr/local/bin/disable-etcd.sh
      lab-ssh arbiter-0 sudo /usr/local/bin/cluster-restore.sh --dry-run --at latest --lost master-0,master-1 2>&1 | grep 'oc etcd rebuild'
      lab-ssh arbiter-0 sudo /usr/local/bin/cluster-backup.sh /var/lib/last
      cp -r hosts/arbiter-0/root/var/lib/last .
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/rebuild.txt 2>&1
      rm -rf rebuild
      oc etcd rebuild --address $$(lab-ssh master-3 hostname -I | grep -o '10\.199\.0\.[0-9]*') --keys-from early last rebuild
      cp -r rebuild/host hosts/master-3/root/
    within: 1m
# Neither the wrong host nor a dry run keeps a key.
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/rebuild.txt 2>&1
      cp -r rebuild/host hosts/worker-0/root/
      lab-ssh worker-0 sudo bash host/rebuild.sh --dry-run 2>&1 | grep 'this directory is for the host at'
      lab-ssh master-3 sudo bash host/rebuild.sh --dry-run --lost=$$(cat rebuild/lost)
      if grep -rlIs -e 'PRIVATE KEY' -e EncryptionConfiguration hosts/{worker-0,master-3}/root/etc/kubernetes/static-pod-resources | grep .; then exit 1; fi
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      lab-ssh master-3 sudo bash host/rebuild.sh --lost=$$(cat rebuild/lost) >>log/rebuild.txt 2>&1
    within: 4m
- run:
    command:
    - bash
    - -ec
    - |
      KUBECONFIG=/nonexistent oc etcd rebuild --finish master-3 rebuild >>log/rebuild.txt 2>&1
    within: 3m
- run: {command: [kubectl, get, configmap/late, node/arbiter-0], within: 1m}
- run:
    command:
    - bash
    - -ec
    - |
      kubectl get pod app-7651 || kubectl run app-7651 --image=etcd --image-pull-policy=IfNotPresent \
        --overrides='{"spec":{"nodeName":"worker-0","terminationGracePeriodSeconds":1}}' --command -- sleep 7651
      pgrep -fx 'sleep 7651'
    within: 3m
# Two voters make no revision. The pod of the dry run may still run, and must have its files.
- wait: {until: 'healthyVoters == 2 and member("arbiter-0").voter', within: 5m}
- run:
    command:
    - bash
    - -ec
    - |
      helpers=$$(pgrep -f '[e]tcd-member metrics')
      for pid in $$helpers; do ls /proc/$$pid/root/etc/kubernetes/static-pod-{resources,certs}/configmaps; done
- destroy: {host: master-3}
- destroy: {host: arbiter-0}
- create: {host: master-4}
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/rebuild.txt 2>&1
      rm -rf rebuild
      oc etcd rebuild --address $$(lab-ssh master-4 hostname -I | grep -o '10\.199\.0\.[0-9]*') early rebuild
      cp -r rebuild/host hosts/master-4/root/
    within: 1m
- run:
    command:
    - bash
    - -ec
    - |
      lab-ssh master-4 sudo bash host/rebuild.sh --lost=$$(cat rebuild/lost) >>log/rebuild.txt 2>&1
    within: 4m
- run:
    command:
    - bash
    - -ec
    - |
      KUBECONFIG=/nonexistent oc etcd rebuild --finish master-4 rebuild >>log/rebuild.txt 2>&1
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      kubectl get pod app-7652 || kubectl run app-7652 --image=etcd --image-pull-policy=IfNotPresent \
        --overrides='{"spec":{"nodeName":"worker-0","terminationGracePeriodSeconds":1}}' --command -- sleep 7652
      pgrep -fx 'sleep 7652'
      test $$(pgrep -cfx 'sleep 7651') = 0
    within: 3m
# The verdict needs a running operator, and two members to compare.
- create: {machine: master-5, like: master-0}
- wait: {until: 'healthyVoters == 2 and member("master-5").voter', within: 6m}
