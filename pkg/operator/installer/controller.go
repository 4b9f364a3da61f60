package installer

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/resource/resourceapply"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/since"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name and the prefix of its conditions.
	Name = "InstallerController"

	namespace = names.EtcdNamespace
	// manager is the field manager of node statuses, the same as that of library-go's controller.
	manager = "etcd-Installer"

	// judgeAgain is how long an install goes on without being judged again.
	judgeAgain = 5 * time.Second
	// fresh is how old the health of members may be when an install is judged (rule R8.2).
	fresh = 10 * time.Second
)

// Config is what the controller is made from. Every field is needed.
type Config struct {
	Client v1helpers.StaticPodOperatorClient
	Pods   corev1client.PodsGetter
	// ConfigMaps, Secrets and AllPods are cached ones of namespace openshift-etcd.
	ConfigMaps corelisters.ConfigMapLister
	Secrets    corelisters.SecretLister
	AllPods    corelisters.PodLister
	// Synced reports whether the caches were filled: what is not in an empty one may be there.
	Synced func() bool
	// OperatorImage is that of the installer pods.
	OperatorImage string
}

type controller struct {
	*pass.Operator
	Config
	// clusterIDs tracks how long etcd's cluster ID has been the same. It is empty while the member list is unknown.
	clusterIDs since.Tracker[string]
	// records has the last pod that brought files to each node since started.
	records map[facts.NodeName]*corev1.Pod
	started time.Time
}

// New returns the controller.
func New(o *pass.Operator, config Config) pass.Controller {
	c := &controller{Operator: o, Config: config, started: o.Clock.Now()}
	return pass.Controller{Name: Name, Act: c.act}
}

func (c *controller) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	if !c.Synced() || !p.Objects.Etcd.Exists.Holds() || !p.Objects.Pods.Complete.Holds() || !p.Snapshot.NodeList.Holds() {
		r.Unread = true
		return r
	}
	if len(p.Objects.Etcd.Value.Status.NodeStatuses) == 0 {
		// The entries are made by library-go's node controller.
		return r
	}
	now := c.Clock.Now()
	first := planFrom(p, now)
	for i := range p.Rollout.Install {
		r.Findings = append(r.Findings, pass.Say(p.Rollout.Install[i].Finding)...)
	}
	reportRestart(p, &r)
	r.Progress = append(r.Findings, c.lines(p, &first)...)
	r.Next = first.next
	for _, s := range p.Snapshot.NodeStatuses {
		if !s.ManifestHeldUntil.IsZero() {
			passBy(&r.Next, s.ManifestHeldUntil)
		}
	}
	if !isDone(&p.Objects.Etcd.Value.Status.StaticPodOperatorStatus, &first) {
		err := c.confirmAndCarryOut(ctx, p, &first, now)
		if err == nil {
			r.Again = true
			return r
		}
		// An install that cannot go on may be waiting for the very files that refresh brings.
		r.Fail(err)
	}
	c.deleteFromWorkers(ctx, p, &r)
	c.refresh(ctx, p, &r)
	c.bringBinary(ctx, p, &r)
	return r
}

// confirmAndCarryOut carries out a plan if live facts give the same one.
func (c *controller) confirmAndCarryOut(ctx context.Context, p *pass.Pass, first *plan, now time.Time) error {
	if c.Clock.Since(p.Snapshot.ObservedAt) > fresh {
		return pass.Outdated("the health of the members was read more than " + fresh.String() + " ago")
	}
	if len(first.Create) > 0 || restarted(p, first) != 0 {
		unlock, err := c.LockLearners()
		if err != nil {
			return err
		}
		defer unlock()
	}
	again, err := c.Confirm(ctx, p)
	if err != nil {
		return err
	}
	if !again.Objects.Etcd.Exists.Holds() || !again.Objects.Pods.Complete.Holds() {
		return again.WhyNotConfirmed()
	}
	second := planFrom(again, now)
	if !reflect.DeepEqual(*first, second) {
		return pass.Outdated("nodes or installer pods have changed meanwhile")
	}
	return c.carryOut(ctx, again, &second)
}

// passBy asks for a pass no later than t.
func passBy(next *time.Time, t time.Time) {
	if next.IsZero() || t.Before(*next) {
		*next = t
	}
}

// isDone reports whether the status says already what a plan wants, and no pod is to be made or deleted.
func isDone(status *operatorv1.StaticPodOperatorStatus, wanted *plan) bool {
	return len(wanted.Create) == 0 && len(wanted.Delete) == 0 && showsPlan(status, wanted)
}

func showsPlan(status *operatorv1.StaticPodOperatorStatus, wanted *plan) bool {
	return reflect.DeepEqual(status.NodeStatuses, wanted.Statuses) &&
		pass.Shows(&status.OperatorStatus, conditions(wanted.Statuses, status.LatestAvailableRevision))
}

// carryOut deletes pods first, so that none replaces a manifest without permission. The target is in the status
// before its pod is made, at a later pass.
func (c *controller) carryOut(ctx context.Context, p *pass.Pass, wanted *plan) error {
	for _, name := range wanted.Delete {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
		if _, _, err := resourceapply.DeletePod(ctx, c.Pods, c.Recorder, pod); err != nil {
			return fmt.Errorf("delete pod %s: %w", name, err)
		}
		klog.FromContext(ctx).Info("installer pod deleted", "pod", name)
	}
	var pods []*corev1.Pod
	var unmade error
	for _, w := range wanted.Create {
		if pod, err := c.installer(p, w); err != nil {
			unmade = cmp.Or(unmade, err)
		} else {
			pods = append(pods, pod)
		}
	}
	write := func(ctx context.Context) error { return c.write(ctx, p, wanted, pods) }
	return cmp.Or(c.Restart(ctx, p, restarted(p, wanted), write), unmade)
}

// restarted returns the voter that has a target or gets a pod in a plan, else a learner that gets a pod, else 0. The
// learner counts so that no promotion comes before a pod that is created late.
func restarted(p *pass.Pass, wanted *plan) (voter facts.MemberID) {
	view := facts.NewView(&p.Snapshot)
	for _, s := range wanted.Statuses {
		if _, m := view.VoterOn(facts.NodeName(s.NodeName)); m != nil && s.TargetRevision != 0 {
			voter = m.ID
		}
	}
	for _, w := range wanted.Create {
		if _, m := view.MemberOn(facts.NodeName(w.Node)); m != nil {
			voter = cmp.Or(voter, m.ID)
		}
		voter = cmp.Or(w.Permit.Member(), voter)
	}
	return voter
}

func (c *controller) write(ctx context.Context, p *pass.Pass, wanted *plan, pods []*corev1.Pod) error {
	if !showsPlan(&p.Objects.Etcd.Value.Status.StaticPodOperatorStatus, wanted) {
		latest := p.Objects.Etcd.Value.Status.LatestAvailableRevision
		if err := c.Config.Client.ApplyStaticPodOperatorStatus(ctx, manager, applied(wanted.Statuses, latest)); err != nil {
			return fmt.Errorf("write revisions of nodes into the status of the etcd resource: %w", err)
		}
	}
	for _, e := range wanted.Events {
		c.Recorder.Event(e.Reason, e.Message)
	}
	for _, pod := range pods {
		if _, err := c.Pods.Pods(namespace).Create(ctx, pod, metav1.CreateOptions{FieldManager: Name}); err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("create pod %s: %w", pod.Name, err)
		}
		klog.FromContext(ctx).Info("installer pod created", "pod", pod.Name, "node", pod.Spec.NodeName)
	}
	return nil
}

// lines say for each node that is not at the latest revision where it is (rule R13.8).
func (c *controller) lines(p *pass.Pass, wanted *plan) []pass.Line {
	latest := p.Objects.Etcd.Value.Status.LatestAvailableRevision
	w := planner{pods: p.Objects.Pods.Items}
	var all []pass.Line
	for i := range wanted.Statuses {
		s := &wanted.Statuses[i]
		step := ""
		running := w.runningRevision(s.NodeName)
		switch pod := w.pod(nameOf(s, latest)); {
		case s.CurrentRevision == latest && s.TargetRevision == 0:
			continue
		case isUnfinished(pod):
			step = fmt.Sprintf("pod %s has been installing since %s", pod.Name, pod.CreationTimestamp.UTC().Format(time.RFC3339))
		case hasSucceeded(pod) && running > 0 && running < latest && c.Clock.Since(observe.FinishedAt(pod)) >= startLimit:
			step = fmt.Sprintf("its kubelet has had the manifest since %s, and still reports the etcd pod of revision %d: restart the kubelet",
				observe.FinishedAt(pod).UTC().Format(time.RFC3339), running)
		case hasSucceeded(pod):
			step = "the etcd pod has been starting since " + observe.FinishedAt(pod).UTC().Format(time.RFC3339)
		case failuresOf(s, latest) > 0:
			step = fmt.Sprintf("install %d failed, the next one starts after %s", s.LastFailedCount, observe.InstallPausedUntil(s, latest, c.Clock.Now()).UTC().Format(time.RFC3339))
		default:
			step = "no install has begun"
		}
		all = append(all, pass.Line{Reason: "InstallingRevision", Text: fmt.Sprintf("node %s is at revision %d of %d: %s", s.NodeName, s.CurrentRevision, latest, step)})
	}
	return all
}
