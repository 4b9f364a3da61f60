package certs

import (
	"slices"
	"strings"
	"testing"

	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// rest lets the operator and everybody else work until nothing is left to do. It returns how many revisions that took.
func (b *bench) rest(writes int) (revisions int) {
	b.Helper()
	before := b.latest.etcd
	for range 150 {
		b.left = writes
		wrote := b.probe()
		b.left = -1
		b.check()
		b.follow()
		b.check()
		if len(wrote) == 0 && b.etcd.Condition(Name+"Progressing").Reason == "AsExpected" {
			return b.latest.etcd - before
		}
	}
	b.Fatalf("it never ends: %s", b.etcd.Condition(Name+"Progressing").Message)
	return 0
}

// allFrom checks that all certificates of an authority are from a new signer, stored and served.
func (b *bench) allFrom(name string) {
	b.Helper()
	ca := certificateIn(b.secret(name))
	if !certificateIn(b.secret(name + "-in-use")).Equal(ca) {
		b.Errorf("%s is not the signer in use", name)
	}
	for _, leaf := range leavesOf(world.New().Nodes) {
		if leaf.authority.signer != name {
			continue
		}
		stored := certificateIn(b.secret(leaf.secret))
		if stored.CheckSignatureFrom(ca) != nil {
			b.Errorf("%s is from another signer", leaf.secret)
		}
		if leaf.node != "" && !b.others[leaf.node].served[leaf.secret].Equal(stored) {
			b.Errorf("%s is not served", leaf.secret)
		}
	}
}

// C2: people delete a Secret to have a new signer. Whenever the operator is killed, the next one goes on.
func TestANewSignerIsInUseInTheEnd(t *testing.T) {
	for name, test := range map[string]struct {
		writes int
		silent bool
	}{
		"the operator lives":                         {writes: -1},
		"the operator is killed after each write":    {writes: 1},
		"the operator never learns what it has done": {writes: -1, silent: true},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t, running(t)...)
			b.silent = test.silent
			b.drop("etcd-signer")
			if revisions := b.rest(test.writes); revisions != 1 {
				t.Errorf("members restart %d times", revisions)
			}
			b.allFrom("etcd-signer")
			if got := len(parse(b.bundle("etcd-ca-bundle")[bundleKey])); got != 2 {
				t.Errorf("%d CAs are trusted", got)
			}
		})
	}
}

// Only the Deployment shows whom its pods trust.
func TestMembersKeepTheirCertificatesUntilEachAPIServerOfADeploymentTrustsTheNewSigner(t *testing.T) {
	b := newBench(t, running(t)...)
	b.deploy()
	b.deploy()
	b.drop("etcd-signer")
	b.rest(-1)
	b.allFrom("etcd-signer")
}

func TestBothSignersAreReplacedWithOneRestart(t *testing.T) {
	b := newBench(t, running(t)...)
	b.drop("etcd-signer", "etcd-metric-signer")
	if revisions := b.rest(-1); revisions != 1 {
		t.Errorf("members restart %d times", revisions)
	}
	b.allFrom("etcd-signer")
	b.allFrom("etcd-metric-signer")
}

func TestSomebodyAsksForANewSignerAndSaysWhy(t *testing.T) {
	b := newBench(t, running(t)...)
	former := certificateIn(b.secret("etcd-signer"))
	secret := b.secret("etcd-signer")
	secret.Annotations[askAnnotation] = "its key was on a lost laptop"
	b.store(secret)
	b.probe()
	if got := b.etcd.Condition(Name + "Progressing"); !strings.Contains(got.Message, "its key was on a lost laptop") {
		t.Errorf("progressing: %s", got.Message)
	}
	b.rest(-1)
	b.allFrom("etcd-signer")
	if certificateIn(b.secret("etcd-signer")).Equal(former) {
		t.Error("the signer is the same")
	}
}

func TestSignersAreRenewedByThemselves(t *testing.T) {
	b := newBench(t, running(t)...)
	b.clock.SetTime(epoch.AddDate(3, 10, 0))
	if wrote := b.probe(); len(wrote) > 0 {
		t.Errorf("too early: %v", wrote)
	}
	b.clock.SetTime(epoch.AddDate(4, 0, 0))
	b.rest(-1)
	for _, name := range []string{"etcd-signer", "etcd-metric-signer"} {
		b.allFrom(name)
		if ends := certificateIn(b.secret(name)).NotAfter; ends.Before(b.clock.Now().AddDate(4, 0, 0)) {
			t.Errorf("%s ends on %s", name, ends)
		}
	}
}

// C4.
func TestANodeThatComesMeanwhileGetsWhatEverybodyTrusts(t *testing.T) {
	b := newBench(t, running(t)...)
	former := certificateIn(b.secret("etcd-signer"))
	b.drop("etcd-signer")
	b.probe()
	b.follow()
	want := []string{
		"create openshift-etcd/etcd-peer-node-d", "create openshift-etcd/etcd-serving-metrics-node-d",
		"create openshift-etcd/etcd-serving-node-d", "update openshift-etcd/etcd-all-certs",
	}
	if wrote := b.probe(world.NewNode(world.D)); !slices.Equal(wrote, want) {
		t.Errorf("wrote %v", wrote)
	}
	if certificateIn(b.secret("etcd-peer-node-d")).CheckSignatureFrom(former) != nil {
		t.Error("it is from a signer that not everybody trusts")
	}
}

func TestANodeWaitsForTheBundleIfBothSignersAreLost(t *testing.T) {
	b := newBench(t, running(t)...)
	b.drop("etcd-signer", "etcd-signer-in-use", "etcd-peer-node-c")
	b.probe()
	if b.follow(); len(b.probe()) > 0 {
		t.Errorf("wrote %v", b.wrote)
	}
	if got := b.etcd.Condition(Name + "Progressing"); !strings.Contains(got.Message, "etcd on node node-b") || !strings.Contains(got.Message, "etcd-peer-node-c") {
		t.Errorf("progressing: %s", got.Message)
	}
	b.rest(-1)
	b.allFrom("etcd-signer")
}

// R14.7: what is late is Degraded, and nothing else.
func TestOnlyLateRenewalIsDegraded(t *testing.T) {
	b := newBench(t, running(t)...)
	b.clock.SetTime(epoch.AddDate(4, 0, 5))
	publish := func() {
		b.source.Publish(b.passOf(b.clock.Now()))
		if err := b.sync(); err != nil {
			t.Fatal(err)
		}
	}
	if publish(); b.degraded() != "AsExpected" {
		t.Errorf("at once: %s", b.degraded())
	}
	entry, _ := reason.Lookup(reason.RenewalIsLate)
	b.clock.SetTime(b.clock.Now().Add(entry.DegradedAfter))
	if publish(); b.degraded() != string(reason.RenewalIsLate) {
		t.Errorf("after %s: %s", entry.DegradedAfter, b.degraded())
	}
}
