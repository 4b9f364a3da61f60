package player

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"golang.org/x/sys/unix"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/monitoring"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/observer"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// lab is the Target of real processes.
type lab struct {
	config   Config
	scenario *scenario.Scenario
	tls      *tls.Config
}

// Play is PlayOn for the lab that the environment points to, as it does for the commands of `etcdlab exec`.
func Play(ctx context.Context, config Config, out io.Writer) error {
	parsed, err := scenario.Parse(config.File, []byte(config.Source), config.Seed)
	if err != nil {
		return err
	}
	apiConfig, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	if err != nil {
		return fmt.Errorf("find the API server: %w", err)
	}
	l := lab{config, parsed, certs.ClientTLS(etcdclient.TLSFiles{
		Certificate: os.Getenv("ETCDCTL_CERT"), Key: os.Getenv("ETCDCTL_KEY"), Authorities: os.Getenv("ETCDCTL_CACERT"),
	})}
	shared := members.NewObserver(l.tls)
	defer shared.Close()
	return PlayOn(ctx, Target{
		API: apiConfig, Addresses: endpointsOf(os.Getenv("ETCDCTL_ENDPOINTS")), Member: shared.Client, Connect: l.connectTo,
		Ask:        func(request control.Request) error { _, err := control.Ask(request); return err },
		CreateHost: control.CreateHost, Processes: observer.Processes,
		FindOperator: l.findOperator, Signal: unix.Kill, Usage: readUsage, Monitoring: l.monitoring,
	}, parsed, config, out)
}

// endpointsOf returns the addresses in etcdctl's variable.
func endpointsOf(variable string) []string {
	var addresses []string
	for _, endpoint := range strings.Split(variable, ",") {
		if parsed, err := url.Parse(endpoint); err == nil && parsed.Hostname() != "" {
			addresses = append(addresses, parsed.Hostname())
		}
	}
	return addresses
}

// monitoring returns what Prometheus knows of the run.
func (l lab) monitoring(ctx context.Context, since time.Time) history.Monitoring {
	if _, absent := monitoring.Program(l.config.Operator != ""); absent != "" {
		return history.Monitoring{Absent: absent}
	}
	ctx, cancel := context.WithTimeout(ctx, fetchDeadline)
	defer cancel()
	found, err := monitoring.Fetch(ctx, l.config.Manifests, since)
	if err != nil {
		return history.Monitoring{Problem: err.Error()}
	}
	return found
}

func (l lab) connectTo(address string) (*clientv3.Client, error) {
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{members.ClientURL(address)}, TLS: l.tls, DialTimeout: 2 * time.Second,
		DialKeepAliveTime: 5 * time.Second, DialKeepAliveTimeout: 2 * time.Second, Logger: zap.NewNop(),
	})
	if err != nil {
		return nil, fmt.Errorf("connect to %s: %w", address, err)
	}
	return client, nil
}

// findOperator returns the process id of the operator, other than that one.
func (l lab) findOperator(other int) (int, error) {
	if l.config.Operator == "" {
		return 0, errNoOperator
	}
	lines, err := filepath.Glob("/proc/[0-9]*/cmdline")
	if err != nil {
		return 0, fmt.Errorf("list processes: %w", err)
	}
	const name = "cluster-etcd-operator"
	programs := []string{l.config.Operator}
	if l.scenario.OperatorPod {
		programs = []string{name}
	} else if l.config.Release != "" {
		programs = append(programs, filepath.Join(l.config.Release, name))
	}
	for _, path := range lines {
		// A process that has ended has no line.
		line, err := os.ReadFile(path)
		program, _, found := bytes.Cut(line, []byte("\x00operator\x00"))
		if err != nil || !found || !slices.Contains(programs, string(program)) {
			continue
		}
		pid, err := strconv.Atoi(filepath.Base(filepath.Dir(path)))
		if err == nil && pid != other {
			return pid, nil
		}
	}
	return 0, errNoOperator
}
