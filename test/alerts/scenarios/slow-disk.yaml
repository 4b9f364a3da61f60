name: slow-disk
about: Each sync of one member takes 1.2 s, and some of its clients give up (situation M2). It needs strace, and --fsync.
control-planes: 3
private-etcd: true
alerts: [etcdHighFsyncDurations, etcdHighCommitDurations, etcdGRPCReadRequestsSlow, etcdGRPCWriteRequestsSlow, etcdHighNumberOfFailedProposals]
deadline: 6m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- sleep: {for: 25s}
- run:
    command:
    - bash
    - -c
    - |
      pid=$$(grep -lzx ETCD_NAME=master-0 /proc/[0-9]*/environ | cut -d/ -f3)
      etcdctl move-leader "$$(etcdctl member list | grep master-1 | cut -d, -f1)"
      export ETCDCTL_ENDPOINTS=$$(etcdctl member list | grep master-0 | cut -d, -f5 | tr -d ' ')
      timeout 120 strace -fqq -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_exit=1200ms -p "$$pid" &
      while ((SECONDS < 120)); do etcdctl put a b; etcdctl put a c --command-timeout 0.5s; etcdctl get a; sleep 1; done
    within: 3m
