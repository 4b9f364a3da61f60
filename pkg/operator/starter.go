package operator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	configinformers "github.com/openshift/client-go/config/informers/externalversions"
	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/loglevel"
	"github.com/openshift/library-go/pkg/operator/management"
	"github.com/openshift/library-go/pkg/operator/managementstatecontroller"
	"github.com/openshift/library-go/pkg/operator/staleconditions"
	"github.com/openshift/library-go/pkg/operator/status"
	"github.com/openshift/library-go/pkg/operator/unsupportedconfigoverridescontroller"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	coordinationv1 "k8s.io/client-go/kubernetes/typed/coordination/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/live"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/certs"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/compare"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/configobservation"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/endpoints"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/explanation"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/holds"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/installer"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/leader"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/members"
	changes "github.com/openshift/cluster-etcd-operator/pkg/operator/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/metrics"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/restored"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/revisions"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/size"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/targetconfig"
)

// name is that of the ClusterOperator, and of this operator among the managers of fields.
const name = "etcd"

// operandNamespace is where etcd runs.
const operandNamespace = names.EtcdNamespace

const (
	// Degraded shows on the ClusterOperator after this long; its text shows at once (rule R9.2).
	degradedInertia = timeouts.DegradedInertia
	// resync is how often informers that only library-go's controllers use hand out what they hold.
	resync = 10 * time.Minute
	// startLimit is how long the first pass waits for the caches.
	startLimit = 10 * time.Second
	// worker is how many syncs of one controller run at a time.
	worker = 1
)

// staleConditions are those of controllers that only former operators had. What these said last would stay for ever.
var staleConditions = []string{"TNFJobControllersDegraded"}

// related is what must-gather collects (rule R9.5).
var related = []configv1.ObjectReference{
	{Group: "operator.openshift.io", Resource: "etcds", Name: "cluster"},
	{Resource: "namespaces", Name: "openshift-config"},
	{Resource: "namespaces", Name: "openshift-config-managed"},
	{Resource: "namespaces", Name: "openshift-etcd-operator"},
	{Resource: "namespaces", Name: names.EtcdNamespace},
}

// Run runs the operator until ctx ends, and returns when all of its parts have ended. The caller holds the lease. Errors:
// ErrRestored, lease.ErrDeposed, or what cannot be started, such as a missing setting.
func Run(ctx context.Context, cc *controllercmd.ControllerContext, settings Settings) error {
	if err := settings.check(); err != nil {
		return err
	}
	// "Removed" means nothing for etcd; it is reported, and nothing is written (rule R9.5).
	management.SetOperatorNotRemovable()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	hedging := new(hedge)
	hedging.starting.Store(true)
	cc, err := fenced(ctx, hedging.wrap(cc), settings, stop)
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}
	c, err := newClients(cc)
	if err != nil {
		return err
	}
	etcd := etcdclient.New(settings.network().Etcd)
	defer etcd.Close()
	var record io.Writer
	if settings.Record != "" {
		file, err := openRecord(settings.Record)
		if err != nil {
			return fmt.Errorf("open the file for --record: %w", err)
		}
		defer file.Close()
		record = file
	}

	p, err := newParts(ctx, cc, c, etcd, settings, record, hedging)
	if err != nil {
		return err
	}
	shared, loop := p.shared, p.loop
	c.etcd = p.conditions.ForStaticPods(c.etcd)
	openShift := informersOf(c, "cluster")
	versions := status.NewVersionGetter()
	versions.SetVersion("raw-internal", settings.OperatorVersion)
	controllers := slices.Concat(
		operandControllers(ctx, shared, c, etcd, settings, p.observer.operand, openShift, versions),
		libraryControllers(ctx, cc, c, loop, openShift, versions),
		memberControllers(cc, c, etcd, settings, p))
	settings.network().Metrics.CustomMustRegister(metrics.New(loop, shared.Cached))
	settings.network().Metrics.MustRegister(certs.Metrics...)
	settings.network().Metrics.MustRegister(targetconfig.Heartbeat)

	// Informers are started after all controllers have asked for theirs.
	c.etcdInformers.Start(ctx.Done())
	openShift.Start(ctx.Done())
	p.cluster.Start(ctx)
	settings.Health.Watch(loop)
	go p.conditions.Run(ctx)
	runAll(ctx, p.cluster, loop, controllers)
	if cause := context.Cause(ctx); errors.Is(cause, ErrRestored) || errors.Is(cause, lease.ErrDeposed) {
		return cause
	}
	return nil
}

// parts are the loop, and what it shares with controllers.
type parts struct {
	cluster    *live.Observer
	observer   *observer
	loop       *pass.Loop
	conditions *pass.Status
	shared     *pass.Operator
	guards     *guard.Guards
}

// newParts starts nothing.
func newParts(ctx context.Context, cc *controllercmd.ControllerContext, c clients, etcd *etcdclient.Client, settings Settings,
	record io.Writer, hedging *hedge) (*parts, error) {
	network, operand := settings.network(), v1helpers.NewKubeInformersForNamespaces(c.kube, operandNamespace)
	configMaps := operand.ConfigMapLister().ConfigMaps(operandNamespace)
	p := &parts{guards: guard.NewGuards(settings.OperatorImage)}
	p.cluster = live.New(live.Config{
		Kubernetes: c.kube, OpenShiftConfig: c.config, OpenShiftOperator: c.operator, OpenShiftMachine: c.machine, Dynamic: c.dynamic,
		Etcd: etcd, Clock: cc.Clock, OperatorVersion: settings.OperatorVersion, GuardOutdated: p.guards.Outdated,
		AskHost: network.AskHost, AskLinks: network.AskLinks, AskVotes: network.AskVotes,
	})
	p.shared = &pass.Operator{
		Etcd: etcd, Recorder: cc.EventRecorder, Clock: cc.Clock,
		Cached:        configMaps,
		CallRecord:    c.kube.CoreV1().ConfigMaps(operandNamespace),
		MachineEvents: pass.NewMachineEvents(context.WithoutCancel(ctx), c.kube.CoreV1(), cc.EventRecorder.ComponentName()),
	}
	claimed := &claim{Observer: p.cluster, kube: c.kube, identity: settings.Identity, mayWrite: p.shared.MayWrite, clock: cc.Clock}
	p.observer = &observer{
		Observer: restored.Observer(claimed, etcd, c.kube.CoreV1()), hedge: hedging, operand: operand,
		strips: hook.NewStrips(cc.Clock), defragmentations: defrag.NewMemory(cc.Clock),
		comparisons: compare.NewMemory(cc.Clock, configMaps, operand.PodLister().Pods(operandNamespace)),
	}
	p.loop = pass.NewLoop(pass.LoopConfig{Observer: p.observer, Clock: cc.Clock, Record: record})
	p.conditions = pass.NewStatus(c.etcd, p.loop, c.patchStatus)
	p.shared.Source, p.shared.Client = p.loop, p.conditions
	return p, errors.Join(requireFields(network), requireFields(&p.cluster.Config), requireFields(p.shared, "Turns"))
}

// memberControllers returns the controllers that change, protect and report etcd's members.
func memberControllers(cc *controllercmd.ControllerContext, c clients, etcd *etcdclient.Client, settings Settings,
	p *parts) (controllers []factory.Controller) {
	shared, fresh := p.shared, leaseReader(cc, c.kube.CoordinationV1(), settings).Fresh
	for _, controller := range []pass.Controller{
		hook.NewWithClusterAPI(shared, c.machine.MachineV1beta1(), c.dynamic, p.observer.strips),
		guard.New(shared, c.kube, p.guards),
		changes.New(shared, etcd, fresh),
		defrag.New(shared, etcd, c.kube.CoreV1(), fresh, p.observer.defragmentations),
		leader.New(shared, etcd, c.kube.CoreV1(), fresh),
		compare.New(shared, etcd, p.observer.comparisons),
		endpoints.New(shared, c.kube.CoreV1()),
		stockConditions(),
		delayedBootstrap(shared, c.kube.CoreV1()),
		members.New(shared, c.kube.CoreV1()),
		ownDeployment(shared, c.kube.AppsV1().Deployments(cc.OperatorNamespace), settings.Environment),
		size.New(),
		holds.New(),
		restored.New(shared, c.kube.CoreV1()),
		restored.NewFormerWith(etcd, settings.network().Meet, cc.Clock),
		explanation.New(shared, c.kube.CoreV1()),
		metrics.NewHistory(shared, c.kube.CoreV1().ConfigMaps(operandNamespace)),
		backup.New(shared, settings.network().AskBackups),
	} {
		controllers = append(controllers, pass.New(shared, controller))
	}
	return controllers
}

// libraryControllers returns the controllers that every OpenShift operator has.
func libraryControllers(ctx context.Context, cc *controllercmd.ControllerContext, c clients, loop *pass.Loop,
	openShift configinformers.SharedInformerFactory, versions status.VersionGetter) []factory.Controller {
	return []factory.Controller{
		clusterOperatorStatus(ctx, cc, c, loop, versions),
		loglevel.NewClusterOperatorLoggingController(c.etcd, cc.EventRecorder),
		managementstatecontroller.NewOperatorManagementStateController(name, c.etcd, cc.EventRecorder),
		removeStaleConditions(c.etcd, cc.EventRecorder),
		unsupportedconfigoverridescontroller.NewUnsupportedConfigOverridesController(name, c.etcd, cc.EventRecorder),
		configobservation.New(configobservation.Config{Kubernetes: c.kube, OperatorClient: c.etcd, APIServers: openShift.Config().V1().APIServers(), Recorder: cc.EventRecorder}),
	}
}

// openRecord appends, so that an operator that is started again goes on in the same file. Only the operator's own user may read
// what a cluster is made of.
func openRecord(path string) (*os.File, error) {
	return os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
}

// runAll returns when the loop and all controllers have ended.
func runAll(ctx context.Context, observer *live.Observer, loop *pass.Loop, controllers []factory.Controller) {
	var running sync.WaitGroup
	running.Go(func() {
		limited, cancel := context.WithTimeout(ctx, startLimit)
		defer cancel()
		observer.WaitForCaches(limited)
		loop.Run(ctx)
	})
	for _, controller := range controllers {
		running.Go(func() { controller.Run(ctx, worker) })
	}
	running.Wait()
}

// operandControllers returns the controllers that make etcd's pods and certificates and bring them to the nodes.
func operandControllers(ctx context.Context, shared *pass.Operator, c clients, etcd *etcdclient.Client, settings Settings,
	operand v1helpers.KubeInformersForNamespaces, openShift configinformers.SharedInformerFactory, versions status.VersionGetter) []factory.Controller {
	pods := revisions.Config{
		Kubernetes: c.kube, Client: c.etcd, Operand: operand, Infrastructures: openShift.Config().V1().Infrastructures(),
		Versions: versions, Source: shared.Source, Recorder: shared.Recorder,
		LatestHasPod: func(p *pass.Pass) bool { return targetconfig.InLatestRevision(p, shared.Cached, settings.EtcdImage) },
	}
	cached := operand.InformersFor(operandNamespace).Core().V1()
	installs := installer.Config{
		Client: c.etcd, Pods: c.kube.CoreV1(), OperatorImage: settings.OperatorImage,
		ConfigMaps: cached.ConfigMaps().Lister(), Secrets: cached.Secrets().Lister(), AllPods: cached.Pods().Lister(),
		Synced: func() bool {
			return cached.ConfigMaps().Informer().HasSynced() && cached.Secrets().Informer().HasSynced() && cached.Pods().Informer().HasSynced()
		},
	}
	controllers := revisions.New(pods)
	for _, controller := range []pass.Controller{
		targetconfig.New(shared, c.kube.CoreV1(), settings.EtcdImage, etcd),
		installer.New(shared, installs),
		revisions.WithVersion(revisions.NewRevision(shared, pods), pods, settings.OperatorVersion, settings.OperandVersion,
			func(p *pass.Pass) []string { return installer.LackBuild(shared, installs, p) }),
		backup.NewRequests(shared, backup.RequestConfig{
			EtcdBackups: c.operator.OperatorV1alpha1().EtcdBackups(), Pods: c.kube.CoreV1(), OperatorImage: settings.OperatorImage,
			AllPods: cached.Pods().Lister(), Synced: cached.Pods().Informer().HasSynced,
			Unknown: backup.ReadUnknownFields(c.operator.OperatorV1alpha1().RESTClient()),
		}),
		backup.NewOffsite(shared, backup.OffsiteConfig{
			Core: c.kube.CoreV1(), Proxies: c.config.ConfigV1().Proxies(), Secrets: cached.Secrets().Lister(),
			Synced: func() bool {
				return cached.ConfigMaps().Informer().HasSynced() && cached.Secrets().Informer().HasSynced()
			},
		}),
		backup.NewSchedules(shared, c.operator.OperatorV1alpha1().EtcdBackups()),
		certs.NewWithKeys(shared, c.kube, operand.InformersFor(operandNamespace), settings.network().Meet, settings.Keys),
	} {
		controllers = append(controllers, pass.New(shared, controller))
	}
	operand.Start(ctx.Done())
	return controllers
}

func removeStaleConditions(client v1helpers.OperatorClient, recorder events.Recorder) factory.Controller {
	inner := staleconditions.NewRemoveStaleConditionsController(name, staleConditions, client, recorder)
	return pass.WhileManaged(client, time.Minute, inner).WithInformers(client.Informer()).ToController(inner.Name(), recorder)
}

// informersOf returns informers that hold only objects of one name. A cluster has dozens of ClusterOperators that change often,
// and the operator may read only its own.
func informersOf(c clients, name string) configinformers.SharedInformerFactory {
	return configinformers.NewSharedInformerFactoryWithOptions(c.config, resync,
		configinformers.WithTweakListOptions(func(options *metav1.ListOptions) {
			options.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, name).String()
		}))
}

func clusterOperatorStatus(ctx context.Context, cc *controllercmd.ControllerContext, c clients, source pass.Source, versions status.VersionGetter) factory.Controller {
	informers := informersOf(c, name)
	clusterOperators := informers.Config().V1().ClusterOperators()
	controller := status.NewClusterOperatorStatusController(
		name, related, c.config.ConfigV1(), clusterOperators, withoutRoutineWork{c.etcd}, versions, cc.EventRecorder, cc.Clock,
	).WithDegradedInertia(inertia)
	controller.WithRelatedObjectsFunc(func() (bool, []configv1.ObjectReference) { return relatedMachines(source.Latest()) })
	result := paced(controller, cc, func() string { return gist(withoutRoutineWork{c.etcd}, versions) },
		versions.VersionChangedChannel(), c.etcd.Informer(), clusterOperators.Informer())
	informers.Start(ctx.Done())
	return result
}

const (
	// statusPace is the least time between two writes of the ClusterOperator: while a machine is replaced, conditions change
	// several times a second, and each write makes an event as well.
	statusPace = 5 * time.Second
	// messagePace is that time while nothing but messages changes.
	messagePace = 30 * time.Second
)

// paced runs a controller when wake or one of the informers wakes it, but at most once in statusPace, and once in
// messagePace while gist returns the same.
func paced(inner factory.Controller, cc *controllercmd.ControllerContext, gist func() string, wake <-chan struct{},
	watched ...factory.Informer) factory.Controller {
	var last time.Time
	var shown string
	listen := func(ctx context.Context, s factory.SyncContext) error {
		for {
			select {
			case <-ctx.Done():
				return nil
			case <-wake:
				s.Queue().Add(factory.DefaultQueueKey)
			}
		}
	}
	return factory.New().WithInformers(watched...).WithPostStartHooks(listen).ResyncEvery(time.Minute).WithSync(func(ctx context.Context, s factory.SyncContext) error {
		now, present, pace := cc.Clock.Now(), gist(), statusPace
		if present == shown {
			pace = messagePace
		}
		if wait := last.Add(pace).Sub(now); wait > 0 {
			s.Queue().AddAfter(s.QueueKey(), min(wait, statusPace))
			return nil
		}
		err := inner.Sync(ctx, s)
		if last = now; err == nil {
			shown = present
		}
		return requeueOnConflict(err)
	}).ToController(inner.Name(), cc.EventRecorder)
}

// requeueOnConflict tries again after a conflict, and reports no error. Conflicts are normal while one operator takes over from
// another.
func requeueOnConflict(err error) error {
	if apierrors.IsConflict(err) {
		return factory.SyntheticRequeueError
	}
	return err
}

// relatedMachines refers to every control-plane Machine, so that must-gather collects those and no worker's; known is
// false while they are not all known. It adds the ControlPlaneMachineSet if that exists: `oc adm inspect` fails for a
// related object that does not.
func relatedMachines(p *pass.Pass) (known bool, references []configv1.ObjectReference) {
	if p == nil || p.Snapshot.MachineList == facts.Unknown {
		return false, nil
	}
	for _, m := range p.Snapshot.Machines {
		name := string(m.Name)
		hasTwin := slices.ContainsFunc(p.Objects.Machines.Items, func(m machinev1beta1.Machine) bool { return m.Name == name })
		if !m.ClusterAPI || hasTwin {
			references = append(references, configv1.ObjectReference{
				Group: "machine.openshift.io", Resource: "machines", Namespace: names.MachineNamespace, Name: name,
			})
		}
		if p.Objects.InClusterAPI(name) {
			references = append(references, configv1.ObjectReference{
				Group: clusterapi.Group, Resource: "machines", Namespace: clusterapi.Namespace, Name: name,
			})
		}
	}
	slices.SortStableFunc(references, func(a, b configv1.ObjectReference) int { return strings.Compare(a.Name, b.Name) })
	if p.Objects.ControlPlaneMachineSet.Exists.Holds() {
		references = append(references, configv1.ObjectReference{
			Group: "machine.openshift.io", Resource: "controlplanemachinesets", Namespace: names.MachineNamespace, Name: "cluster",
		})
	}
	return true, references
}

func leaseReader(cc *controllercmd.ControllerContext, leases coordinationv1.LeasesGetter, settings Settings) lease.Reader {
	namespace := cmp.Or(settings.LeaseNamespace, cc.OperatorNamespace)
	return lease.Reader{
		Client: leases.Leases(namespace), Name: settings.LeaseName, Identity: settings.Identity, Clock: cc.Clock,
	}
}
