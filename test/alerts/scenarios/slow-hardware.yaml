name: slow-hardware
about: Five leaders stall, one after the other. Then one member gets no processor for most of the time, so that its messages are late. It needs --fsync.
control-planes: 3
private-etcd: true
alerts: [etcdHighNumberOfLeaderChanges, etcdMemberCommunicationSlow, etcdHardwareSpeedDoesNotFit]
deadline: 15m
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
      pid() { grep -lzx "ETCD_NAME=$$1" /proc/[0-9]*/environ | cut -d/ -f3; }
      stall() { kill -STOP "$$1" && sleep "$$2" && kill -CONT "$$1" && sleep "$$3"; }
      for i in {1..5}; do
        leader=$$(printf %x "$$(etcdctl endpoint status -w fields | sed -n 's/"Leader" : //p' | head -1)")
        stall "$$(pid "$$(etcdctl member list | grep "^$$leader" | grep -o 'master-.')")" 3.5 3
      done
      etcdctl move-leader "$$(etcdctl member list | grep master-1 | cut -d, -f1)"
      starved=$$(pid master-0)
      while ((SECONDS < 540)); do
        for i in {1..5}; do stall "$$starved" 0.6 0.1; done
        etcdctl put a b >/dev/null &
      done
    within: 11m
