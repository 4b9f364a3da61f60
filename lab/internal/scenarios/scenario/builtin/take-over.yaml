name: take-over
about: The operator starts on a cluster of the one that OpenShift ships today; certificates, members and data stay, and each member is restarted once for the new pod. Then the former operator comes back, and is taken over again.
control-planes: 3
operator-pod: true
former-operator: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 25m
always:
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- run:
    command:
    - sh
    - -c
    - |
      kubectl get secrets,configmaps -A -o go-template='{{range .items}}{{.kind}} {{.metadata.namespace}}/{{.metadata.name}} {{with .data}}{{with index . "tls.crt"}}{{.}}{{end}}{{end}}{{"\n"}}{{end}}' | sort > before && test -s before
    within: 10s
- run:
    command: [sh, -c, 'cluster-etcd-operator preflight --kubeconfig=$$KUBECONFIG | grep "etcd restarts once on each of master-0, master-1, master-2"']
    within: 1m
- operator: {do: start}
# What must-gather asks the operator.
- run:
    command:
    - sh
    - -c
    - |
      kubectl exec -n openshift-etcd-operator deployment/etcd-operator -- bash -ec \
        "exec 3<>/dev/tcp/127.0.0.1/6060; printf 'GET /debug/pprof/ HTTP/1.0\r\n\r\n' >&3; grep -q goroutine <&3"
    within: 30s
- wait: {until: revision == 8, within: 2m}
- wait:
    until: len(revisions) == 3 and all(revisions, .current == 8 and .target == 0) and healthyVoters == 3
    within: 6m
# No certificate is another one, and no object is gone.
- run:
    command:
    - sh
    - -c
    - |
      kubectl get secrets,configmaps -A -o go-template='{{range .items}}{{.kind}} {{.metadata.namespace}}/{{.metadata.name}} {{with .data}}{{with index . "tls.crt"}}{{.}}{{end}}{{end}}{{"\n"}}{{end}}' > after && sort after | comm -23 before - > gone && ! grep . gone
    within: 10s
# What the other operator said last is no longer said, and no host has the keys of another one's member.
- run:
    command: [kubectl, wait, etcd/cluster, --for=condition=FSyncControllerDegraded=False]
    within: 2m
- run:
    command: [sh, -c, 'test "$$(find hosts/*/root/etc/kubernetes/static-pod-resources -name "etcd-peer-*.key" | wc -l)" = 3']
    within: 10s
# It leaves a folder for backups that only privileged containers can enter.
- run:
    command: [sh, -c, 'test "$$(stat -c %a hosts/*/root/var/lib/etcd-auto-backup | sort -u)" = 700']
    within: 10s
# The way back.
- wait:
    until: revision == 8 and operator("Progressing").status == "False" and operator("Degraded").status == "False"
    within: 2m
# The other operator would never clear this condition. manual-routine clears it with the command of the manual.
- wait: {until: 'condition("GuardControllerProgressing").status == "False"', within: 1m}
- operator: {do: stop}
- delete: {object: {apiVersion: v1, kind: ConfigMap, namespace: openshift-etcd, name: etcd-pod}}
- run: {command: [sh, -c, 'former-operator come-back etcd >> log/former-operator.log 2>&1'], within: 12m}
# It made one revision, and none of our pod before it.
- expect: {that: revision == 9}
# Once more, now from what library-go's controllers have really left: guards, budget, installer pods, owners of fields.
- operator: {do: start}
- wait:
    until: all(revisions, .current == 10 and .target == 0) and healthyVoters == 3
    within: 6m
- run:
    command: [sh, -c, 'kubectl get pods -n openshift-etcd -l app=guard -o yaml > guards && grep -q "image: operator" guards && ! grep former-operator guards']
    within: 3m
finally:
- revision == 10 and budget.disruptionsAllowed == 1
- operator("Progressing").status == "False" and operator("Degraded").status == "False"
