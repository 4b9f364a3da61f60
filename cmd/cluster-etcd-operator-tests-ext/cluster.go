package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	machineclient "github.com/openshift/client-go/machine/clientset/versioned/typed/machine/v1beta1"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned/typed/operator/v1"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const (
	namespace    = "openshift-etcd"
	pollInterval = time.Second
	// healthTimeout is how long a cluster may take to settle before and after a test.
	healthTimeout = 20 * time.Minute
)

type cluster struct {
	kube     kubernetes.Interface
	etcds    operatorclient.EtcdInterface
	machines machineclient.MachineInterface
	log      io.Writer
	// nodes are those of the etcd resource, and revision is its latest one, when the cluster was last seen healthy.
	nodes    []string
	revision int32
}

// environment is the cluster that KUBECONFIG names: openshift-tests passes no flags.
var environment = new(command.Connection)

// connect fails unless the API server answers, so that a wrong kubeconfig costs no wait.
func connect(log io.Writer) (*cluster, error) {
	config, err := environment.Config()
	if err != nil {
		return nil, fmt.Errorf("find the cluster (KUBECONFIG names one): %w", errors.Unwrap(err))
	}
	kube, err := kubernetes.NewForConfig(config)
	if err == nil {
		_, err = kube.Discovery().ServerVersion()
	}
	if err != nil {
		return nil, fmt.Errorf("connect to the cluster (KUBECONFIG names one): %w", err)
	}
	return &cluster{
		kube: kube, etcds: operatorclient.NewForConfigOrDie(config).Etcds(),
		machines: machineclient.NewForConfigOrDie(config).Machines("openshift-machine-api"), log: log,
	}, nil
}

// eventually calls check until it returns nil. If ctx ends first, it returns the last complaint.
func eventually(ctx context.Context, check func() error) error {
	for last := context.Cause(ctx); ; {
		err := check()
		if err == nil {
			return nil
		}
		if ctx.Err() == nil || last == nil {
			last = err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", context.Cause(ctx), last)
		case <-time.After(pollInterval):
		}
	}
}

// awaitHealthy waits until each node runs the latest revision, with a Ready etcd pod and, unless it is alone, a Ready guard.
func awaitHealthy(ctx context.Context, c *cluster) error {
	ctx, cancel := context.WithTimeout(ctx, healthTimeout)
	defer cancel()
	return eventually(ctx, func() error {
		etcd, err := c.etcds.Get(ctx, "cluster", metav1.GetOptions{})
		if err != nil {
			return err
		}
		if !rolledOut(etcd) {
			return fmt.Errorf("not every node has revision %d", etcd.Status.LatestAvailableRevision)
		}
		c.nodes, c.revision = nil, etcd.Status.LatestAvailableRevision
		for _, status := range etcd.Status.NodeStatuses {
			c.nodes = append(c.nodes, status.NodeName)
		}
		for _, app := range []string{"etcd", "guard"} {
			ready, err := c.readyPods(ctx, app)
			if err != nil {
				return err
			}
			if len(ready) != len(c.nodes) && (app == "etcd" || len(c.nodes) > 1) {
				return fmt.Errorf("%d %s pods are Ready, for %d nodes", len(ready), app, len(c.nodes))
			}
		}
		return nil
	})
}

func rolledOut(etcd *operatorv1.Etcd) bool {
	return len(etcd.Status.NodeStatuses) > 0 && !slices.ContainsFunc(etcd.Status.NodeStatuses, func(s operatorv1.NodeStatus) bool {
		return s.CurrentRevision != etcd.Status.LatestAvailableRevision
	})
}

func (c *cluster) readyPods(ctx context.Context, app string) ([]corev1.Pod, error) {
	pods, err := c.kube.CoreV1().Pods(namespace).List(ctx, metav1.ListOptions{LabelSelector: "app=" + app})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool {
		return pod.DeletionTimestamp != nil || !observe.PodReady(&pod).Holds()
	}), nil
}

// execute runs a subcommand of `oc etcd`.
func execute(ctx context.Context, command *cobra.Command, out io.Writer, arguments ...string) error {
	command.SetArgs(append([]string{}, arguments...))
	command.SetOut(out)
	command.SetErr(out)
	command.SilenceUsage, command.SilenceErrors = true, true
	return command.ExecuteContext(ctx)
}
