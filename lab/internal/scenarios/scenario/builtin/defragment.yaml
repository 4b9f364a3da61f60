name: defragment
about: Half of etcd's database is free space; each member is defragmented, the leader last, while clients write and others keep their leases.
control-planes: 3
operator-pod: true
load: {clients: 6, writes: 240}
max-write-gap: 5s
deadline: 30m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# A lease that is lost takes its key with it. etcd renews none on the member that is defragmented, so each must outlast that:
# 15 s, and a minute for 2 GB.
- run:
    command:
    - bash
    - -c
    - |
      for i in {1..50}; do
        lease=$$(etcdctl lease grant $$((12 + $${DATABASE_MB:-130} / 42)) | cut -d' ' -f2)
        etcdctl put "holder/$$i" x --lease="$$lease"
        etcdctl lease keep-alive "$$lease" >/dev/null 2>&1 &
      done
      test "$$(etcdctl get holder/ --prefix --keys-only | grep -c .)" = 50
    within: 2m
# 130 MB, or DATABASE_MB of the environment.
- run:
    command:
    - bash
    - -c
    - |
      value=$$(mktemp) && head -c 750000 /dev/urandom | base64 -w0 >"$$value" || exit 1
      size=$${DATABASE_MB:-130}
      for i in $$(seq "$$size"); do etcdctl put "filling/$$((1000 + i))" <"$$value" >/dev/null || exit 1; done
      rm "$$value"
    within: 15m
# Filling stalls all members of a small machine. Nothing is worth defragmenting before the deletion.
- wait: {until: 'healthyVoters == 3 and operator("Progressing").status == "False"', within: 1m}
# A good half is deleted. Nobody reads what was before.
- run:
    command:
    - bash
    - -c
    - |
      etcdctl del --range filling/1001 "filling/$$((1001 + $${DATABASE_MB:-130} * 58 / 100))" --command-timeout 1m || exit 1
      revision=$$(etcdctl get none -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)
      sleep 5
      etcdctl compact "$$revision" --physical --command-timeout 3m
    within: 5m
# A large compaction stalls all members as well, and a probe that it stalled is reported a moment later.
- sleep: {for: 3s}
- assert: {name: one member is away at a time, that: healthyVoters >= 2}
- assert: {name: the operator does not say that it is Progressing, that: 'operator("Progressing").status != "True"'}
- run:
    command:
    - bash
    - -c
    - etcdctl endpoint status --cluster -w fields | awk -v size="$${DATABASE_MB:-130}" '/"DBSize" / && $$3 < size * 73e4 {n++} END {exit n != 3}'
    within: 5m
- run:
    command: [bash, -c, 'test "$$(etcdctl get holder/ --prefix --keys-only | grep -c .)" = 50']
    within: 5s
- expect:
    event: {reason: DefragControllerDefragmentSuccess}
- wait:
    until: budget.disruptionsAllowed == 1
    within: 1m
