package backupcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const (
	container = "etcd-backup"
	binary    = "/etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member"
)

// host is a control-plane node with an etcd pod.
type host struct {
	node  string
	ready bool
	// run runs etcd-member there.
	run func(ctx context.Context, stdout, stderr io.Writer, arguments ...string) error
}

var errSilent = errors.New("it did not answer in time")

// stream runs etcd-member, and gives up if that sends nothing for a time. It does not wait for the exec to return,
// which can hang while it connects.
func (h host) stream(ctx context.Context, timeout time.Duration, read func(io.Reader) error, arguments ...string) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	in, out := io.Pipe()
	context.AfterFunc(ctx, func() { _ = out.CloseWithError(context.Cause(ctx)) })
	go func() {
		var stderr strings.Builder
		err := h.run(ctx, out, &stderr, arguments...)
		if err != nil && ctx.Err() == nil && stderr.Len() > 0 {
			err = fmt.Errorf("%w: %s", err, strings.TrimSpace(stderr.String()))
		}
		_ = out.CloseWithError(cmp.Or(context.Cause(ctx), err))
	}()
	from := idleReader{in, timeout, func() { cancel(errSilent) }}
	if err := read(from); err != nil {
		return err
	}
	_, err := io.Copy(io.Discard, from)
	return err
}

// idleReader calls expire if a read takes longer than timeout.
type idleReader struct {
	from    io.Reader
	timeout time.Duration
	expire  func()
}

func (r idleReader) Read(p []byte) (int, error) {
	defer time.AfterFunc(r.timeout, r.expire).Stop()
	return r.from.Read(p)
}

// findHosts returns the hosts, with the oldest pod first: that is the least likely to be a learner. Arbiters come last,
// since their backups lack the API server's keys.
func findHosts(ctx context.Context, connection *command.Connection) (hosts []host, err error) {
	cluster, err := connection.Cluster()
	if err != nil {
		return nil, err
	}
	var pods corev1.PodList
	if err := cluster.Get(ctx, "/api/v1/namespaces/openshift-etcd/pods?labelSelector=app=etcd", &pods); err != nil {
		return nil, fmt.Errorf("list the etcd pods: %w\nWithout the API, run `sudo %s list-backups` or "+
			"`sudo /usr/local/bin/cluster-backup.sh DIR` on a control-plane host. "+
			"Without a host, run `oc etcd backups --settings DIR s3://BUCKET`", err, binary)
	}
	slices.SortStableFunc(pods.Items, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	// Without permission to list Nodes, a backup on an arbiter still warns of what it lacks.
	var arbiters corev1.NodeList
	_ = cluster.Get(ctx, "/api/v1/nodes?labelSelector=node-role.kubernetes.io/arbiter", &arbiters)
	for _, pod := range arbitersLast(pods.Items, arbiters.Items) {
		hosts = append(hosts, host{
			node:  pod.Spec.NodeName,
			ready: observe.PodReady(&pod).Holds(),
			run: func(ctx context.Context, stdout, stderr io.Writer, arguments ...string) error {
				if !slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == container }) {
					return fmt.Errorf("its etcd pod has no %s container, so it is the stock operator's; use cluster-backup.sh there", container)
				}
				return cluster.Exec(ctx, pod.Name, container, append([]string{binary}, arguments...), stdout, stderr)
			},
		})
	}
	if len(hosts) == 0 {
		return nil, errors.New("there is no etcd pod in openshift-etcd; check `oc whoami --show-server`")
	}
	return hosts, nil
}

func arbitersLast(pods []corev1.Pod, arbiters []corev1.Node) []corev1.Pod {
	// A master has -1.
	place := func(pod corev1.Pod) int {
		return slices.IndexFunc(arbiters, func(node corev1.Node) bool { return node.Name == pod.Spec.NodeName })
	}
	return slices.SortedStableFunc(slices.Values(pods), func(a, b corev1.Pod) int { return place(a) - place(b) })
}
