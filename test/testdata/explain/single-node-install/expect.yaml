situation: "a revision is being installed on a single node: that is waited for"
expect:
  quorum: {held: false, reason: QuorumLost, unblock: "first let installs and maintenance finish, and fix etcd pods that do not run; bring hosts back until 1 of 1 voters answer; until then delete nothing, and keep every member; if those hosts are lost for good, run quorum-restore.sh on a surviving one, or cluster-restore.sh with a backup (docs/restore.md)"}
  membership: {action: Wait}
