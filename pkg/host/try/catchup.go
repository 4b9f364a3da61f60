package try

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/ports"
)

// stopTimeout is how long etcd may take to stop before it is killed.
const stopTimeout = 5 * time.Second

// CatchUp runs a new learner until it has the cluster's data, and stops it (rule R12.2). etcd serves clients only once it has
// applied the entry with which it announces itself. A new learner usually gets that entry inside the leader's snapshot, misses
// it, and announces itself again only after the request timeout: 7 s, or 27 s in OpenShift's etcd. Its next start does so at once.
//
// Meanwhile etcd's client and metrics ports are private, so nothing takes the learner for healthy and promotes it.
func CatchUp(ctx context.Context, command []string, environment map[string]string, log io.Writer) error {
	addresses, release, err := ports.Reserve(2)
	if err != nil {
		return err
	}
	defer release()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	// The last of equal flags counts.
	etcd := exec.CommandContext(ctx, command[0], slices.Concat(command[1:], []string{
		"--listen-metrics-urls=http://" + addresses[0], "--listen-client-urls=https://" + addresses[1],
	})...)
	etcd.Env = os.Environ()
	for name, value := range environment {
		etcd.Env = append(etcd.Env, name+"="+value)
	}
	etcd.Stdout, etcd.Stderr = log, log
	etcd.Cancel, etcd.WaitDelay = func() error { return etcd.Process.Signal(syscall.SIGTERM) }, stopTimeout
	etcd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := etcd.Start(); err != nil {
		return fmt.Errorf("start etcd: %w", err)
	}
	go func() {
		defer stop()
		for ctx.Err() == nil && !hasCaughtUp(ctx, addresses[0]) {
			time.Sleep(pause)
		}
	}()
	if err := etcd.Wait(); err != nil && ctx.Err() == nil {
		return fmt.Errorf("etcd exited before it had the cluster's data; its log above says why: %w", err)
	}
	return nil
}

// hasCaughtUp asks for a linearizable read, which etcd answers once it has applied all that the leader had committed.
func hasCaughtUp(ctx context.Context, metrics string) bool {
	// A read that began before the learner knew a leader would wait for the request timeout too.
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	return etcdclient.Get(ctx, "http://"+metrics+"/readyz/linearizable_read", nil, nil) == nil
}
