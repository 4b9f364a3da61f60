name: new-address-of-the-only-host
about: A single node reboots with another address; it gets certificates, a peer URL and endpoints for it by itself.
control-planes: 1
operator-pod: true
short-lease: true
load: {clients: 4, writes: 200}
deadline: 7m
steps:
- wait:
    until: healthyVoters == 1 and len(revisions) == 1 and all(revisions, .current == 1) and operator("Available").status == "True"
    within: 2m
- run: {command: [kubectl, get, -n, openshift-etcd, secret/etcd-all-certs, secret/etcd-signer-in-use], within: 1m}
- terminate: {host: master-0}
- new-address: {host: master-0}
# The API server must go down with its host: the kubelet would wait for one that hangs.
- sleep: {for: 3s}
- start: {host: master-0}
- run: {command: [kubectl, get, nodes], within: 2m}
- wait:
    until: healthyVoters == 1 and member("master-0").address in node("master-0").addresses and member("master-0").address in endpoints
    within: 3m
- expect:
    event: {reason: MemberUpdate}
# The Machine API asks the cloud for addresses only every 10 minutes, or when the Machine changes.
- run: {command: [kubectl, annotate, machines.machine.openshift.io, -n, openshift-machine-api, master-0, moved=yes]}
# The load is judged by its median, so etcd must serve for most of the run.
- sleep: {for: 90s}
finally:
- revision == 1
- operator("Degraded").status != "True"
