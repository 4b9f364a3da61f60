package remedy

// Each can stand within a sentence.
const (
	OperatorLog   = "`oc logs -n openshift-etcd-operator deployment/etcd-operator`"
	SetManaged    = "run `oc patch etcd cluster --type merge -p '{\"spec\":{\"managementState\":\"Managed\"}}'`"
	KeepAll       = "delete nothing, and keep every member"
	MembersRejoin = "the members of the restored cluster join by themselves"
)

// RegainQuorum is the remedy for a lost quorum. enough counts the voters, and ifLost names the recovery.
func RegainQuorum(enough, ifLost string) string {
	return "bring hosts back until " + enough + " voters answer; until then " + KeepAll + "; if those hosts are lost for good, " + ifLost
}
