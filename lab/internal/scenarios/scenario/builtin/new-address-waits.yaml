name: new-address-waits
about: The Node of a serving voter gets a new address. Its restart waits for a drained node, which is switched off meanwhile, and then for a hold.
control-planes: 3
operator-pod: true
operator-on: $spared
victims: [moved, drained, spared]
load: {clients: 4, writes: 200}
max-write-gap: 10s
deadline: 10m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run: {command: [kubectl, get, -n, openshift-etcd, secret/etcd-all-certs, secret/etcd-signer-in-use], within: 1m}
- run:
    command:
    - sh
    - -c
    - |
      echo 'for pid in $$(pgrep -x etcd); do grep -lzx ETCD_NAME=$moved /proc/$$pid/environ; done; true' >etcd-of-moved
      sh etcd-of-moved >before && test -s before
- drain: {node: $drained, within: 1m}
- add-address: {host: $moved}
- wait: {until: 'member("$moved").address not in node("$moved").addresses', within: 1m}
- sleep: {for: 30s}
- terminate: {host: $drained}
- sleep: {for: 15s}
- start: {host: $drained}
- run: {command: [oc-etcd, hold, --for, 1h]}
- uncordon: {node: $drained}
- wait: {until: 'healthyVoters == 3 and count(guards, .ready) == 3', within: 2m}
- sleep: {for: 30s}
- run: {command: [sh, -c, 'echo the voter was not restarted; sh etcd-of-moved | cmp before'], within: 2s}
- run: {command: [oc-etcd, resume]}
- wait:
    until: healthyVoters == 3 and member("$moved").address in node("$moved").addresses and member("$moved").address in endpoints
    within: 3m
# The Machine API asks the cloud for addresses only every 10 minutes, or when the Machine changes.
- run: {command: [kubectl, annotate, machines.machine.openshift.io, -n, openshift-machine-api, $moved, moved=yes]}
- wait: {until: budget.disruptionsAllowed == 1, within: 2m}
finally:
- revision == 1 and operator("Degraded").status != "True"
