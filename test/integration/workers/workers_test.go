//go:build integration

package workers

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	configclient "github.com/openshift/client-go/config/clientset/versioned"
	machineclient "github.com/openshift/client-go/machine/clientset/versioned"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned"
	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"github.com/openshift/library-go/pkg/operator/events"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/component-base/metrics"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/operator"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/health"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
	"github.com/openshift/cluster-etcd-operator/test/integration/kube"
)

const (
	workers           = 2000
	atOnce            = 16
	machineNamespace  = "openshift-machine-api"
	operatorNamespace = "openshift-etcd-operator"
	workerPrefix      = "worker-"
	allowedHeap       = 1 << 20
	// patience is generous: a busy machine is no fault.
	patience = 3 * time.Minute
)

// cluster is a real API server with three control-plane hosts.
type cluster struct {
	t        *testing.T
	config   *rest.Config
	nodes    kubernetes.Interface
	machines machineclient.Interface
	// record is the operator's file of passes.
	record string
	// aboutWorkers counts the reads from the API server in which the operator got the name of a worker.
	aboutWorkers atomic.Int64
}

func TestWorkersCostTheOperatorNothing(t *testing.T) {
	started, err := kube.Start(t.Context())
	if started != nil {
		t.Cleanup(started.Stop)
	}
	if err != nil {
		t.Fatal(err)
	}
	config := started.Config
	c := &cluster{
		t: t, config: config, nodes: kubernetes.NewForConfigOrDie(config), machines: machineclient.NewForConfigOrDie(config),
		record: filepath.Join(t.TempDir(), "passes.jsonl"),
	}
	for i := range 3 {
		c.host(fmt.Sprintf("master-%d", i), fmt.Sprintf("192.0.2.%d", i+1), "node-role.kubernetes.io/master", "master")
	}
	c.runOperator()
	c.wait("all controllers run", func() error {
		etcd, err := operatorclient.NewForConfigOrDie(config).OperatorV1().Etcds().Get(t.Context(), "cluster", metav1.GetOptions{})
		if err == nil && len(etcd.Status.NodeStatuses) != 3 {
			err = fmt.Errorf("the node statuses are %v", etcd.Status.NodeStatuses)
		}
		return err
	})
	c.cordonAndWait("master-0")
	before := inUse()

	c.each(func(i int) {
		c.host(workerName(i), fmt.Sprintf("198.51.100.%d", i%250+1), "node-role.kubernetes.io/worker", "worker")
	})
	c.each(c.heartbeat)
	c.cordonAndWait("master-1")
	with := inUse()

	t.Logf("the heap of the process has %d KiB without workers, and %d KiB with %d", before>>10, with>>10, workers)
	if grown := with - before; grown > allowedHeap {
		t.Errorf("%d workers cost %d bytes of heap, want at most %d", workers, grown, allowedHeap)
	}
	if n := c.aboutWorkers.Load(); n > 0 {
		t.Errorf("the API server told the operator about workers %d times", n)
	}
}

// runOperator runs all controllers and caches until the test ends. etcd is a fake, and the hosts do not answer.
func (c *cluster) runOperator() {
	const identity = "operator"
	ctx, singleton := c.t.Context(), metav1.ObjectMeta{Name: "cluster"}
	resource := &operatorv1.Etcd{ObjectMeta: singleton}
	resource.Spec.ManagementState = operatorv1.Managed
	held := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: lease.DefaultName}, Spec: coordinationv1.LeaseSpec{HolderIdentity: new(identity)}}
	var errs [3]error
	_, errs[0] = operatorclient.NewForConfigOrDie(c.config).OperatorV1().Etcds().Create(ctx, resource, metav1.CreateOptions{})
	_, errs[1] = configclient.NewForConfigOrDie(c.config).ConfigV1().Infrastructures().Create(ctx, &configv1.Infrastructure{ObjectMeta: singleton}, metav1.CreateOptions{})
	_, errs[2] = c.nodes.CoordinationV1().Leases(operatorNamespace).Create(ctx, held, metav1.CreateOptions{})
	if err := errors.Join(errs[:]...); err != nil {
		c.t.Fatal(err)
	}

	config := rest.CopyConfig(c.config)
	config.Wrap(c.countWorkers)
	cc := &controllercmd.ControllerContext{
		Clock: clock.RealClock{}, KubeConfig: config, ProtoKubeConfig: config, OperatorNamespace: operatorNamespace,
		EventRecorder: events.NewLoggingEventRecorder(identity, clock.RealClock{}),
	}
	etcd, silent := etcdclienttest.New(c.t, etcdclienttest.Options{}), errors.New("the host does not answer")
	settings := operator.Settings{
		Identity: identity, LeaseName: lease.DefaultName, Record: c.record, Health: health.New(health.Config{Clock: cc.Clock}),
		Environment: operator.EnvironmentFrom(func(string) string { return "test" }),
		Network: &operator.Network{
			Etcd: etcdclient.Config{TLS: etcd.TLS(), Dial: etcd.Dial}, Metrics: metrics.NewKubeRegistry(),
			AskHost:    func(context.Context, string) (facts.HostStatus, error) { return facts.HostStatus{}, silent },
			AskLinks:   func(context.Context, []etcdclient.Member) []facts.Link { return nil },
			AskVotes:   func(context.Context, string) (serve.Votes, error) { return serve.Votes{}, silent },
			AskBackups: func(context.Context, string) (backup.Status, error) { return backup.Status{}, silent },
			Meet:       func(context.Context, string, tls.Certificate) (*x509.Certificate, error) { return nil, silent },
		},
	}
	var running sync.WaitGroup
	c.t.Cleanup(running.Wait)
	running.Go(func() {
		if err := operator.Run(ctx, cc, settings); err != nil {
			c.t.Errorf("run the operator: %v", err)
		}
	})
}

// cordonAndWait returns when a pass has seen the cordon, and so all earlier changes of Nodes.
func (c *cluster) cordonAndWait(name string) {
	c.t.Helper()
	if _, err := c.nodes.CoreV1().Nodes().Patch(c.t.Context(), name, types.MergePatchType, []byte(`{"spec":{"unschedulable":true}}`), metav1.PatchOptions{}); err != nil {
		c.t.Fatal(err)
	}
	c.wait("a pass sees the cordon of "+name, func() error {
		passes, err := os.ReadFile(c.record)
		for line := range bytes.Lines(passes) {
			var pass struct{ Snapshot facts.Snapshot }
			if json.Unmarshal(line, &pass) != nil {
				continue // It is being written.
			}
			if n := facts.NewView(&pass.Snapshot).Node(facts.NodeName(name)); n != nil && n.Cordoned {
				return nil
			}
		}
		return errors.Join(err, errors.New("none has"))
	})
}

// inUse returns the bytes of the heap that are in use after garbage is gone, finalizers' included.
func inUse() int64 {
	var stats runtime.MemStats
	for range 3 {
		runtime.GC()
	}
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

func workerName(i int) string { return fmt.Sprintf("%s%04d", workerPrefix, i) }

// host makes a Node and its Machine.
func (c *cluster) host(name, address, label, role string) {
	addresses := []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: address}}
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{label: ""}}}
	node, err := c.nodes.CoreV1().Nodes().Create(c.t.Context(), node, metav1.CreateOptions{})
	if err == nil {
		node.Status.Addresses = addresses
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		for i := range 50 {
			node.Status.Images = append(node.Status.Images, corev1.ContainerImage{Names: []string{fmt.Sprintf("images.example/of-some-length/number-%d@sha256:%064d", i, i)}})
		}
		_, err = c.nodes.CoreV1().Nodes().UpdateStatus(c.t.Context(), node, metav1.UpdateOptions{})
	}
	if err != nil {
		c.t.Errorf("make Node %s: %v", name, err)
		return
	}
	machine := &machinev1beta1.Machine{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"machine.openshift.io/cluster-api-machine-role": role}}}
	of := c.machines.MachineV1beta1().Machines(machineNamespace)
	machine, err = of.Create(c.t.Context(), machine, metav1.CreateOptions{})
	if err == nil {
		machine.Status.NodeRef, machine.Status.Addresses = &corev1.ObjectReference{Name: name}, addresses
		_, err = of.UpdateStatus(c.t.Context(), machine, metav1.UpdateOptions{})
	}
	if err != nil {
		c.t.Errorf("make Machine %s: %v", name, err)
	}
}

// heartbeat changes the status of a worker's Node and Machine.
func (c *cluster) heartbeat(i int) {
	now := time.Now().UTC().Format(time.RFC3339)
	node := fmt.Sprintf(`{"status":{"conditions":[{"type":"Ready","status":"True","lastHeartbeatTime":%q,"reason":"Beat%d"}]}}`, now, i)
	if _, err := c.nodes.CoreV1().Nodes().PatchStatus(c.t.Context(), workerName(i), []byte(node)); err != nil {
		c.t.Errorf("beat of Node %s: %v", workerName(i), err)
	}
	machine := fmt.Sprintf(`{"status":{"lastUpdated":%q}}`, now)
	if _, err := c.machines.MachineV1beta1().Machines(machineNamespace).Patch(c.t.Context(), workerName(i), types.MergePatchType, []byte(machine), metav1.PatchOptions{}, "status"); err != nil {
		c.t.Errorf("beat of Machine %s: %v", workerName(i), err)
	}
}

// each does something for every worker, several at a time.
func (c *cluster) each(do func(int)) {
	var tasks sync.WaitGroup
	next := atomic.Int64{}
	for range atOnce {
		tasks.Go(func() {
			for i := next.Add(1) - 1; i < workers && !c.t.Failed(); i = next.Add(1) - 1 {
				do(int(i))
			}
		})
	}
	tasks.Wait()
	if c.t.Failed() {
		c.t.FailNow()
	}
}

func (c *cluster) wait(what string, try func() error) {
	c.t.Helper()
	deadline := time.NewTimer(patience)
	defer deadline.Stop()
	again := time.NewTicker(100 * time.Millisecond)
	defer again.Stop()
	for {
		err := try()
		if err == nil {
			return
		}
		select {
		case <-again.C:
		case <-deadline.C:
			c.t.Fatalf("it did not come to this: %s: %v", what, err)
		}
	}
}

// countWorkers looks at every answer, also at those of watches.
func (c *cluster) countWorkers(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		answer, err := next.RoundTrip(r)
		if err == nil {
			answer.Body = countingBody{answer.Body, &c.aboutWorkers}
		}
		return answer, err
	})
}

type countingBody struct {
	io.ReadCloser
	aboutWorkers *atomic.Int64
}

func (b countingBody) Read(into []byte) (int, error) {
	n, err := b.ReadCloser.Read(into)
	if bytes.Contains(into[:n], []byte(workerPrefix)) {
		b.aboutWorkers.Add(1)
	}
	return n, err
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }
