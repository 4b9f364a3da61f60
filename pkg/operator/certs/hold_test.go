package certs

import (
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

func TestAHeldRotationStartsWhenTheHoldEnds(t *testing.T) {
	b := newBench(t, running(t)...)
	b.drop("etcd-signer")
	if wrote := b.probe(world.Held()); len(wrote) > 0 || b.etcd.Condition(Name+"Progressing").Reason != string(reason.RotationHeld) {
		t.Fatalf("it wrote %v, and says %+v", wrote, b.etcd.Condition(Name+"Progressing"))
	}
	// The same controller goes on, so its cached result must not outlive the hold.
	b.source.Publish(b.passOf(b.clock.Now()))
	if err := b.sync(); err != nil || len(b.wrote) == 0 {
		t.Errorf("after the hold it wrote %v: %v", b.wrote, err)
	}
}

func TestAnExpiringCAOverridesAHoldAndTellsTheRollout(t *testing.T) {
	b := newBench(t, running(t)...)
	before := certificateIn(b.secret("etcd-signer"))
	b.clock.SetTime(before.NotAfter.Add(-379 * 24 * time.Hour))
	b.probe(world.Held())
	if certificateIn(b.secret("etcd-signer")).Equal(before) || b.etcd.Condition(observe.OverrideCondition).Status != operatorv1.ConditionTrue {
		t.Errorf("no rotation, or no condition: %+v", b.etcd.Condition(Name+"Progressing"))
	}
}
