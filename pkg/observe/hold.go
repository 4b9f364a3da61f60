package observe

import (
	"github.com/openshift/cluster-etcd-operator/internal/hold"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// convertHold reads the hold on the etcd resource.
func (c *conversion) convertHold() {
	if c.Objects.Etcd.Exists.Holds() {
		c.s.Hold = c.hold("", c.Objects.Etcd.Value.Annotations)
	}
}

// hold reads the annotation of a Node, or of the etcd resource if node is empty. An invalid value is in force, because the
// administrator meant to hold something back (rule R20.1).
func (c *conversion) hold(node facts.NodeName, annotations map[string]string) facts.Hold {
	value, set := annotations[hold.Annotation]
	if !set {
		return facts.Hold{}
	}
	parsed, err := hold.Parse(value)
	if err != nil {
		return facts.Hold{On: node, Invalid: err.Error(), InForce: true}
	}
	h := facts.Hold{On: node, Value: parsed.String()}
	h.InForce, h.Changes = parsed.At(c.At)
	return h
}
