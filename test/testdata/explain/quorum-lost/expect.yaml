situation: "two of three hosts are down: hosts are brought back, and nothing is deleted"
expect:
  quorum: {held: false, rule: R10.1, reason: QuorumLost, message: "1 of 3 voters are known to be healthy, and quorum is 2", unblock: "bring hosts back until 2 of 3 voters answer; until then delete nothing, and keep every member; if those hosts are lost for good, run quorum-restore.sh on a surviving one, or cluster-restore.sh with a backup (docs/restore.md)"}
  membership: {action: Wait, reason: MachineNotDeleting, unblock: "bring hosts back until 2 of 3 voters answer; until then delete nothing, and keep every member; if those hosts are lost for good, run quorum-restore.sh on a surviving one, or cluster-restore.sh with a backup (docs/restore.md)"}
