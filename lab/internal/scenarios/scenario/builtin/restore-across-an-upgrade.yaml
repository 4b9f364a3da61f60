name: restore-across-an-upgrade
about: The operator and etcd are upgraded between a backup and its restore, which brings the earlier operator back; the cluster grows to three voters by itself.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 200}
min-voters: 1
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- wait: {until: 'len(revisions) == 3 and all(revisions, .current == 1) and operator("Available").status == "True"', within: 2m}
- run:
    command: [bash, -c, 'nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=master-0 ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member backup /var/lib/for-later']
    within: 1m
- operator: {do: stop}
- run: {command: [sh, -c, 'kubectl set image -n openshift-etcd-operator deployment/etcd-operator etcd-operator=operator:next']}
- run: {command: [sh, -c, 'kubectl set env -n openshift-etcd-operator deployment/etcd-operator IMAGE=next-etcd OPERATOR_IMAGE=operator:next OPERATOR_IMAGE_VERSION=next OPERAND_IMAGE_VERSION=next']}
- operator: {do: start}
- wait: {until: 'healthyVoters == 3 and all(revisions, .current == 2 and .target == 0)', within: 5m}
- run: {command: [kubectl, wait, clusteroperator/etcd, '--for=jsonpath={.status.versions[?(@.name=="operator")].version}=next'], within: 2m}
# The restored Deployment has the earlier images. The operator exits when it notices the restore, and starts with those.
- run:
    command: [bash, -c, 'nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=master-0 ")" /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member restore /var/lib/for-later']
    within: 5m
- wait: {until: 'healthyVoters == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)', within: 10m}
- run: {command: [sh, -c, 'test "$$(grep -L next-etcd hosts/*/root/etc/kubernetes/manifests/etcd-pod.yaml | wc -l)" = 3']}
