package operator

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/openshift/library-go/pkg/operator/v1helpers"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/certs"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/compare"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/installer"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/leader"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// observer is the one route by which facts reach a pass. To what is read of the cluster, it adds what only this process knows.
type observer struct {
	pass.Observer
	hedge   *hedge
	operand v1helpers.KubeInformersForNamespaces

	// A controller writes to each of these.
	strips           *hook.Strips
	defragmentations *defrag.Memory
	comparisons      *compare.Memory

	missingPods installer.MissingPods
}

// Observe implements pass.Observer.
func (o *observer) Observe(ctx context.Context) observe.Observation {
	seen := o.addOwnFacts(o.Observer.Observe(ctx))
	o.hedge.see(&seen.Snapshot)
	return seen
}

// Reread implements pass.Observer.
func (o *observer) Reread(ctx context.Context, etcd observe.Etcd, judged *facts.Snapshot) observe.Observation {
	return o.addOwnFacts(o.Observer.Reread(ctx, etcd, judged))
}

func (o *observer) addOwnFacts(seen observe.Observation) observe.Observation {
	s := &seen.Snapshot
	o.strips.AddFacts(s)
	o.defragmentations.AddFacts(s)
	o.comparisons.AddFacts(s)
	o.missingPods.AddFacts(s)
	installer.AddFacts(s, o.operand.SecretLister())
	certs.AddFacts(s, o.operand.ConfigMapLister())
	leader.AddFacts(s, o.operand.ConfigMapLister().ConfigMaps(operandNamespace))
	return seen
}

// requireFields returns an error for each nil field of a struct, except the optional ones. Several released types take a
// nil field for "do without this check", which the operator must never do.
func requireFields(pointer any, optional ...string) error {
	var errs []error
	value := reflect.ValueOf(pointer).Elem()
	for field, content := range value.Fields() {
		mayBeNil := slices.Contains([]reflect.Kind{reflect.Func, reflect.Interface, reflect.Pointer}, content.Kind())
		if mayBeNil && content.IsNil() && !slices.Contains(optional, field.Name) {
			errs = append(errs, fmt.Errorf("%s.%s is not set; this is a bug in the operator", value.Type(), field.Name))
		}
	}
	return errors.Join(errs...)
}
