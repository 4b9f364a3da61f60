package live

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	configclient "github.com/openshift/client-go/config/clientset/versioned"
	machineclient "github.com/openshift/client-go/machine/clientset/versioned"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// Config is what an Observer is made from. All but Dynamic, AskHost, AskLinks, AskVotes, OperatorVersion, GuardOutdated and Memory must be set.
type Config struct {
	Kubernetes        kubernetes.Interface
	OpenShiftConfig   configclient.Interface
	OpenShiftOperator operatorclient.Interface
	OpenShiftMachine  machineclient.Interface
	Etcd              *etcdclient.Client
	// Dynamic reads the Machines of Cluster API. Nil: the cluster is taken to have none.
	Dynamic dynamic.Interface
	// AskHost asks a host why its etcd is down, and how much room its disk has. Nil: no host is asked.
	AskHost AskHost
	// AskLinks asks which member reaches which. Nil: links are not observed, and healthy members count as linked.
	AskLinks AskLinks
	// AskVotes asks a host for Raft's own configuration. Nil: every listed voter is taken to vote.
	AskVotes AskVotes
	// Clock also counts how long something was observed, so it should have a monotonic reading, as clock.RealClock has.
	Clock clock.Clock
	// OperatorVersion is the version that the operator ships, which ClusterOperator etcd must report (rule R7.5); empty
	// when it is not known.
	OperatorVersion string
	// GuardOutdated reports whether image, probe, host name or service account of a guard pod differ from the wanted ones
	// (rule R7.4). Nil: none does.
	GuardOutdated func(*corev1.Pod) bool
	// Memory counts how long something was observed; nil for a new one that begins with this Observer.
	Memory *observe.Memory
}

// Observer observes one cluster. Observe is for one caller at a time.
type Observer struct {
	Config
	caches
	memberWatcher *memberWatcher
	lastLinks     atomic.Pointer[lastLinks]
	// receiving is the learner that was receiving a snapshot in the last observation; 0 for none.
	receiving facts.MemberID
	// neededAPIServerPods is of the last observation. The next one then lists those pods while it reads etcd.
	neededAPIServerPods bool
	// configs are the ConfigMaps config-<revision> that API servers run; they never change.
	configs  atomic.Pointer[map[string]*corev1.ConfigMap]
	onChange func()
	// votes is Etcd.Votes of the last observation that had a member list.
	votes map[facts.MemberID]facts.Fact
}

// New returns an Observer that has read nothing yet.
func New(config Config) *Observer {
	if config.Memory == nil {
		config.Memory = observe.NewMemory(config.Clock.Now)
	}
	o := &Observer{Config: config, onChange: func() {}}
	o.configs.Store(new(map[string]*corev1.ConfigMap))
	o.caches, o.memberWatcher = o.newCaches(), newMemberWatcher(o)
	return o
}

// OnChange registers changed. It is called when an object changes in something that a Snapshot holds or the operator obeys, when a
// cache begins or ceases to know its objects, when a voter that served is gone, and when a link breaks or heals.
// Heartbeats and other changes that carry no fact call nobody. changed must return quickly; call OnChange once, before Start.
func (o *Observer) OnChange(changed func()) { o.onChange = changed }

// Start fills the caches and watches the serving voters, until ctx ends. It returns at once; what a
// cache does not know yet is unknown.
func (o *Observer) Start(ctx context.Context) {
	o.memberWatcher.ctx = ctx
	if o.AskLinks != nil {
		go o.watchLinks(ctx)
	}
	for _, c := range o.all {
		go c.run(ctx)
	}
}

// WaitForCaches returns when all caches know their objects, or that there are none, and at the latest when ctx ends. A
// pass made before that is safe, but reports that everything is unknown.
func (o *Observer) WaitForCaches(ctx context.Context) {
	_ = wait.PollUntilContextCancel(ctx, 50*time.Millisecond, true, func(context.Context) (bool, error) {
		// The roles of the last release do not allow reading the configuration of openshift-apiserver.
		return !slices.ContainsFunc(o.all, func(c anyCache) bool { return c != o.apiServerConfig && !c.hasSynced() }), nil
	})
}
