name: new-address-without-machines
about: One of three hosts of a dual-stack cluster without Machines reboots with other addresses; its member gets a new IPv6 peer URL.
control-planes: 3
operator-pod: true
operator-on: $spared
user-provisioned: true
ip-families: [ipv6, ipv4]
victims: [moved, spared]
load: {clients: 4, writes: 200}
max-write-gap: 10s
deadline: 7m
min-voters: 3
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1
    within: 2m
- run: {command: [kubectl, get, -n, openshift-etcd, secret/etcd-all-certs, secret/etcd-signer-in-use], within: 1m}
- new-address: {host: $moved}
- expect:
    condition: {type: ClusterMemberControllerDegraded, contains: the address of node $moved has changed}
    within: 90s
- wait: {until: budget.disruptionsAllowed == 0, within: 20s}
- assert:
    name: no drain is allowed while the peers have the old address
    that: budget.disruptionsAllowed == 0 or member("$moved").address in node("$moved").addresses
- wait:
    until: member("$moved").address in node("$moved").addresses and member("$moved").address in endpoints
    within: 90s
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 2m}
- expect:
    event: {reason: MemberUpdate}
finally:
- revision == 1
- operator("Degraded").status != "True"
