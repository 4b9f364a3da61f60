package world

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/installed"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/payload"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/player"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/etcd"
	labfacts "github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/targetconfig"
)

const (
	etcdNamespace, operatorNamespace = installed.Namespace, "openshift-etcd-operator"
	// syncInterval is how often kubelets and controllers look at what they keep.
	syncInterval = 250 * time.Millisecond
	// warmUp is how long the cluster runs before the scenario begins.
	warmUp = 25 * time.Second
	// mostWrites caps the load: a simulation says nothing about speed.
	mostWrites = 12
	// TraceFile has a line for each request of the operator, and for each fault.
	TraceFile = "trace.log"
)

type world struct {
	*etcd.Cluster
	scenario     *scenario.Scenario
	store        *api.Store
	folder       string
	trace, audit *bufio.Writer

	hosts     []*host
	endpoints *corev1.ConfigMap
	// damaged links are by the names of the host that connects and of its peer. heldOff are hosts that do not boot.
	damaged map[[2]string]network.Damage
	heldOff map[string]bool

	// outside is whatever runs on no host: the player, the API server and the stand-ins.
	outside       *process
	operators     []*process
	lastPID       int
	interceptions []*interception
	// due has the timers of the stand-ins; see after.
	due map[timer]time.Time
}

// Play plays a scenario, and leaves a recording in config.Folder. The operator's goroutines cannot all be stopped, so
// the process must exit afterwards.
func Play(s *scenario.Scenario, config player.Config) error {
	// The recording begins at a full hour, so that its times are easy to find in the logs.
	time.Sleep(time.Hour - warmUp)
	w := &world{
		scenario: s, store: api.NewStore(), folder: config.Folder,
		damaged: map[[2]string]network.Damage{}, heldOff: map[string]bool{}, due: map[timer]time.Time{},
	}
	w.Cluster, w.outside = &etcd.Cluster{Link: w.raftLink, MaxLearners: 8}, &process{world: w}
	audit := apiserver.NewAudit(filepath.Dir(filepath.Join(w.folder, history.RequestsFile)))
	if err := audit.WritePolicy(); err != nil {
		return err
	}
	w.audit, w.trace = bufio.NewWriter(must(os.Create(audit.Path()))), bufio.NewWriter(must(os.Create(filepath.Join(w.folder, TraceFile))))
	var addresses []string
	w.Do(func() { addresses = w.install(config.Manifests) })
	ctx := context.Background()
	go w.Run(ctx)
	go w.keep(ctx)
	go w.keepAPIServers(ctx)
	time.Sleep(warmUp - 2*time.Second)
	w.Do(func() { w.store.Put(must(payload.Deployment(config.Manifests, "operator"))) })
	time.Sleep(2 * time.Second)

	connect := func(address string) (*clientv3.Client, error) { return w.Connect(w.outside, address).Client(), nil }
	config.MostWrites = mostWrites
	err := player.PlayOn(ctx, player.Target{
		API: w.store.Config(w.outside), Addresses: addresses, Member: connect, Connect: connect,
		Ask:          func(r control.Request) (err error) { w.Do(func() { err = w.act(r) }); return err },
		CreateHost:   func(name, role, _ string) error { w.Do(func() { w.newHost(name, role) }); return nil },
		Processes:    func() []labfacts.Process { return read(w, w.etcdProcesses) },
		FindOperator: w.findOperator, Signal: w.signal, Intercept: w.intercept,
		Usage: func(pid int) (history.Usage, error) { return history.Usage{}, w.signal(pid, 0) },
		Monitoring: func(context.Context, time.Time) history.Monitoring {
			return history.Monitoring{Absent: "Prometheus is not simulated"}
		},
	}, s, config, io.Discard)
	if errors.Is(err, player.ErrStopped) {
		// The verdict says why.
		err = nil
	}
	return read(w, func() error { return errors.Join(err, w.audit.Flush(), w.trace.Flush()) })
}

// must is for errors after which nothing can be simulated.
func must[T any](value T, err error) T {
	utilruntime.Must(err)
	return value
}

// read takes the lock, and wakes nobody.
func read[T any](w *world, get func() T) (value T) {
	_ = w.Await(context.Background(), func() (bool, error) { value = get(); return true, nil })
	return value
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}

// about returns between d and twice as much.
func about(d time.Duration) time.Duration { return d + rand.N(d) }

type timer struct {
	uid  types.UID
	what string
}

// after reports whether about d has passed since it was first asked that about an object, and then starts again.
func (w *world) after(o metav1.Object, what string, d time.Duration) bool {
	key := timer{o.GetUID(), what}
	w.due[key] = cmp.Or(w.due[key], time.Now().Add(about(d)))
	if time.Now().Before(w.due[key]) {
		return false
	}
	delete(w.due, key)
	return true
}

func (w *world) log(words ...any) {
	fmt.Fprintln(w.trace, append([]any{time.Now().Format("15:04:05.000")}, words...)...)
}

// keep runs kubelets and controllers. What they write needs etcd, and one round that hangs does not delay the next.
func (w *world) keep(ctx context.Context) {
	for sleep(ctx, syncInterval) == nil {
		w.Do(func() {
			_ = w.trace.Flush() // Play reports the error.
			for _, h := range w.hosts {
				h.checkForGateway()
				if h.hasKubelet() {
					h.syncEtcdPod()
				}
			}
		})
		go func() {
			if w.throughEtcd(ctx, true, func() {}) == nil {
				w.Do(w.reconcile)
			}
		}()
	}
}

// install makes a cluster at revision 1 from the lab's own objects, and returns the addresses of its members.
func (w *world) install(manifests string) (addresses []string) {
	s := w.scenario
	cluster := payload.Cluster{
		ID: "simulation", Name: "lab", Version: payload.Version, Topology: "HighlyAvailable", APIServer: "https://api.invalid",
		ControlPlanes: s.ControlPlanes - s.Arbiters, Arbiters: s.Arbiters, Workers: s.Workers, Installed: time.Now().Format(time.RFC3339),
	}
	if s.ControlPlanes == 1 {
		cluster.Topology = "SingleReplica"
	} else if s.Arbiters > 0 {
		cluster.Topology = "HighlyAvailableArbiter"
	}
	for _, family := range w.families() {
		cluster.MachineNetworks, cluster.ServiceNetworks = append(cluster.MachineNetworks, family.machines), append(cluster.ServiceNetworks, family.services)
	}
	pod := must(targetconfig.Pod(installed.Settings(w.families()[0] == families["ipv6"])))
	earlier, endpoints := must(installed.New(w.folder, "", pod, time.Now())), map[string]string{}
	for role, count := range map[string]int{"master": cluster.ControlPlanes, "arbiter": s.Arbiters, "worker": s.Workers} {
		for i := range count {
			h := w.newHost(fmt.Sprint(role, "-", i), role)
			w.store.Load(payload.Machine(h.name, role, fmt.Sprint("zone-", i%3)))
			if role != "worker" {
				h.data = etcd.NewData(facts.MemberID(0xa0 + len(addresses)))
				endpoints[h.data.ID.String()], addresses = h.address, append(addresses, h.address)
				utilruntime.Must(earlier.Issue(h.name, h.addresses))
			}
		}
	}
	for _, o := range slices.Concat(must(payload.ReadFolder(manifests)), must(cluster.Objects()), earlier.Objects(endpoints)) {
		switch o.GetKind() {
		case "Deployment":
			continue
		case "ClusterOperator":
			delete(o.Object, "status")
		case "Etcd":
			o.Object["status"] = map[string]any{"latestAvailableRevision": int64(1)}
		}
		w.store.Load(o)
	}
	for _, h := range w.hosts {
		if h.data != nil {
			for _, address := range addresses {
				h.cluster.Endpoints = append(h.cluster.Endpoints, members.ClientURL(address))
			}
			utilruntime.Must(h.install(1))
			h.startEtcdPod()
			h.pod.process, h.pod.etcd = h.newProcess(), w.Start(h.name, h.address, h.data)
		}
	}
	w.Bootstrap()
	return addresses
}
