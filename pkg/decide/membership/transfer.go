package membership

import (
	"fmt"
	"math"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const megabyte = 1_000_000

// TransferProgress says how far a member is with the leader's snapshot; the zero Finding if it is not busy with one (rule R5.3).
// etcd shows no progress while it opens a database, so that gets the time that a slow disk needs.
func TransferProgress(v *facts.View, m *facts.HostedMember) reason.Finding {
	t := m.Transfer
	if !t.Receiving() {
		if m.StalledFor >= facts.SlowReadTime(t.StoredBytes) || m.Node == nil || !m.Node.Etcd.ContainerRunning.Holds() || Cause(v, m.Node).Reason != "" {
			return reason.Finding{}
		}
		return reason.Finding{Reason: reason.LearnerOpensDatabase, Subject: m.Label(), Have: int(t.StoredBytes / megabyte)}
	}
	var size int64
	if leader := v.Member(v.Leader); leader != nil {
		size = leader.DatabaseBytes
	}
	progress := fmt.Sprintf("%d MB received", t.ReceivedBytes/megabyte)
	if size >= t.ReceivedBytes {
		progress = fmt.Sprintf("%d of %d MB received", t.ReceivedBytes/megabyte, size/megabyte)
		switch minutes := math.Round(float64(t.Seconds) / 60 * float64(size-t.ReceivedBytes) / float64(t.ReceivedBytes)); {
		case t.Seconds <= 0:
		case minutes <= 1:
			progress += ", about a minute or less left"
		default:
			progress += fmt.Sprintf(", about %.0f minutes left", minutes)
		}
	}
	return reason.Finding{Reason: reason.ReceivingSnapshot, Subject: m.Label(), Other: progress}
}
