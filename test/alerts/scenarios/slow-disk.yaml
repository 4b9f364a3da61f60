name: slow-disk
about: Each sync of one member takes 0.6 s (situation M2). It needs strace, and --fsync.
control-planes: 3
private-etcd: true
alerts: [etcdHighFsyncDurations, etcdHighCommitDurations]
deadline: 5m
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
      timeout 80 strace -fqq -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_exit=600ms -p "$$pid" &
      while ((SECONDS < 80)); do etcdctl put a b; sleep 2; done
    within: 2m
