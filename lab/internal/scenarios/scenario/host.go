package scenario

import (
	"fmt"
	"strings"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

// resolve turns a step with process or from into the act of that meaning. It returns what is wrong with the fields.
func (h *Host) resolve(s *Step) (problem string) {
	switch {
	case h.Process != "" && h.Process != "etcd":
		return "the only process that can be named is etcd; see stop-kubelet for the kubelet"
	case h.From != "" && h.From != "peers":
		return "from must be peers; without it a host is cut off from everybody"
	case h.Process != "" && h.From != "":
		return "process and from cannot be given together"
	}
	act := strings.TrimSuffix(s.Kind+"-"+h.Process+h.From, "-")
	switch known, _ := faults.Named(act); {
	case known != nil:
	case h.Process != "":
		return "process can only be given to pause, resume, slow and kill"
	case h.From != "":
		return "from can only be given to partition and heal"
	default:
		return "process is missing; to pull the plug of a host, terminate it"
	}
	s.Kind, h.Process, h.From = act, "", ""
	known, _ := faults.ActNamed(act)
	if err := known.CheckPeer(h.Host, h.Peer); err != nil {
		return err.Error()
	}
	if (h.Stop != 0 || h.Every != 0) && act != "slow" && act != "slow-etcd" {
		return "stop and every can only be given to slow and slow-etcd"
	}
	if stop, every := h.Stop.Or(faults.SlowStop), h.Every.Or(faults.SlowEvery); stop >= every {
		return fmt.Sprintf("stop (%s) must be shorter than every (%s)", stop, every)
	}
	return ""
}
