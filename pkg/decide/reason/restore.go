package reason

// ShownDuringRestore reports whether a finding is reported while a restored cluster grows back (rule R17.9). Most
// findings then only say that members are missing, and their remedies would replace hosts that are about to join.
func ShownDuringRestore(r Reason) bool {
	switch r {
	case RestoreInProgress, ReceivingSnapshot, LearnerOpensDatabase:
		return true
	case EtcdWaitsForRoom, EtcdDiskFull, EtcdDiskNotWritable, EtcdDataNotMounted, EtcdDataOfAnotherCluster:
		// Such a host does not come back without an administrator.
		return true
	case HealthyOrphanVoter:
		// The recovery host may be newer than the backup. Until its kubelet registers again, it has no Node.
		return false
	}
	return byReason[r].DegradedAfter == AtOnce
}
