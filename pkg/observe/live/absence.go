package live

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/pager"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const (
	// readTimeout bounds all reads by name of one kind in one observation, and each page of a list.
	readTimeout = 5 * time.Second
	// pageSize bounds what is held of a list of all Nodes or Machines, of which nearly nothing is kept.
	pageSize = 250
)

// readMissingNodes reads by name what something refers to and no cache holds: it may be a Node without a label of the
// control plane, or none (rule R10.1).
func (l *observation) readMissingNodes(ctx context.Context) {
	if !l.Objects.Nodes.Complete.Holds() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	for _, name := range observe.NamedNodes(l.Objects, l.Etcd) {
		if slices.ContainsFunc(l.Objects.Nodes.Items, func(n corev1.Node) bool { return n.Name == string(name) }) {
			continue
		}
		node, err := l.Kubernetes.CoreV1().Nodes().Get(ctx, string(name), metav1.GetOptions{})
		switch {
		case err == nil:
			l.Objects.OtherNodes.Items = append(l.Objects.OtherNodes.Items, *node)
		case apierrors.IsNotFound(err):
			l.Objects.GoneNodes = append(l.Objects.GoneNodes, name)
		default:
			l.report(fmt.Errorf("read Node %s: %w", name, err))
		}
	}
}

// readBeyondControlPlane asks for all Nodes, and all Machines where a Machine API works, if a member has an address that nobody of the
// control plane has (rules R6.4, R6.5). Of their answers it keeps who has such an address. It also keeps each Node whose read by
// name failed: one that a complete list lacks counts as gone. All Machines are also asked for if a Node has a control-plane label
// that nothing confirms (rule R14.10).
func (l *observation) readBeyondControlPlane(ctx context.Context) {
	seen, _ := observe.Snapshot(l.pass(), observe.ElapsedMemory())
	unclaimed := map[netip.Addr]bool{}
	for _, m := range seen.Members {
		if m.AddressClaimed == facts.Unknown {
			for _, addr := range m.PeerAddresses {
				unclaimed[addr] = true
			}
		}
	}
	machinesMatter := !seen.MachineAPI.Fails()
	if !l.Objects.Nodes.Complete.Holds() || machinesMatter && !(seen.MachineAPI.Holds() && seen.MachineList.Holds()) {
		return
	}
	unconfirmed := slices.DeleteFunc(slices.Clone(seen.Nodes), func(n facts.Node) bool { return !n.Unconfirmed })
	if machinesMatter && !l.Objects.Machines.Complete.Fails() && len(unclaimed)+len(unconfirmed) > 0 {
		l.readOtherMachines(ctx, unclaimed, unconfirmed)
	}
	if len(unclaimed) == 0 {
		return
	}
	unread := slices.DeleteFunc(observe.NamedNodes(l.Objects, l.Etcd), func(name facts.NodeName) bool {
		return slices.ContainsFunc(seen.Nodes, func(n facts.Node) bool { return n.Name == name })
	})
	nodes, err := readAll(ctx, l.Kubernetes.CoreV1().Nodes(), func(n *corev1.Node) bool {
		return hasAny(unclaimed, n.Status.Addresses) || slices.Contains(unread, facts.NodeName(n.Name))
	})
	l.Objects.OtherNodes.Complete = nodes.Complete
	for _, node := range nodes.Items {
		if !slices.ContainsFunc(l.Objects.OtherNodes.Items, func(n corev1.Node) bool { return n.Name == node.Name }) {
			l.Objects.OtherNodes.Items = append(l.Objects.OtherNodes.Items, node)
		}
	}
	if err != nil {
		l.report(fmt.Errorf("list all Nodes: %w", err))
	}
}

// readOtherMachines keeps the Machines that have an unclaimed address, or may own an unconfirmed Node.
func (l *observation) readOtherMachines(ctx context.Context, unclaimed map[netip.Addr]bool, unconfirmed []facts.Node) {
	var err error
	l.Objects.OtherMachines, err = readAll(ctx, l.OpenShiftMachine.MachineV1beta1().Machines(machineNamespace), func(m *machinev1beta1.Machine) bool {
		return hasAny(unclaimed, m.Status.Addresses) ||
			slices.ContainsFunc(unconfirmed, func(n facts.Node) bool { return observe.MayBeMachineOf(m, &n) })
	})
	if err != nil {
		l.report(fmt.Errorf("list all Machines in %s: %w", machineNamespace, err))
	}
}

// readAll reads a list to its end, page by page, and returns the objects to keep.
func readAll[T any, L runtime.Object](ctx context.Context, from lister[L], keep func(*T) bool) (observe.List[T], error) {
	pages := pager.ListPager{PageSize: pageSize, PageFn: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
		ctx, cancel := context.WithTimeout(ctx, readTimeout)
		defer cancel()
		return from.List(ctx, options)
	}}
	var kept []T
	err := pages.EachListItem(ctx, metav1.ListOptions{}, func(object runtime.Object) error {
		if item := any(object).(*T); keep(item) {
			kept = append(kept, *item)
		}
		return nil
	})
	if err != nil {
		return observe.List[T]{Items: kept}, err
	}
	return observe.Listed(kept), nil
}

// hasAny reports whether an object has one of addresses, or one that cannot be read.
func hasAny(addresses map[netip.Addr]bool, of []corev1.NodeAddress) bool {
	return slices.ContainsFunc(of, func(a corev1.NodeAddress) bool {
		if a.Type != corev1.NodeInternalIP {
			return false
		}
		addr, err := facts.ParseAddress("", "", a.Address)
		return err != nil || addresses[addr]
	})
}
