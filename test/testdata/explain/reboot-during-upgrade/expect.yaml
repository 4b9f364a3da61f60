situation: "a node that is cordoned and reboots is waited for, before anybody deletes its machine"
expect:
  quorum: {held: true, reason: QuorumHeld}
  membership: {action: Wait, reason: MachineNotDeleting, unblock: "node node-b is cordoned for maintenance: wait for that first; if the member is still down after that, check its node and its etcd pod with `oc get pods -n openshift-etcd -o wide`; if the host is lost for good, run `oc delete machines.machine.openshift.io machine-b -n openshift-machine-api --wait=false`"}
