# The commands are those of docs/offsite.md. `make s3-server` installs the S3 server and age.
name: restore-from-the-bucket
about: One Secret switches on off-site copies; etcd's data and all backups are wiped on all three hosts, and the cluster comes back from the bucket.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 200}
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# The server listens on the lab's own bridge. The hosts' credentials can neither list nor administer the bucket.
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
        {"name": "hosts", "credentials": [{"accessKey": "KEYOFTHELAB", "secretKey": "secret-of-the-lab"}], "actions": ["Read", "Write"]}]}' >s3.json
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
      ENDPOINT=http://10.199.0.1:8333 AWS_REGION=us-east-1 AWS_ACCESS_KEY_ID=KEYOFTHELAB AWS_SECRET_ACCESS_KEY=secret-of-the-lab
      kubectl create configmap restored --from-literal=state=before
      pgrep -x etcd >members-before

      umask 077
      age-keygen -o key.txt
      mkdir offsite
      age-keygen -y key.txt > offsite/recipients
      openssl rand -hex 32 > offsite/signing-key
      echo "$$ENDPOINT" > offsite/endpoint
      echo "$$AWS_REGION" > offsite/region
      echo etcd-backups > offsite/bucket
      echo "$$AWS_ACCESS_KEY_ID" > offsite/access-key-id
      echo "$$AWS_SECRET_ACCESS_KEY" > offsite/secret-access-key
      oc create secret generic etcd-offsite -n openshift-etcd --from-file=offsite
      oc wait etcd cluster --for=condition=EtcdOffsiteBackupsCurrent --timeout=15m
    within: 6m
# No member has restarted, no container that listens on the network has the credentials, and nothing quotes them.
- wait: {until: revision == 1, within: 5s}
- run:
    command:
    - bash
    - -ec
    - |
      . ./tools
      pgrep -x etcd | diff members-before -
      ls hosts/master-{0,1,2}/root/etc/kubernetes/static-pod-resources/etcd-offsite/signing-key
      for container in etcd etcd-readyz etcd-metrics etcdctl; do
        kubectl exec -n openshift-etcd etcd-master-0 -c $$container -- sh -c '! grep -rls secret-of-the-lab /etc/kubernetes'
      done
      { kubectl get etcd,pods,events,configmaps -A -o yaml; cat log/operator.log; kubectl logs -n openshift-etcd -l app=etcd -c etcd-backup --tail=-1; } >public
      if grep -e secret-of-the-lab -e KEYOFTHELAB -f offsite/signing-key public; then exit 1; fi
      oc etcd backup
      oc etcd backups | tee log/backups.txt
      grep -q ' off-site .* s3://etcd-backups/' log/backups.txt
      grep -q ' requested ' log/backups.txt
      for node in 0 1 2; do grep -q "master-$$node  *hourly" log/backups.txt; done
      oc etcd verify --identity key.txt --settings offsite "$$(grep -m1 -o 's3://.*' log/backups.txt)"
      kubectl patch configmap restored -p '{"data":{"state":"after"}}'
    within: 2m
- run: {command: [sh, -c, 'rm -rf hosts/*/root/var/lib/etcd/* hosts/*/root/var/lib/etcd-auto-backup/* hosts/*/root/var/lib/etcd-backup-status/*']}
- kill-etcd: {host: master-0}
- kill-etcd: {host: master-1}
- kill-etcd: {host: master-2}
- wait: {until: healthyVoters == 0, within: 1m}
- run:
    command:
    - bash
    - -ec
    - |
      . ./tools
      rm -rf hosts/*/root/var/lib/etcd-auto-backup/*
      exec > >(tee -a log/restore.txt) 2>&1
      lab-ssh master-1 sudo /usr/local/bin/disable-etcd.sh
      lab-ssh master-2 sudo /usr/local/bin/disable-etcd.sh
      lab-ssh master-0 sudo /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member list-backups
      if age-keygen | lab-ssh master-0 sudo /usr/local/bin/cluster-restore.sh --identity - s3://etcd-backups; then exit 1; fi
      lab-ssh master-0 sudo /usr/local/bin/cluster-restore.sh --identity - --dry-run s3://etcd-backups <key.txt
      lab-ssh master-0 sudo /usr/local/bin/cluster-restore.sh --identity - s3://etcd-backups <key.txt
    within: 5m
- run:
    command:
    - bash
    - -ec
    - |
      test "$$(kubectl get configmap restored -o jsonpath='{.data.state}')" = before
      test ! -e hosts/master-0/root/var/lib/etcd-auto-backup/.download
      if grep -rlsF "$$(grep ^AGE-SECRET-KEY key.txt)" hosts/master-0/root/{etc/kubernetes,var/lib/etcd*,var/log,tmp}; then exit 1; fi
      kubectl get secret -n openshift-etcd etcd-offsite
    within: 2m
- wait: {until: healthyVoters == 3, within: 10m}
- run: {command: [kubectl, delete, secret, etcd-offsite, -n, openshift-etcd], within: 1m}
- wait:
    until: revision > 100 and all(revisions, .current == revision and .target == 0) and healthyVoters == 3
    within: 10m
- run:
    command: [bash, -c, '! ls -d hosts/*/root/etc/kubernetes/static-pod-resources/etcd-offsite']
    within: 2m
finally:
- operator("Degraded").status != "True"
