package observe

import (
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/hold"
)

// Conditions of the etcd resource.
const (
	// HoldCondition is True while any hold is in force (rule R20.4).
	HoldCondition = "EtcdHoldInForce"
	// OverrideCondition is True while a CA must be rotated in spite of a hold (rule R20.3).
	OverrideCondition = "EtcdRotationOverridesHold"
)

// convertHold reads the hold on the etcd resource.
func (c *conversion) convertHold() {
	if !c.Objects.Etcd.Exists.Holds() {
		return
	}
	etcd := c.Objects.Etcd.Value
	c.s.Hold = HoldOf("", etcd.Annotations, c.At)
	c.s.RotationOverridesHold = slices.ContainsFunc(etcd.Status.Conditions, func(k operatorv1.OperatorCondition) bool {
		return k.Type == OverrideCondition && k.Status == operatorv1.ConditionTrue
	})
}

// HoldOf reads the annotation of a Node, or of the etcd resource if node is empty. An invalid value is in force, because the
// administrator meant to hold something back (rule R20.1).
func HoldOf(node facts.NodeName, annotations map[string]string, now time.Time) facts.Hold {
	value, set := annotations[hold.Annotation]
	if !set {
		return facts.Hold{}
	}
	parsed, err := hold.Parse(value)
	if err != nil {
		return facts.Hold{On: node, Invalid: err.Error(), InForce: true}
	}
	h := facts.Hold{On: node, Value: parsed.String()}
	h.InForce, h.Changes = parsed.At(now)
	return h
}
