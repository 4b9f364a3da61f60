situation: "a revision is being installed on a single node: that is waited for"
expect:
  quorum: {held: false, reason: QuorumLost, unblock: "revision 2 is being installed on node node-a, which restarts its member: wait for that first; bring hosts back until 1 of 1 voters answer, and delete no Machine, Node or member before; if so many hosts are lost for ever, run quorum-restore.sh on one that is left, or cluster-restore.sh with a backup"}
  membership: {action: Wait}
