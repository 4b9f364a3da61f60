package restored

import (
	"context"
	"fmt"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// Name is the controller's name and the prefix of its conditions.
const Name = "EtcdRestore"

// completed is the reason of EtcdRestoreProgressing=False in a cluster that was restored.
const completed = "RestoreCompleted"

// New returns the controller. Its passes must come from Observer.
func New(o *pass.Operator, getter corev1client.ConfigMapsGetter) pass.Controller {
	configMaps := getter.ConfigMaps(namespace)
	act := func(ctx context.Context, p *pass.Pass) (r pass.Result) {
		if f := p.Etcd.RestoreFinding(); f.Reason != "" {
			r.Progress = pass.Say(f)
		}
		if state := p.Etcd.Restore; state.Exists.Holds() {
			r.Fail(o.PublishConfigMap(ctx, configMaps, observe.RestoreConfigMap, Name,
				func(map[string]string) (map[string]string, error) { return state.Value.Data() }))
		}
		return r
	}
	return pass.Controller{Name: Name, Act: act, Conditions: conditions}
}

func conditions(p *pass.Pass, degraded, progress []pass.Line) []operatorv1.OperatorCondition {
	state := p.Etcd.Restore
	if state.Exists == facts.Unknown {
		return nil
	}
	progressing := pass.Condition(Name+"Progressing", progress)
	if state.Exists.Holds() && state.Value.Completed {
		progressing.Reason = completed
		progressing.Message = fmt.Sprintf("the restore from %s at %s is complete",
			state.Value.PrintableSource(), state.Value.Time.UTC().Format(time.RFC3339))
	}
	return []operatorv1.OperatorCondition{pass.Condition(Name+"Degraded", degraded), progressing}
}
