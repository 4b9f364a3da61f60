# The steps are those of a test of openshift/origin: "is able to block the rollout of a revision when the quorum is not safe".
name: origin-no-rollout-without-quorum
about: OpenShift's test moves an etcd manifest away and changes the log level; there is no revision and no installer pod until it is back.
control-planes: 3
operator-pod: true
max-write-gap: 10s
load: {clients: 4, writes: 200}
deadline: 20m
always:
- name: the other two stay healthy
  that: healthyVoters >= 2
  grace: 5s
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and count(revisions, .current == 1) == 3
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      lab-ssh master-0 sudo mkdir -p /var/lib/etcd-backup
      lab-ssh master-0 sudo cp /etc/kubernetes/manifests/etcd-pod.yaml /var/lib/etcd-backup
- lose-manifest: {host: master-0}
- run: {command: [kubectl, wait, -n, openshift-etcd, pod/etcd-master-0, --for=delete, --timeout=2m], within: 3m}
- sleep: {for: 60s}
- run: {command: [sh, -c, 'kubectl get pods -n openshift-etcd -l app=installer -o name >installers']}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {logLevel: Debug}}
- hold: {that: 'revision == 1 and all(revisions, .target == 0)', for: 70s}
- run: {command: [sh, -c, 'kubectl get pods -n openshift-etcd -l app=installer -o name >later && diff installers later']}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {logLevel: Normal}}
- run: {command: [lab-ssh, master-0, sudo, mv, /var/lib/etcd-backup/etcd-pod.yaml, /etc/kubernetes/manifests/]}
- wait:
    until: revision >= 1 and healthyVoters == 3 and all(revisions, .current == revision and .target == 0) and operator("Progressing").status == "False"
    within: 10m
finally:
- operator("Available").status == "True" and operator("Degraded").status == "False"
