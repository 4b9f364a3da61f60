situation: "a revision fails on a node whose etcd crashes: both are told, and decide nothing"
expect:
  membership: {action: Wait, reason: MachineNotDeleting, member: node-b, unblock: "check its node and its etcd pod with `oc get pods -n openshift-etcd -o wide`"}
  facts: {rolloutStable: false}
  rollout:
    nodes:
    - {node: node-a, current: 1, target: null, failed: null}
    - {node: node-b, current: 1, target: 2, failed: {revision: 2, times: 3, at: "2026-01-01T00:58:00Z", reason: InstallerFailed, errors: ["installer: I0101 00:57:00.000000 1 copy.go:56] got secret et ... et etcd-all-certs-2 I0101 00:57:00.000000 1 copy.go:56] got secret etcd-all-certs-2 I0101 00:57:00.000000 1 copy.go:56] got secret etcd-all-certs-2 timed out waiting for static pod"]}}
    - {node: node-c, current: 1, target: null, failed: null}
  podTroubles:
  - {pod: etcd-node-b, node: node-b, message: "container etcd waits: CrashLoopBackOff: back-off 5m0s restarting failed container"}
