# T5
name: torn-log
about: After a power cut the log of a member ends in zeroes; the operator removes the member, and its host sets the data aside and joins again.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [torn, leader, spared]
load: {clients: 6, writes: 200}
max-write-gap: 10s
min-voters: 2
deadline: 18m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
# A leader that is elected afterwards does not know what the member has acknowledged, and simply sends it again.
- move-leader: {member: $leader}
- sleep: {for: 3s}
- terminate: {host: $torn}
# The disk had not written the last 64 KiB, although it said so.
- run:
    command:
    - bash
    - -ec
    - |
      log=$$(ls hosts/$torn/root/var/lib/etcd/member/wal/*.wal | tail -1)
      used=$$(cmp -l $$log /dev/zero | awk 'END {print $$1}')
      dd if=/dev/zero of=$$log bs=4096 seek=$$((used / 4096 - 15)) count=16 conv=notrunc
    within: 30s
- start: {host: $torn}
- expect:
    condition: {type: ClusterMemberControllerProgressing, contains: is lost or damaged}
    within: 2m
- assert: {name: the other two stay healthy, that: healthyVoters >= 2}
- hold: {that: len(members) == 3, for: 2m}
- wait: {until: len(members) == 2 or learners == 1, within: 5m}
# By now the kubelet may wait for five minutes between two starts.
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 7m}
# The host says where the old data are, and there they are.
- run:
    command:
    - bash
    - -ec
    - |
      cd hosts/$torn/root
      test -s ".$$(grep -rhom1 '/var/lib/etcd/member-removed-archive-[0-9_.-]*' var/log/pods | head -1)/snap/db"
finally:
- revision == 1
- operator("Degraded").status != "True"
