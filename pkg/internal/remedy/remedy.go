package remedy

// Each can stand within a sentence.
const (
	OperatorLog   = "`oc logs -n openshift-etcd-operator deployment/etcd-operator`"
	SetManaged    = "run `oc patch etcd cluster --type merge -p '{\"spec\":{\"managementState\":\"Managed\"}}'`"
	KeepAll       = "delete nothing, and keep every member"
	MembersRejoin = "the members of the restored cluster join by themselves"
	// Restore is this operator's way out when hosts are lost for good.
	Restore = "run quorum-restore.sh on a surviving one, or cluster-restore.sh with a backup (docs/restore.md)"
)

// RegainQuorum is the remedy for a lost quorum. ifLost is Restore, or the procedure of another operator.
func RegainQuorum(enough, ifLost string) string {
	return "bring hosts back until " + enough + " voters answer; until then " + KeepAll + "; if those hosts are lost for good, " + ifLost
}
