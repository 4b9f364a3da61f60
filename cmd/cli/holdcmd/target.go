package holdcmd

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/hold"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
)

const (
	etcdPath  = "/apis/operator.openshift.io/v1/etcds/cluster"
	nodesPath = "/api/v1/nodes"
)

// target is the object whose annotation a command changes.
type target struct {
	cluster *livegather.Cluster
	etcd    operatorv1.Etcd
	// node is empty for the etcd resource.
	node facts.NodeName
	path string
	meta *metav1.ObjectMeta
}

// nodeArgument refuses an empty name: an unset shell variable must not turn a command for one node into one for all.
func nodeArgument(c *cobra.Command, args []string) error {
	if len(args) == 1 && len(validation.IsDNS1123Subdomain(nodeIn(args))) > 0 {
		return fmt.Errorf("%q is not the name of a node; leave it out for the whole cluster", args[0])
	}
	return cobra.MaximumNArgs(1)(c, args)
}

func nodeIn(args []string) string { return strings.TrimPrefix(args[0], "node/") }

func read(ctx context.Context, connection *command.Connection, args []string) (*target, error) {
	cluster, err := connection.Cluster()
	if err != nil {
		return nil, err
	}
	t := &target{cluster: cluster, path: etcdPath}
	if err := cluster.Get(ctx, etcdPath, &t.etcd); err != nil {
		return nil, fmt.Errorf("read the etcd resource: %w", err)
	}
	if t.meta = &t.etcd.ObjectMeta; len(args) == 0 {
		return t, nil
	}
	var node corev1.Node
	t.node, t.path, t.meta = facts.NodeName(nodeIn(args)), nodesPath+"/"+nodeIn(args), &node.ObjectMeta
	if err := cluster.Get(ctx, t.path, &node); err != nil {
		return nil, fmt.Errorf("read node %s (see `oc get nodes`): %w", t.node, err)
	}
	return t, nil
}

func (t *target) name() string { return (&facts.Hold{On: t.node}).Object() }

func (t *target) hold(c *cobra.Command, wanted hold.Hold) error {
	if t.node != "" && !observe.IsControlPlaneNode(t.meta.Labels) {
		return fmt.Errorf("node %s is not a control-plane node, so a hold has no effect there", t.node)
	}
	// An invalid annotation has nothing to keep.
	before, _ := hold.Parse(t.meta.Annotations[hold.Annotation])
	if wanted.Until.IsZero() && before.Until.After(time.Now()) {
		wanted.Until = before.Until
	}
	wanted.Window = cmp.Or(wanted.Window, before.Window)
	now := observe.HoldOf(t.node, map[string]string{hold.Annotation: wanted.String()}, time.Now())
	if now.Invalid != "" {
		return fmt.Errorf("the annotation would be invalid: %s", now.Invalid)
	}
	if err := t.annotate(c, &now.Value); err != nil {
		return err
	}
	c.Printf("Now %s.\n", decide.AboutHold(&now).Message())
	for _, s := range t.etcd.Status.NodeStatuses {
		if s.TargetRevision != 0 && (t.node == "" || string(t.node) == s.NodeName) {
			c.Printf("The install on node %s has begun, and will finish first.\n", explain.Printable(s.NodeName))
		}
	}
	reports := slices.ContainsFunc(t.etcd.Status.Conditions, func(k operatorv1.OperatorCondition) bool {
		return k.Type == observe.HoldCondition
	})
	if !reports || explain.HandedBack(&observe.Objects{Etcd: observe.Found(&t.etcd)}) {
		c.PrintErrln("WARNING: the etcd operator of this cluster does not report holds, and probably ignores this one.")
	}
	return nil
}

func (t *target) resume(c *cobra.Command) error {
	if _, set := t.meta.Annotations[hold.Annotation]; !set {
		c.Printf("There is no hold on %s.\n", t.name())
	} else if err := t.annotate(c, nil); err != nil {
		return err
	}
	// Say what is left, because work does not resume while another hold is in force.
	var nodes corev1.NodeList
	if t.node == "" {
		if err := t.cluster.Get(c.Context(), nodesPath, &nodes); err != nil {
			c.PrintErrln("WARNING: cannot check for holds on nodes:", explain.Printable(err.Error()))
		}
	}
	objects := observe.Objects{Etcd: observe.Found(&t.etcd), Nodes: observe.List[corev1.Node]{Items: nodes.Items}}
	seen := observe.Once(observe.Pass{At: time.Now(), Objects: objects})
	left := []facts.Hold{seen.Snapshot.Hold}
	for _, n := range seen.Snapshot.Nodes {
		left = append(left, n.Hold)
	}
	for _, h := range left {
		if h.InForce && h.On != t.node {
			c.Printf("Still in force: %s.\n", explain.Printable(h.Label()))
		}
	}
	return nil
}

// annotate sets the annotation, or removes it if value is nil. It prints the former value, so that it can be set again.
func (t *target) annotate(c *cobra.Command, value *string) error {
	patch := map[string]any{"metadata": map[string]any{"annotations": map[string]*string{hold.Annotation: value}}}
	if err := t.cluster.Write(c.Context(), http.MethodPatch, t.path, patch); err != nil {
		return fmt.Errorf("annotate %s: %w", t.name(), err)
	}
	if before, set := t.meta.Annotations[hold.Annotation]; set {
		c.Printf("Removed the hold %q from %s.\n", observe.Shortened(before), t.name())
	}
	if value != nil {
		c.Printf("Set the hold %q on %s.\n", *value, t.name())
	}
	return nil
}
