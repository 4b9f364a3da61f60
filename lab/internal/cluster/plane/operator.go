package plane

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/payload"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

const (
	operatorNamespace = "openshift-etcd-operator"
	operatorAccount   = "etcd-operator"
	// tokenLife is longer than labs live.
	tokenLife = 48 * time.Hour
)

// Where an operator's pod finds what it needs to reach etcd.
const (
	runDir             = "/run"
	etcdClientDir      = runDir + "/secrets/etcd-client"
	etcdCADir          = runDir + "/configmaps/etcd-ca"
	operatorConfigFile = runDir + "/configmaps/config/config.yaml"
	// In a cluster the pod has its token instead.
	operatorKubeconfigFile = runDir + "/secrets/operator.kubeconfig"
)

// operatorConfig shortens the lease: after a kill the next one waits for it to
// expire, which takes more than two minutes by default.
const operatorConfig = `apiVersion: operator.openshift.io/v1alpha1
kind: GenericOperatorConfig
leaderElection:
  leaseDuration: 15s
  renewDeadline: 10s
  retryPeriod: 3s
`

// otherEnvironment is a file in the work folder with variables for the next start of the
// operator, as an upgrade brings them.
const otherEnvironment = "operator.environment"

// Delays before an operator that ended is started again, as a kubelet would.
const (
	firstRestartDelay = time.Second
	lastRestartDelay  = 30 * time.Second
	// A run of that length counts as a good one.
	goodRun = time.Minute
)

// mountRun gives the lab a /run of its own, with what an operator's pod has
// mounted there. The machine's sockets are out of sight.
func (p *Plane) mountRun() error {
	for _, dir := range []string{runDir, "/var/run"} {
		if strings.HasPrefix(p.options.Work+"/", dir+"/") || strings.HasPrefix(p.options.Programs+"/", dir+"/") {
			return fmt.Errorf("neither the work folder nor the programs can be below %s, which the lab covers", dir)
		}
	}
	if err := unix.Mount("run", runDir, "tmpfs", unix.MS_NOSUID|unix.MS_NODEV, "mode=755,size=4m"); err != nil {
		return fmt.Errorf("mount %s: %w", runDir, err)
	}
	for _, dir := range []string{etcdClientDir, etcdCADir} {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return fmt.Errorf("make a folder for the operator: %w", err)
		}
	}
	return writeBelow(operatorConfigFile, []byte(operatorConfig))
}

func writeBelow(path string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return fmt.Errorf("provide %s: %w", path, err)
	}
	if err := os.WriteFile(path, data, 0o600); err != nil {
		return fmt.Errorf("provide %s: %w", path, err)
	}
	return nil
}

func (p *Plane) token(ctx context.Context, namespace, account string) (string, error) {
	seconds := int64(tokenLife.Seconds())
	token, err := p.client.CoreV1().ServiceAccounts(namespace).CreateToken(ctx, account,
		&authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: &seconds}}, metav1.CreateOptions{})
	if err != nil {
		return "", fmt.Errorf("get a token for %s: %w", account, err)
	}
	return token.Status.Token, nil
}

// giveOperatorToken writes a kubeconfig with which the operator is its service
// account, and has the rights of its manifests and no others.
func (p *Plane) giveOperatorToken(ctx context.Context) error {
	token, err := p.token(ctx, operatorNamespace, operatorAccount)
	if err != nil {
		return err
	}
	config, err := certs.TokenKubeconfig("https://"+operatorAPI, p.kubeAuthority.Certificate, token)
	if err != nil {
		return err
	}
	return writeBelow(operatorKubeconfigFile, config)
}

// keepOperator runs the operator and starts it again whenever it ends: it is
// meant to end when it loses its lease, and scenarios kill it.
func (p *Plane) keepOperator(ctx context.Context) error {
	if err := p.giveOperatorToken(ctx); err != nil {
		return err
	}
	if err := p.operatorWay.heal(); err != nil {
		return err
	}
	go p.watchAudit(ctx)
	environment := []string{
		"IMAGE=etcd", "OPERATOR_IMAGE=" + p.firstImage(), "POD_NAME=etcd-operator", "OPENSHIFT_PROFILE=web",
		"OPERATOR_IMAGE_VERSION=" + payload.Version,
		"OPERAND_IMAGE_VERSION=" + payload.Version,
		"RELEASE_VERSION=" + payload.Version,
	}
	operator := &child{
		name: "operator",
		arguments: []string{
			"operator",
			"--config=" + operatorConfigFile,
			"--kubeconfig=" + operatorKubeconfigFile,
			"--namespace=" + operatorNamespace,
			"--record=" + p.record(),
		},
	}
	ended := make(chan error, 1)
	start := func() error {
		other, err := os.ReadFile(filepath.Join(p.options.Work, otherEnvironment))
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("read the operator's variables: %w", err)
		}
		operator.environment = slices.Concat(environment, strings.Fields(string(other)))
		operator.program = p.options.Operator
		if lastValue(operator.environment, "OPERATOR_IMAGE") == releasedImage {
			operator.program = filepath.Join(p.options.Release, operatorProgram)
		}
		return p.start(operator, func(err error) { ended <- err })
	}
	began := time.Now()
	if p.operatorStopped() != nil {
		ended <- nil
	} else if err := start(); err != nil {
		return err
	}
	go func() {
		delay := firstRestartDelay
		for {
			select {
			case <-ctx.Done():
				return
			case err := <-ended:
				var crash *CrashError
				if errors.As(err, &crash) {
					fmt.Printf("%s operator ended with exit status %d\n", time.Now().UTC().Format(time.RFC3339), crash.ExitCode)
				}
			}
			if time.Since(began) > goodRun {
				delay = firstRestartDelay
			}
			again := time.After(delay)
			delay = min(2*delay, lastRestartDelay)
			if held := p.operatorStopped(); held != nil {
				select {
				case <-ctx.Done():
					return
				case <-held:
					again, delay = time.After(0), firstRestartDelay
				}
			}
			select {
			case <-ctx.Done():
				return
			case <-again:
			}
			began = time.Now()
			if err := start(); err != nil {
				p.fail(err)
				return
			}
		}
	}()
	return nil
}

// operatorStopped returns nil, or what is closed when the operator is wanted
// again.
func (p *Plane) operatorStopped() chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.operatorHeld
}

var errNoOperator = errors.New("the lab was started without an operator")

// harmOperator does the lab's part of an act of package faults. Signals are left to
// whoever asks.
func (p *Plane) harmOperator(ctx context.Context, action string) error {
	harm, undone := faults.NamedOnOperator(action)
	switch {
	case p.options.Operator == "":
		return errNoOperator
	case harm == nil:
		return fmt.Errorf("unknown action %q on the operator", action)
	case p.options.OperatorPod && harm.Holds:
		return p.scaleOperator(ctx, undone)
	case p.options.OperatorPod:
		return fmt.Errorf("the lab cannot %s an operator that is a pod: inject the fault into its host", action)
	case harm.Cuts && undone:
		return p.operatorWay.heal()
	case harm.Cuts:
		p.operatorWay.cut()
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case harm.Holds && !undone && p.operatorHeld == nil:
		p.operatorHeld = make(chan struct{})
	case harm.Holds && undone && p.operatorHeld != nil:
		close(p.operatorHeld)
		p.operatorHeld = nil
	}
	return nil
}

// followVolumes does to the operator's pod what its kubelet would when a Secret or a
// ConfigMap that it has mounted changes.
func (p *Plane) followVolumes(ctx context.Context) error {
	own, err := p.client.CoreV1().Secrets(operatorNamespace).Get(ctx, "etcd-client", metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		// The operator makes it when it has begun.
		return nil
	}
	if err != nil {
		return fmt.Errorf("read the operator's certificate: %w", err)
	}
	trusted, err := p.client.CoreV1().ConfigMaps(operatorNamespace).Get(ctx, "etcd-ca-bundle", metav1.GetOptions{})
	if err != nil {
		return fmt.Errorf("read whom the operator trusts: %w", err)
	}
	for path, content := range map[string]string{
		filepath.Join(etcdClientDir, "tls.crt"):   string(own.Data[corev1.TLSCertKey]),
		filepath.Join(etcdClientDir, "tls.key"):   string(own.Data[corev1.TLSPrivateKeyKey]),
		filepath.Join(etcdCADir, "ca-bundle.crt"): trusted.Data["ca-bundle.crt"],
	} {
		if err := replace(path, content); err != nil {
			return err
		}
	}
	return nil
}
