package endpoints

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	operatorv1 "github.com/openshift/api/operator/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/aggregated"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name.
	Name = "EtcdEndpointsController"

	// The condition and its reasons, which others look for.
	condition = "EtcdEndpointsDegraded"
	failed    = "ErrorUpdatingEtcdEndpoints"
	updated   = "EtcdEndpointsUpdated"

	namespace = names.EtcdNamespace
	configMap = "etcd-endpoints"
	// bootstrapAddress is an annotation that the installer makes.
	bootstrapAddress = "alpha.installer.openshift.io/etcd-bootstrap"
)

type controller struct {
	*pass.Operator
	configMaps corev1client.ConfigMapInterface
}

// New returns the controller.
func New(o *pass.Operator, configMaps corev1client.ConfigMapsGetter) pass.Controller {
	c := &controller{o, configMaps.ConfigMaps(namespace)}
	return pass.Controller{Name: Name, Act: c.act, Conditions: conditions}
}

func (c *controller) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	// This comes first: new endpoints make openshift-apiserver's operator overwrite the configuration.
	r.Fail(c.recordAPIServerConfig(ctx, p))
	if !p.Snapshot.MemberList.Holds() {
		r.Findings = pass.Say(reason.Finding{Reason: reason.MemberListUnknown})
		return r
	}
	wrote, err := c.ensure(ctx, p)
	r.Again = wrote
	r.Fail(err)
	return r
}

// conditions leaves what was said before while the member list is unknown and that is not Degraded yet.
func conditions(p *pass.Pass, degraded, _ []pass.Line) []operatorv1.OperatorCondition {
	switch c := pass.Condition(condition, degraded); {
	case len(degraded) > 0:
		c.Reason = failed
		return []operatorv1.OperatorCondition{c}
	case p.Snapshot.MemberList.Holds():
		c.Reason = updated
		return []operatorv1.OperatorCondition{c}
	default:
		return nil
	}
}

// ensure makes the ConfigMap what it should be if the pass shows that it is not. The pass is only the occasion: what is
// written comes from a list that is read after the ConfigMap.
func (c *controller) ensure(ctx context.Context, p *pass.Pass) (wrote bool, err error) {
	if p.Membership.Endpoints.Stay {
		return false, nil
	}
	leaves := p.Membership.Endpoints.Without
	wanted, err := addresses(p.Etcd.Members, leaves)
	seen := p.Objects.Endpoints
	if err != nil || wanted == nil {
		return false, err
	}
	if seen.Exists.Holds() && maps.Equal(seen.Value.Data, wanted) {
		return c.forgetBootstrap(ctx, p)
	}
	if leaves != 0 {
		if err := c.confirmLeaving(ctx, p); err != nil {
			return false, err
		}
	}
	return c.WriteConfigMap(ctx, c.configMaps, configMap, Name, func(map[string]string) (map[string]string, error) {
		list, err := c.Etcd.MemberList(ctx, p.Endpoints)
		if err != nil {
			return nil, fmt.Errorf("read the voters for ConfigMap %s: %w", configMap, err)
		}
		return addresses(list.Members, leaves)
	})
}

// recordAPIServerConfig notes which etcd endpoints the present configuration of openshift-apiserver has, for the time
// when only old pods still use it (rule R6.2).
func (c *controller) recordAPIServerConfig(ctx context.Context, p *pass.Pass) error {
	seen, config := p.Objects.Endpoints.Value, p.Objects.OpenShiftAPIServerConfig.Value
	if _, isNew := aggregated.NewHistory(seen, config); !isNew || seen == nil {
		return nil
	}
	live, err := c.configMaps.Get(ctx, configMap, metav1.GetOptions{})
	if err != nil {
		return fmt.Errorf("read ConfigMap %s: %w", configMap, err)
	}
	history, isNew := aggregated.NewHistory(live, config)
	if !isNew {
		return nil
	}
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	metav1.SetMetaDataAnnotation(&live.ObjectMeta, aggregated.HistoryAnnotation, history.String())
	if _, err := c.configMaps.Update(ctx, live, metav1.UpdateOptions{FieldManager: Name}); err != nil {
		return fmt.Errorf("write annotation %s of ConfigMap %s: %w", aggregated.HistoryAnnotation, configMap, err)
	}
	return nil
}

// forgetBootstrap removes the address of the bootstrap member once that is gone. API servers would go on asking there.
func (c *controller) forgetBootstrap(ctx context.Context, p *pass.Pass) (wrote bool, err error) {
	isBootstrap := func(m etcdclient.Member) bool { return m.Name == facts.BootstrapMember }
	if p.Objects.Endpoints.Value.Annotations[bootstrapAddress] == "" || slices.ContainsFunc(p.Etcd.Members, isBootstrap) {
		return false, nil
	}
	live, err := c.configMaps.Get(ctx, configMap, metav1.GetOptions{})
	if err != nil {
		return false, fmt.Errorf("read ConfigMap %s: %w", configMap, err)
	}
	if err := c.MayWrite(ctx); err != nil {
		return false, err
	}
	delete(live.Annotations, bootstrapAddress)
	if _, err := c.configMaps.Update(ctx, live, metav1.UpdateOptions{FieldManager: Name}); err != nil {
		return false, fmt.Errorf("remove annotation %s of ConfigMap %s: %w", bootstrapAddress, configMap, err)
	}
	return true, nil
}

// confirmLeaving decides again on live facts before the ConfigMap drops a member that still votes (rules R10.2, R13.9). If the
// member is not removed after all, the next pass puts it back.
func (c *controller) confirmLeaving(ctx context.Context, p *pass.Pass) error {
	now, err := c.Confirm(ctx, p)
	if err == nil && now.Membership.Endpoints != p.Membership.Endpoints {
		err = now.WhyNotConfirmed()
	}
	return err
}

// addresses returns the data of the ConfigMap for a member list; nil if it would be empty. It names each voter, started or not,
// except the one that leaves and the bootstrap member, whose host goes away. If one address cannot be read, there is no data:
// without it, the ConfigMap would say that this voter is gone.
func addresses(members []etcdclient.Member, leaves facts.MemberID) (map[string]string, error) {
	data := map[string]string{}
	for _, m := range members {
		if m.Learner || m.ID == leaves || m.Name == facts.BootstrapMember {
			continue
		}
		parsed, err := facts.PeerAddresses(cmp.Or(m.Name, m.ID.String()), m.PeerURLs)
		if err != nil {
			return nil, err
		}
		data[m.ID.String()] = parsed[0].String()
	}
	if len(data) == 0 {
		return nil, nil
	}
	return data, nil
}
