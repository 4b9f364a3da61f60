package scenario

import (
	"maps"
	"slices"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

// NotSimulated lists the abilities that the scenario needs, and that only the lab has.
func (s *Scenario) NotSimulated() []string {
	needed := map[string]bool{
		s.NeedsLab:                     s.NeedsLab != "",
		"an installation":              s.Bootstrap,
		"the stock operator":           s.FormerOperator,
		"the machine set operator":     s.MachineSet,
		"Cluster API":                  s.ClusterAPI,
		"API servers as pods":          s.APIServerPods,
		"the CRDs of a release":        s.CRDs != "",
		"an etcd upgrade":              s.NextEtcd != "",
		"expired certificates":         s.CertificatesLive > 0,
		"an operator outside of a pod": !s.OperatorPod,
	}
	for _, step := range s.Steps {
		if run, is := step.Action.(*Run); is && !run.OnlyChecks {
			needed["commands"] = true
		}
		if fault, _ := faults.Named(step.Kind); fault != nil && fault.Moves {
			needed["new addresses"] = true
		}
	}
	maps.DeleteFunc(needed, func(_ string, is bool) bool { return !is })
	return slices.Sorted(maps.Keys(needed))
}

// NeedsSimulation reports whether the lab cannot play it.
func (s *Scenario) NeedsSimulation() bool {
	return s.Unreliable || slices.ContainsFunc(s.Steps, func(step Step) bool { return step.Kind == "intercept" })
}
