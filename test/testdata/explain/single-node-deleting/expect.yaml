situation: "the only Machine is being deleted: nobody is led to take the hook away"
expect:
  membership: {action: Wait, reason: WaitingForReplacementVoter, unblock: "create a replacement control-plane Machine; its member must become a voter first (a learner does not count); make a backup of etcd first, and take no hook away: the Machine has the only copy of the data"}
