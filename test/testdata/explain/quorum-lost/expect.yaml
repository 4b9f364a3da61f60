situation: "two of three hosts are down: hosts are brought back, and nothing is deleted"
expect:
  quorum: {held: false, rule: R10.1, reason: QuorumLost, message: "1 of 3 voters are known to be healthy, and quorum is 2", unblock: "bring hosts back until 2 of 3 voters answer, and delete no Machine, Node or member before; if so many hosts are lost for ever, run quorum-restore.sh on one that is left, or cluster-restore.sh with a backup"}
  membership: {action: Wait, reason: MachineNotDeleting, unblock: "bring hosts back until 2 of 3 voters answer, and delete no Machine, Node or member before; if so many hosts are lost for ever, run quorum-restore.sh on one that is left, or cluster-restore.sh with a backup"}
