name: slow-leader
about: Syncs take 100 ms longer. The leader stays while all disks are slow, leaves once only its own is, and does not move back. It needs strace.
control-planes: 3
operator-pod: true
fsync: true
victims: [slow, second, third]
# A client waits for each answer, and a write takes up to 0.5 s on slow disks.
load: {clients: 120, writes: 200}
max-write-gap: 5s
deadline: 12m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- move-leader: {member: $slow}
- wait: {until: 'member("$slow").leader and count(members, .leader) == 1', within: 10s}

# All disks are slow.
- assert: {name: the leader stays while all disks are slow, that: 'not member("$second").leader and not member("$third").leader'}
- slow-disk: {host: $second}
- slow-disk: {host: $third}
- slow-disk: {host: $slow}
- sleep: {for: 2m}
# At rest there is one pass a minute. A changed zone asks for one at once, and decides nothing here.
# The arguments are a pattern, and how many lines of the condition must match it.
- run:
    command:
    - bash
    - -c
    - &shows |
      kubectl label machine -n openshift-machine-api $slow --overwrite machine.openshift.io/zone="zone-$$RANDOM"
      sleep 4
      message=$$(kubectl get etcd cluster -o jsonpath='{.status.conditions[?(@.type=="EtcdDiskSlow")].message}') &&
        echo "$$message" && test "$$(grep -cE "$$0" <<<"$$message")" = "$$1"
    - is slow
    - "3"
    within: 1m
- expect:
    condition: {type: EtcdDiskSlow, status: "True", reason: NoFasterDisk}
- release: {name: the leader stays while all disks are slow}

# Only the leader's disk is slow.
- heal-disk: {host: $second}
- heal-disk: {host: $third}
- hold: {that: 'not member("$second").leader and not member("$third").leader', for: 100s}
- run:
    command: [bash, -c, *shows, stays the leader|leadership moves, "0"]
    within: 3m
- expect:
    event: {reason: LeaderMoved, contains: from $slow}
- expect:
    condition: {type: EtcdDiskSlow, status: "True", reason: DiskSlow, contains: on $slow is slow}
- assert: {name: leadership does not move back, that: not member("$slow").leader}
- sleep: {for: 10s}

# The disk that was left is now the only fast one, and the operator has lost its memory.
- heal-disk: {host: $slow}
- slow-disk: {host: $second}
- slow-disk: {host: $third}
- operator: {do: restart}
- sleep: {for: 2m}
- run:
    command: [bash, -c, *shows, $slow is faster, "1"]
    within: 2m
- expect:
    condition: {type: EtcdDiskSlow, status: "True", reason: LeaderDoesNotMoveBack}
- run:
    command:
    - bash
    - -c
    - kubectl get events -n openshift-etcd-operator --field-selector reason=LeaderMoved -o jsonpath='{.items[*].count}' | grep -x 1
    within: 10s
- heal-disk: {host: $second}
- heal-disk: {host: $third}
