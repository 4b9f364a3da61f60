package world

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"path/filepath"
	"syscall"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	"github.com/openshift/library-go/pkg/config/leaderelection"
	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"github.com/openshift/library-go/pkg/crypto"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/component-base/metrics"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/operator"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/health"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
)

// volumeDelay is how long the kubelet takes to bring a changed Secret or ConfigMap into a pod.
const volumeDelay = 20 * time.Second

// startOperator makes this process the operator of a pod.
func (p *process) startOperator(pod *corev1.Pod) {
	p.pod, p.operators = pod.Name, append(p.operators, p)
	p.log("operator", p.pid, "starts on", p.host.name)
	var mounted time.Time
	var own *x509.Certificate
	var trusted *bundle
	p.credentials = func() (*x509.Certificate, *bundle) {
		if time.Since(mounted) > volumeDelay && p.host.hasKubelet() {
			mounted, own = time.Now(), cmp.Or(p.readCertificate(operatorNamespace, "etcd-client"), own)
			trusted = cmp.Or(p.readBundles(operatorNamespace, "etcd-ca-bundle")["ca-bundle.crt"], trusted)
		}
		return own, trusted
	}
	p.credentials()
	environment := operator.EnvironmentFrom(func(name string) string {
		return facts.First(pod.Spec.Containers[0].Env, func(v corev1.EnvVar) bool { return v.Name == name }).Value
	})
	go func() {
		err := p.runOperator(p.ctx, environment)
		p.Do(func() { p.log("operator", p.pid, "exits:", err); p.kill() })
	}()
}

// runOperator does what the operator's command does, apart from its flags and its HTTPS server.
func (p *process) runOperator(ctx context.Context, environment operator.Environment) error {
	const component = "openshift-cluster-etcd-operator"
	config := p.store.Config(p)
	kube := kubernetes.NewForConfigOrDie(config)
	recorder := events.NewKubeRecorderWithOptions(kube.CoreV1().Events(operatorNamespace), events.RecommendedClusterSingletonCorrelatorOptions(),
		component, &corev1.ObjectReference{Kind: "Deployment", Namespace: operatorNamespace, Name: "etcd-operator"}, clock.RealClock{})
	cc := &controllercmd.ControllerContext{
		Clock: clock.RealClock{}, KubeConfig: config, ProtoKubeConfig: config, EventRecorder: recorder, OperatorNamespace: operatorNamespace,
	}
	settings := operator.Settings{
		Identity: lease.PodIdentity(p.pod), LeaseName: lease.DefaultName, Record: filepath.Join(p.folder, history.PassesFile),
		Health: health.New(health.Config{Clock: cc.Clock}), Environment: environment, Keys: crypto.ECDSAKeyPairGenerator{Curve: crypto.P256},
		Network: &operator.Network{
			Etcd: etcdclient.Config{Dial: p.Dialer(p)}, AskHost: p.askStatus, AskLinks: p.askLinks, AskVotes: p.askVotes,
			AskBackups: p.askBackups, Meet: p.meet, Metrics: metrics.NewKubeRegistry(),
		},
	}
	var times configv1.LeaderElection
	if p.scenario.ShortLease {
		times.LeaseDuration.Duration, times.RenewDeadline.Duration, times.RetryPeriod.Duration = 15*time.Second, 10*time.Second, 3*time.Second
	}
	times = leaderelection.LeaderElectionDefaulting(times, operatorNamespace, lease.DefaultName)
	election := must(leaderelection.ToLeaderElectionWithLease(config, times, component, settings.Identity))
	return lease.Lead(ctx, election, kube.CoreV1().Pods(operatorNamespace), func(ctx context.Context) error {
		return operator.Run(ctx, cc, settings)
	})
}

// askBackups always finds a recent one: backups are not simulated.
func (p *process) askBackups(ctx context.Context, address string) (backup.Status, error) {
	return askHost(ctx, p, "backups", address, func(context.Context, *host, *etcdPod) backup.Status {
		return backup.Status{Newest: &backup.Manifest{Time: time.Now().Truncate(time.Hour)}, Outcome: backup.Outcome{Reason: reason.BackupsCurrent}}
	})
}

func (p *process) meet(ctx context.Context, hostAndPort string, own tls.Certificate) (*x509.Certificate, error) {
	address, port, _ := net.SplitHostPort(hostAndPort)
	leaf := install.Leaves[map[string]int{"2380": 0, "2379": 1, "9979": 2}[port]]
	type handshake struct {
		presented *x509.Certificate
		err       error
	}
	result, err := askHost(ctx, p, "handshake", address, func(_ context.Context, h *host, pod *etcdPod) handshake {
		return read(p.world, func() handshake {
			if leaf.Bundle == serverBundle && !pod.etcd.Serves() {
				return handshake{nil, syscall.ECONNREFUSED}
			}
			return handshake{h.certificates[leaf.Kind], pod.bundles[leaf.Bundle].verify(must(x509.ParseCertificate(own.Certificate[0])))}
		})
	})
	return result.presented, cmp.Or(err, result.err)
}

// findOperator takes the lock.
func (w *world) findOperator(other int) (int, error) {
	p := read(w, func() *process {
		return facts.First(w.operators, func(p *process) bool { return !p.exited && p.pid != other })
	})
	if p == nil {
		return 0, syscall.ESRCH
	}
	return p.pid, nil
}

// signal takes the lock.
func (w *world) signal(pid int, signal syscall.Signal) (err error) {
	w.Do(func() {
		switch p := facts.First(w.operators, func(p *process) bool { return !p.exited && p.pid == pid }); {
		case p == nil:
			err = syscall.ESRCH
		case signal == syscall.SIGKILL:
			p.kill()
		case signal == syscall.SIGTERM:
			p.terminate()
		case signal != 0:
			p.paused = signal == syscall.SIGSTOP
		}
	})
	return err
}
