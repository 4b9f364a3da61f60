package holds

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/hold"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// observed returns a pass over a cluster with these annotations; "none" for no annotation.
func observed(onCluster, onNode string) pass.Pass {
	etcd, node := &operatorv1.Etcd{}, corev1.Node{}
	node.Name, node.Labels = "a", map[string]string{observe.ControlPlaneLabels[0]: ""}
	if onCluster != "none" {
		etcd.Annotations = map[string]string{hold.Annotation: onCluster}
	}
	if onNode != "none" {
		node.Annotations = map[string]string{hold.Annotation: onNode}
	}
	objects := observe.Objects{Etcd: observe.Found(etcd), Nodes: observe.Listed([]corev1.Node{node})}
	s, _ := observe.Snapshot(observe.Pass{At: time.Now(), Objects: objects}, observe.ElapsedMemory())
	return pass.Pass{Objects: objects, Decisions: decide.About(s)}
}

// In a synctest bubble it is Saturday, 2000-01-01 00:00 UTC.
func TestConditionsAndTheNextPass(t *testing.T) {
	for name, test := range map[string]struct {
		onCluster, onNode    string
		status, reason, says string
		degraded             bool
		nextPass             time.Duration
	}{
		"none":     {"none", "none", "False", "AsExpected", "", false, 0},
		"a time":   {"until 2000-01-01T03:00+01:00", "none", "True", "HoldInForce", "until 2000-01-01T02:00:00Z", false, 2 * time.Hour},
		"expired":  {"until 1999-01-01T00:00Z", "none", "False", "HoldEnded", "no longer delays", false, 0},
		"a window": {"outside Fri 22:00-04:00", "none", "False", "HoldWindowOpen", "open until 2000-01-01T04:00:00Z", false, 4 * time.Hour},
		"two":      {"outside Fri 22:00-04:00", "until 2000-01-01T01:00Z", "True", "HoldInForce", "a hold on node a", false, time.Hour},
		"invalid":  {"none", "true", "True", "HoldInvalid", "on node a is invalid", true, 0},
		"empty":    {"", "none", "True", "HoldInvalid", "on the etcd resource is invalid", true, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				source, etcd := &passtest.Source{}, passtest.NewEtcdResource(operatorv1.Managed)
				o := &pass.Operator{Source: source, Client: etcd, Clock: clock.RealClock{}}
				syncing, sync := factory.NewSyncContext("test", events.NewInMemoryRecorder("test", o.Clock)), pass.Sync(o, New())
				defer syncing.Queue().ShutDown()
				source.Publish(observed(test.onCluster, test.onNode))
				if err := sync(t.Context(), syncing); err != nil {
					t.Fatal(err)
				}
				got := etcd.Condition(observe.HoldCondition)
				if string(got.Status) != test.status || got.Reason != test.reason || !strings.Contains(got.Message, test.says) {
					t.Errorf("got %+v", got)
				}
				if got := etcd.Condition(Name + "Degraded"); (got.Status == operatorv1.ConditionTrue) != test.degraded {
					t.Errorf("got %+v", got)
				}
				if test.nextPass == 0 {
					return
				}
				began := time.Now()
				syncing.Queue().Get()
				if err := sync(t.Context(), syncing); err != nil || time.Since(began) != test.nextPass || source.Asked() != 1 {
					t.Errorf("it asked for %d passes after %s: %v", source.Asked(), time.Since(began), err)
				}
			})
		})
	}
}

func TestAnUnreadObjectDoesNotEndAHold(t *testing.T) {
	p := observed("none", "none")
	p.Objects.Etcd = observe.Object[operatorv1.Etcd]{}
	if got := conditions(&p, nil, nil); got != nil {
		t.Errorf("got %+v", got)
	}
}
