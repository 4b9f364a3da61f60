name: defragmented-by-hand
about: A person defragments a member, which takes long; the operator restarts and a rollout is due, and no etcd is restarted until the member is done.
control-planes: 3
operator-pod: true
short-lease: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 12m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# etcd defragments for as long as somebody copies its database. This copy goes into a pipe that nobody reads.
- run:
    command:
    - bash
    - -c
    - |
      for i in {1..40}; do head -c 750000 /dev/urandom | base64 -w0 | etcdctl put "filling/$$i" >/dev/null || exit; done
      export ETCDCTL_ENDPOINTS=$$(etcdctl endpoint status -w fields | awk '/"MemberID"/ {id = $$3} /"Leader"/ {leads = id "" == $$3} /"Endpoint"/ && !leads {print $$3; exit}' | tr -d '"')
      mkfifo copy.part
      etcdctl snapshot save copy 3<>copy.part >/dev/null 2>&1 &
      echo $$! >copy.pid
      head -c 1 copy.part >/dev/null
      ! etcdctl defrag --command-timeout 5s
    within: 2m
- operator: {do: kill}
- edit:
    object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}
    merge: {spec: {forceRedeploymentReason: now}}
- expect:
    condition: {type: DefragControllerProgressing, status: "True", reason: Defragmenting}
    within: 2m
- hold: {that: 'all(revisions, .target == 0) and budget.disruptionsAllowed == 0', for: 20s}
- run: {command: [sh, -c, 'kill -9 $$(cat copy.pid)']}
- wait: {until: 'all(revisions, .current == 2) and healthyVoters == 3', within: 5m}
