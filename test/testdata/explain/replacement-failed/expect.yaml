situation: "the replacement's Machine failed before it had a node"
expect:
  membership: {action: Wait, reason: WaitingForReplacementVoter, message: "removing node-a would leave 2 of 3 desired voters; Machine machine-d is Failed and has no node yet; it reports an error: InsufficientResources: quota for CPUs is exceeded", unblock: "check why Machine machine-d has no node: `oc describe machines.machine.openshift.io machine-d -n openshift-machine-api`"}
  machines:
  - {name: machine-a, troubles: ["it is not drained: DrainError: cannot evict acme/web-0"]}
  - {name: machine-d, troubles: ["it reports an error: InsufficientResources: quota for CPUs is exceeded"]}
