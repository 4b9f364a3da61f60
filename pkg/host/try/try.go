package try

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/ports"
)

// pause is the time between two questions whether etcd serves.
const pause = 100 * time.Millisecond

// Config says what is tried.
type Config struct {
	// Command is etcd with its flags, as the pod starts it. Variables come from this process.
	Command []string
	// Runs is what voters run, and what this etcd would follow; empty for nothing.
	Runs rollout.Running
	// Data is a data directory to start on. If it is empty, etcd begins a new cluster, of which nothing stays.
	Data string
	// While, if given, is called with etcd's client URL while it serves.
	While func(ctx context.Context, endpoint string) error
	// Patience is how long all of it may take.
	Patience time.Duration
	// Log takes what etcd prints.
	Log io.Writer

	// starts: Command is `etcd-member start`, which must set etcd's variables by itself.
	starts bool
}

// Run returns nil when etcd has served, and else the reason that etcd gives. Then it ends etcd as a power cut would.
func Run(ctx context.Context, c Config) error {
	if c.Runs.Oldest != "" {
		if err := mayFollow(ctx, c); err != nil {
			return err
		}
	}
	folder := c.Data
	if folder == "" {
		var err error
		if folder, err = os.MkdirTemp("", "etcd-try-"); err != nil {
			return fmt.Errorf("create a data directory: %w", err)
		}
		defer os.RemoveAll(folder)
	}
	addresses, release, err := ports.Reserve(3)
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var said bytes.Buffer
	arguments, environment := alone(c.Command[1:], os.Environ(), folder, addresses)
	etcd := exec.CommandContext(ctx, c.Command[0], arguments...)
	if !c.starts {
		etcd.Env = environment
	}
	etcd.Stdout = io.MultiWriter(c.Log, &said)
	etcd.Stderr = etcd.Stdout
	// What etcd has started may hold its output open for ever.
	etcd.WaitDelay = pause
	// Nobody would end it if this program were killed.
	etcd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := etcd.Start(); err != nil {
		return fmt.Errorf("start etcd: %w", err)
	}
	defer time.AfterFunc(c.Patience, cancel).Stop()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = etcd.Wait()
	}()
	for {
		select {
		case <-ended:
			how := etcd.ProcessState.String()
			if ctx.Err() != nil {
				how = "it does not serve after " + c.Patience.String()
			}
			return fmt.Errorf("etcd does not serve: %s (%s)", reasonIn(said.Bytes()), how)
		case <-time.After(pause):
			if serves(ctx, addresses) {
				if c.While != nil {
					err = c.While(ctx, "https://"+addresses[1])
				}
				cancel()
				<-ended
				return err
			}
		}
	}
}

// mayFollow asks etcd for its version, and returns an error if members must run another one before (rule R15.7).
func mayFollow(ctx context.Context, c Config) error {
	output, err := exec.CommandContext(ctx, c.Command[0], "--version").Output()
	if err != nil {
		return fmt.Errorf("ask etcd for its version: %w", err)
	}
	line, _, _ := strings.Cut(string(output), "\n")
	return c.Runs.Refuse(strings.TrimPrefix(line, "etcd Version: "))
}

// alone returns the arguments and the environment with which etcd is the only member of a new cluster. etcd refuses a variable
// that is also given as a flag. So variables are those that package start sets, and the last one of equal flags counts.
func alone(arguments, environment []string, folder string, addresses []string) (flags, variables []string) {
	client, peer := "https://"+addresses[1], "https://"+addresses[2]
	variables = append(slices.Clone(environment),
		"ETCD_NAME=try", "ETCD_DATA_DIR="+folder, "ETCD_INITIAL_CLUSTER=try="+peer, "ETCD_INITIAL_CLUSTER_STATE=new",
		"ETCD_INITIAL_ADVERTISE_PEER_URLS="+peer, "ETCD_ADVERTISE_CLIENT_URLS="+client)
	flags = append(slices.Clone(arguments),
		"--listen-metrics-urls=http://"+addresses[0], "--listen-client-urls="+client, "--listen-peer-urls="+peer)
	return flags, variables
}

// serves reports whether etcd is ready, and has a certificate for clients and peers: it reads some files only after it is ready.
func serves(ctx context.Context, addresses []string) bool {
	// Restored data may come with alarm CORRUPT.
	return etcdclient.Get(ctx, "http://"+addresses[0]+"/readyz?exclude=data_corruption", nil, nil) == nil &&
		shakesHands(ctx, addresses[1]) && shakesHands(ctx, addresses[2])
}

// shakesHands reports whether a certificate comes from an address. That it wants one as well is no matter here.
func shakesHands(ctx context.Context, address string) bool {
	presented, _ := etcdclient.Meet(ctx, address, tls.Certificate{})
	return presented != nil
}

// reasonIn returns why etcd ended: the last error that it logged, or the first line that is no log, since usage follows what
// is wrong with a flag.
func reasonIn(output []byte) string {
	var failed, plain string
	for line := range strings.Lines(string(output)) {
		var entry struct {
			Level, Msg, Error string
			Variable          string `json:"environment-variable"`
		}
		switch err := json.Unmarshal([]byte(line), &entry); {
		case err != nil && plain == "":
			plain = strings.TrimSpace(line)
		case strings.HasPrefix(entry.Msg, "Validation on configuration change"):
			// etcd goes on after that. A restore causes it, by promoting a member that may be a voter already.
		case err == nil && (entry.Error != "" || entry.Level == "fatal"):
			failed = strings.TrimSpace(entry.Msg + ": " + entry.Error + entry.Variable)
		}
	}
	return cmp.Or(failed, plain, "it gave no reason")
}
