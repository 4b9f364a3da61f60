# The commands are those of docs/rebuild.md. `make s3-server` installs the S3 server and age.
name: rebuild-from-the-bucket
about: All three hosts are destroyed with their disks; the bucket and its keys bring the cluster back on new hosts, and a worker's pod never notices.
control-planes: 3
workers: 1
operator-pod: true
api-server-pods: true
load: {clients: 4, writes: 200}
min-voters: 2
gone: [master-0, master-1, master-2]
deadline: 30m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked or .name == "worker-0") and budget.disruptionsAllowed == 1
    within: 4m
- run:
    command:
    - bash
    - -ec
    - |
      kubectl create namespace shop
      kubectl create secret generic kept --from-literal=state=before
      kubectl create secret generic node-kubeconfigs -n openshift-kube-apiserver --from-file=lb-ext.kubeconfig=<(kubectl config view --raw --flatten)
      for role in master worker; do
        kubectl create -f - <<END
      {apiVersion: machine.openshift.io/v1beta1, kind: MachineHealthCheck, metadata: {name: $$role, namespace: openshift-machine-api},
        spec: {selector: {matchLabels: {machine.openshift.io/cluster-api-machine-role: $$role}}, unhealthyConditions: [{type: Ready, status: Unknown, timeout: 1h}]}}
      END
      done
      kubectl run app --image=etcd --image-pull-policy=IfNotPresent --overrides='{"spec":{"nodeName":"worker-0"}}' --command -- sleep 7654
- run: {command: [sh, -c, 'kubectl wait pod app --for=condition=Ready && pgrep -fx "sleep 7654" >app-before'], within: 2m}
# The server listens on the lab's own bridge.
- run:
    command:
    - bash
    - -ec
    - |
      tools=$$(dirname "$$(readlink "$$(command -v kubectl)")")/../s3/bin
      test -x "$$tools/weed" || { echo "run make s3-server first"; exit 1; }
      cat >tools <<END
      PATH=$$tools:$$tools/../..:\$$PATH
      END
      mkdir -p s3
      echo '{"identities": [
        {"name": "admin", "credentials": [{"accessKey": "admin", "secretKey": "admin"}], "actions": ["Admin"]},
        {"name": "hosts", "credentials": [{"accessKey": "KEYOFTHELAB", "secretKey": "secret-of-the-lab"}], "actions": ["Read", "Write", "List"]}]}' >s3.json
      setsid "$$tools/weed" -logdir=s3 server -dir=s3 -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -volume.minFreeSpace=0 \
        -volume.max=100 -master.volumeSizeLimitMB=64 -s3 -s3.ip.bind=10.199.0.1 -s3.port.iceberg=0 -s3.config=s3.json >log/s3.log 2>&1 &
- run:
    command: [curl, -sSf, --noproxy, "*", --aws-sigv4, "aws:amz:us-east-1:s3", -u, "admin:admin", -H, "x-amz-content-sha256: UNSIGNED-PAYLOAD",
      -H, "x-amz-bucket-object-lock-enabled: true", -X, PUT, "http://10.199.0.1:8333/etcd-backups"]
    within: 1m
- run:
    command:
    - bash
    - -ec
    - |
      . ./tools
      umask 077
      mkdir -p laptop/offsite
      cd laptop
      age-keygen -o key.txt
      age-keygen -y key.txt > offsite/recipients
      openssl rand -hex 32 > offsite/signing-key
      echo http://10.199.0.1:8333 > offsite/endpoint
      echo etcd-backups > offsite/bucket
      echo KEYOFTHELAB > offsite/access-key-id
      echo secret-of-the-lab > offsite/secret-access-key
      oc create secret generic etcd-offsite -n openshift-etcd --from-file=offsite
      oc wait etcd cluster --for=condition=EtcdOffsiteBackupsCurrent --timeout=15m
    within: 8m
# The last command does nothing to a cluster that was not restored.
- run:
    command:
    - bash
    - -ec
    - |
      oc-etcd rebuild --address 192.0.2.1 --identity laptop/key.txt --settings laptop/offsite s3://etcd-backups drill
      if oc-etcd rebuild --finish master-3 drill 2>log/drill.txt; then exit 1; fi
      grep -q 'was not restored' log/drill.txt
      rm -r drill
    within: 1m
# Only the journal has this Secret.
- run: {command: [kubectl, create, secret, generic, late, -n, shop, --from-literal=state=after]}
- run:
    command:
    - bash
    - -ec
    - |
      cd laptop
      oc etcd recover --identity key.txt --settings offsite --from s3://etcd-backups --namespace shop --at latest secret/late
    within: 2m
- destroy: {host: master-0}
- destroy: {host: master-1}
- destroy: {host: master-2}
- create: {host: master-3}
- run:
    command:
    - bash
    - -ec
    - |
      . ./tools
      exec >>log/rebuild.txt 2>&1
      test ! -e hosts/master-3/root/etc/kubernetes/static-pod-resources
      IP=$$(lab-ssh master-3 hostname -I | grep -o '10\.199\.0\.[0-9]*')
      export KUBECONFIG=/nonexistent
      cd laptop
      oc etcd backups --settings offsite s3://etcd-backups
      oc etcd verify --identity key.txt --settings offsite s3://etcd-backups
      for twice in 1 2; do
        oc etcd rebuild --address $$IP --at latest --identity key.txt --settings offsite s3://etcd-backups rebuild >printed
      done
      cat printed
      if grep 'an operator that notices' printed; then exit 1; fi
      cp -r rebuild/host ../hosts/master-3/root/
    within: 2m
# Without --lost it refuses, and starts no API server.
- run:
    command:
    - bash
    - -ec
    - |
      if lab-ssh master-3 sudo bash host/rebuild.sh >log/refused.txt 2>&1; then exit 1; fi
      grep -q 'add --lost master-1' log/refused.txt
      test ! -e hosts/master-3/root/etc/kubernetes/manifests/kube-apiserver-pod.yaml
    within: 4m
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/rebuild.txt 2>&1
      for twice in 1 2; do
        lab-ssh master-3 $$(grep 'sudo bash host/rebuild.sh' laptop/printed)
      done
      test "$$(ls hosts/master-3/root/var/lib/etcd | grep -c before-restore)" = 1
    within: 4m
- run: {command: [kubectl, get, machines, -A, --request-timeout=5s], within: 3m}
# The lab's kubelets ask for no certificates, so these requests stand in for theirs. The only API server restarts at some
# time from here on, for its next revision, so each step must bear being repeated.
- run:
    command:
    - bash
    - -ec
    - |
      request() {
        pem=$$(openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null -subj "/O=system:nodes/CN=system:node:$$2" | base64 -w0)
        kubectl get csr $$1 || echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: $$1},
          spec: {request: $$pem, signerName: kubernetes.io/$$3, usages: [digital signature]}}" | kubectl create -f - --as="$$4" --as-group=system:masters
      }
      bootstrapper=system:serviceaccount:openshift-machine-config-operator:node-bootstrapper
      request client master-3 kube-apiserver-client-kubelet $$bootstrapper
      request serving master-3 kubelet-serving system:node:master-3
      request other-name master-9 kube-apiserver-client-kubelet $$bootstrapper
      request other-user master-3 kubelet-serving system:node:worker-0
      request other-signer master-3 kube-apiserver-client $$bootstrapper
    within: 2m
# A lost kubelet seems to be back.
- run: {command: [kubectl, annotate, --overwrite, lease, master-1, -n, kube-node-lease, renewed=yes], within: 2m}
- run:
    command: [sh, -c, 'oc-etcd rebuild --finish master-3 laptop/rebuild 2>&1 | grep "oc delete lease -n kube-node-lease master-1"']
    within: 2m
- run: {command: [kubectl, delete, lease, -n, kube-node-lease, master-1, --ignore-not-found], within: 2m}
- run:
    command:
    - bash
    - -ec
    - |
      exec >>log/rebuild.txt 2>&1
      cd laptop
      for twice in 1 2; do
        KUBECONFIG=/nonexistent oc etcd rebuild --finish master-3 rebuild
      done
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      test "$$(kubectl get nodes -o name | xargs)" = "node/master-3 node/worker-0"
      test "$$(kubectl get csr | awk '/Approved/ {print $$1}' | xargs)" = "client serving"
      test "$$(kubectl get mhc -A -o yaml | grep -c x-k8s.io/paused)" = 1
      kubectl get mhc master -n openshift-machine-api -o yaml | grep -q x-k8s.io/paused
    within: 2m
- run:
    command: [sh, -c, 'kubectl get secret kept -o jsonpath="{.data.state}" | base64 -d | grep -qx before && kubectl get secret late -n shop']
    within: 1m
- delete: {machine: master-0}
- delete: {machine: master-1}
- delete: {machine: master-2}
- create: {machine: master-4, like: master-1}
- create: {machine: master-5, like: master-2}
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)
    within: 12m
# The first host has no Machine, so it is replaced last.
- create: {machine: master-6, like: master-0}
- wait: {until: 'node("master-6").ready', within: 2m}
- destroy: {host: master-3}
- run: {command: [kubectl, delete, node, master-3], within: 1m}
- wait: {until: 'healthyVoters == 3 and member("master-6").voter and count(guards, .ready) == 3', within: 6m}
- run:
    command:
    - bash
    - -ec
    - |
      kubectl get secrets,configmaps -A -o name >/dev/null
      pgrep -fx "sleep 7654" | diff app-before -
      test "$$(kubectl get pod app -o jsonpath='{.status.phase} {.status.containerStatuses[0].restartCount}')" = "Running 0"
      test "$$(kubectl get etcd cluster -o jsonpath='{.status.conditions[?(@.type=="EtcdFormerClusterDegraded")].status}')" = False
    within: 1m
finally:
- operator("Degraded").status != "True"
