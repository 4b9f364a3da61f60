situation: "a node that is cordoned and reboots is waited for, before anybody deletes its machine"
expect:
  quorum: {held: true, reason: QuorumHeld}
  membership: {action: Wait, reason: MachineNotDeleting, unblock: "check its node and its etcd pod with `oc get pods -n openshift-etcd -o wide`"}
