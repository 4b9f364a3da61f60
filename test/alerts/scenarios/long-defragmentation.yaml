name: long-defragmentation
about: Each member answers nobody for 40 s while it is defragmented, as one with 8 GB on a slow disk does for a quarter of an hour. It needs strace.
control-planes: 3
private-etcd: true
load: {clients: 6, writes: 30}
max-write-gap: 10s
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- run:
    command:
    - bash
    - -c
    - |
      head -c 750000 /dev/urandom | base64 -w0 >value
      for i in {1001..1120}; do etcdctl put "filling/$$i" <value >/dev/null || exit 1; done
    within: 3m
- sleep: {for: 25s}
# A defragmentation ends with renaming the new database, and nothing else is renamed to that name.
- run:
    command:
    - bash
    - -c
    - |
      for pid in $$(grep -lzx 'ETCD_NAME=master-.' /proc/[0-9]*/environ | cut -d/ -f3); do
        timeout 240 strace -fqq -o /dev/null -P /var/lib/etcd/member/snap/db -e trace=renameat -e inject=renameat:delay_enter=40s -p "$$pid" >/dev/null 2>&1 &
      done
      etcdctl del filling/ --prefix
      revision=$$(etcdctl get none -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)
      sleep 5
      etcdctl compact "$$revision"
    within: 1m
- run:
    command: [bash, -c, 'sleep 2; etcdctl endpoint status --cluster -w fields | awk ''/"DBSize" / && $$3 < 5e7 {n++} END {exit n != 3}''']
    within: 5m
# Until alerts no longer wait for the work.
- sleep: {for: 100s}
