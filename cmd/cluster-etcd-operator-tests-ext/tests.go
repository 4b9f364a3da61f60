package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/backupcmd"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/replacecmd"
)

const needsThree = skip("the cluster has fewer than three members")

var backupDirectory = regexp.MustCompile(`/var/lib/etcd-auto-backup/(backup-[0-9_-]+)`)

func takesABackup(ctx context.Context, c *cluster) error {
	var taken, listed strings.Builder
	if err := execute(ctx, backupcmd.NewTake(environment), io.MultiWriter(c.log, &taken)); err != nil {
		return err
	}
	if err := execute(ctx, backupcmd.NewList(environment), io.MultiWriter(c.log, &listed)); err != nil {
		return err
	}
	if name := backupDirectory.FindStringSubmatch(taken.String()); name == nil || !strings.Contains(listed.String(), name[1]) {
		return errors.New("no host lists the new backup")
	}
	return nil
}

// refusesADrain does to the guards what drains do, and leaves all other pods alone. Quorum is never at stake: no member stops.
func refusesADrain(ctx context.Context, c *cluster) (err error) {
	if len(c.nodes) < 3 {
		return needsThree
	}
	guards, err := c.readyPods(ctx, "guard")
	if err != nil || len(guards) < 2 {
		return errors.Join(errors.New("find two Ready guards"), err)
	}
	cordon := func(ctx context.Context, on bool) error {
		patch := fmt.Appendf(nil, `{"spec":{"unschedulable":%t}}`, on)
		_, err := c.kube.CoreV1().Nodes().Patch(ctx, guards[0].Spec.NodeName, types.MergePatchType, patch, metav1.PatchOptions{})
		return err
	}
	evict := func(pod corev1.Pod, dryRun ...string) error {
		return c.kube.CoreV1().Pods(namespace).EvictV1(ctx, &policyv1.Eviction{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: pod.Name}, DeleteOptions: &metav1.DeleteOptions{DryRun: dryRun},
		})
	}
	node, err := c.kube.CoreV1().Nodes().Get(ctx, guards[0].Spec.NodeName, metav1.GetOptions{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, cordon(context.WithoutCancel(ctx), node.Spec.Unschedulable)) }()
	if err := cordon(ctx, true); err != nil {
		return err
	}
	limited, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	if err := eventually(limited, func() error { return evict(guards[0]) }); err != nil {
		return fmt.Errorf("a healthy cluster refuses the drain of %s: %w", guards[0].Spec.NodeName, err)
	}
	switch err := evict(guards[1], metav1.DryRunAll); {
	case err == nil:
		return fmt.Errorf("%s may be drained while %s is", guards[1].Spec.NodeName, guards[0].Spec.NodeName)
	case !apierrors.HasStatusCause(err, policyv1.DisruptionBudgetCause):
		return err
	}
	return nil
}

func redeploys(ctx context.Context, c *cluster) error {
	patch := fmt.Appendf(nil, `{"spec":{"forceRedeploymentReason":"test-%d"}}`, time.Now().UnixNano())
	if _, err := c.etcds.Patch(ctx, "cluster", types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
		return err
	}
	fewest := len(c.nodes)
	err := eventually(ctx, func() error {
		ready, err := c.readyPods(ctx, "etcd")
		if err != nil {
			return err
		}
		fewest = min(fewest, len(ready))
		restarted := slices.DeleteFunc(ready, func(pod corev1.Pod) bool {
			revision, err := strconv.Atoi(pod.Labels["revision"])
			return err != nil || revision <= int(c.revision)
		})
		if len(restarted) < len(c.nodes) {
			return fmt.Errorf("%d of %d members are Ready with a revision after %d", len(restarted), len(c.nodes), c.revision)
		}
		return nil
	})
	if fewest < len(c.nodes)-1 {
		return fmt.Errorf("only %d of %d etcd pods were Ready at one time", fewest, len(c.nodes))
	}
	return err
}

func replacesAMachine(ctx context.Context, c *cluster) error {
	if len(c.nodes) < 3 {
		return needsThree
	}
	old, size := c.nodes[0], len(c.nodes)
	machines, err := c.machines.List(ctx, metav1.ListOptions{})
	if err != nil && !apierrors.IsNotFound(err) {
		return err
	}
	if err != nil || !slices.ContainsFunc(machines.Items, func(m machinev1beta1.Machine) bool { return m.Status.NodeRef != nil && m.Status.NodeRef.Name == old }) {
		return skip("node " + old + " has no Machine in the Machine API")
	}
	if err := execute(ctx, replacecmd.New(environment), c.log, old); err != nil {
		return err
	}
	return eventually(ctx, func() error {
		if err := awaitHealthy(ctx, c); err != nil {
			return err
		}
		if len(c.nodes) != size || slices.Contains(c.nodes, old) {
			return fmt.Errorf("etcd runs on %v, want %d nodes without %s", c.nodes, size, old)
		}
		return nil
	})
}
