package lease

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"
	"uuid"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/klog/v2"
)

// fencedSuffix ends the identity of a process that runs in a pod and keeps rule R10.8. Only such a holder may lose the
// lease before it has expired.
const fencedSuffix = "_fenced"

// readTimeout bounds one attempt of a candidate to read the Lease: it may have gone to the host that has died.
const readTimeout = 3 * time.Second

// writeTimeout bounds one attempt to write it, also beside slow disks.
const writeTimeout = 10 * time.Second

// mostPodReads is how often a candidate tries to read the holder's pod before it goes by the Lease alone.
const mostPodReads = 10

// ErrDeposed says that the Lease names this process no longer. The process must exit.
var ErrDeposed = errors.New("this process has lost the leader lease")

// PodIdentity returns a new identity for the operator's process in a pod.
func PodIdentity(pod string) string { return pod + "_" + uuid.New().String() + fencedSuffix }

// podOf returns the pod in an identity of PodIdentity; it is empty for any other identity.
func podOf(identity string) string {
	if !strings.HasSuffix(identity, fencedSuffix) {
		return ""
	}
	pod, _, _ := strings.Cut(identity, "_")
	return pod
}

// Lead runs client-go's election, and calls lead once it is won. It returns when ctx ends, the lease is lost or lead
// returns, and releases a lease that it still holds. pods are those of the operator's namespace.
//
// If lead returns nil by itself, the Lease is released whomever it names: a restore has brought back an older one.
func Lead(ctx context.Context, election leaderelection.LeaderElectionConfig, pods corev1client.PodInterface,
	lead func(context.Context) error) error {
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	l := &lock{Interface: election.Lock, pods: pods, stop: stop}
	election.Lock = l
	election.Callbacks = leaderelection.LeaderCallbacks{
		OnStartedLeading: func(ctx context.Context) {
			err := lead(ctx)
			if err == nil && ctx.Err() == nil {
				l.held.Store(false)
			}
			stop(err)
		},
		OnStoppedLeading: func() { klog.Warning("leader election lost") },
	}
	elector, err := leaderelection.NewLeaderElector(election)
	if err != nil {
		return fmt.Errorf("read configuration: leaderElection: %w", err)
	}
	elector.Run(running)
	if err := context.Cause(running); !errors.Is(err, ErrDeposed) && !errors.Is(err, context.Canceled) {
		return err
	}
	return nil
}

// lock is the Lease as client-go's election sees it. The election takes it with a conditional update, as always.
type lock struct {
	resourcelock.Interface
	pods corev1client.PodInterface
	stop context.CancelCauseFunc
	held atomic.Bool
	// seen is the record from which the election has last decided; nil if there was no Lease.
	seen []byte
}

// Get shows a candidate no holder if the holder's pod is no longer meant to run (rule R10.8).
func (l *lock) Get(ctx context.Context) (record *resourcelock.LeaderElectionRecord, raw []byte, err error) {
	if l.held.Load() {
		if record, raw, err = l.Interface.Get(ctx); err == nil && record.HolderIdentity != l.Identity() {
			// client-go would go on leading until its deadline, and then release the successor's lease.
			l.stop(ErrDeposed)
			return nil, nil, ErrDeposed
		}
		l.seen = raw
		return record, raw, err
	}
	// client-go would try again only after up to a minute.
	ended, podReads := false, 0
	_ = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		ctx, cancel := context.WithTimeout(ctx, readTimeout)
		defer cancel()
		if record, raw, err = l.Interface.Get(ctx); err == nil {
			podReads++
			if ended, err = l.hasEnded(ctx, record.HolderIdentity); err != nil && podReads >= mostPodReads {
				klog.ErrorS(err, "Waiting for the lease to expire")
				err = nil
			}
		}
		if err != nil && !apierrors.IsNotFound(err) {
			klog.ErrorS(err, "Waiting for the API server")
			return false, nil
		}
		return true, nil
	})
	if l.seen = bytes.Clone(raw); ended {
		klog.InfoS("Taking the lease from a process whose pod was deleted or restarted", "holder", record.HolderIdentity)
		// Without the raw record's change, client-go would not look at this one.
		record.HolderIdentity, raw = "", append(raw, ' ')
	}
	return record, raw, err
}

// hasEnded reports whether the pod of another holder is gone, being deleted or evicted, or has started this process since.
func (l *lock) hasEnded(ctx context.Context, holder string) (bool, error) {
	name := podOf(holder)
	if name == "" || name == podOf(l.Identity()) {
		return name != "" && holder != l.Identity(), nil
	}
	pod, err := l.pods.Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		if apierrors.IsNotFound(err) {
			return true, nil
		}
		return false, fmt.Errorf("read the pod of the lease's holder: %w", err)
	}
	return pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodFailed, nil
}

// Create implements resourcelock.Interface.
func (l *lock) Create(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, record, l.Interface.Create)
}

// Update implements resourcelock.Interface.
func (l *lock) Update(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, record, l.Interface.Update)
}

// write retries a failed write every second, until another process has taken the Lease (rule R10.8).
// client-go would wait for up to a minute. Each attempt is conditional, so one that lands late does no harm.
func (l *lock) write(ctx context.Context, record resourcelock.LeaderElectionRecord,
	send func(context.Context, resourcelock.LeaderElectionRecord) error) error {
	for {
		limited, cancel := context.WithTimeout(ctx, writeTimeout)
		err := send(limited, record)
		cancel()
		if err == nil {
			l.held.Store(true)
			return nil
		}
		if record.HolderIdentity != l.Identity() {
			return err
		}
		limited, cancel = context.WithTimeout(ctx, readTimeout)
		now, raw, unread := l.Interface.Get(limited)
		free := false
		if unread == nil && !l.held.Load() {
			// The last holder may have renewed or released it once more. An error proves no end.
			free, _ = l.hasEnded(limited, now.HolderIdentity)
			free = free || now.HolderIdentity == ""
		}
		cancel()
		switch {
		case unread == nil && (free || now.HolderIdentity == l.Identity()):
			send = l.Interface.Update
		case unread == nil && !bytes.Equal(raw, l.seen), apierrors.IsNotFound(unread) && (l.seen != nil || l.held.Load()):
			return err
		}
		klog.ErrorS(err, "Retrying a write of the leader lease")
		select {
		case <-ctx.Done():
			return err
		case <-time.After(time.Second):
			record.RenewTime = metav1.Now()
		}
	}
}
