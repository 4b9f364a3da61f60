package decide

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// AboutHold says what a hold annotation means now, and until when (rule R20.4).
func AboutHold(h *facts.Hold) reason.Finding {
	f := reason.Finding{Subject: h.Object(), Other: h.Changes.UTC().Format(time.RFC3339)}
	switch {
	case h.Invalid != "":
		f.Reason, f.Other = reason.HoldInvalid, h.Invalid
	case h.InForce:
		f.Reason = reason.HoldInForce
	case h.Changes.IsZero():
		f.Reason, f.Other = reason.HoldEnded, h.Value
	default:
		f.Reason = reason.HoldWindowOpen
	}
	return f
}
