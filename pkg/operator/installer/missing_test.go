package installer

import (
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// R13.4: the wait counts from when the pod went away, however long its member was down before.
func TestAManifestThatWasMovedComesBackOnlyAfterAWait(t *testing.T) {
	var missing MissingPods
	judge := func(after time.Duration, present facts.Fact) (why reason.Finding) {
		s := world.New(world.Unhealthy(world.B, time.Hour), world.Node(world.B, func(n *facts.Node) { n.Etcd = facts.EtcdPod{Present: present} }))
		s.ObservedAt = world.Epoch.Add(after)
		missing.AddFacts(&s)
		for _, permission := range rollout.DecideView(facts.NewView(&s)).Install {
			why = permission.Finding
		}
		return why
	}
	for _, step := range []struct {
		after   time.Duration
		present facts.Fact
		want    reason.Reason
	}{
		{0, facts.False, reason.ManifestMovedAway},
		{time.Minute, facts.Unknown, ""},
		{manifestGrace - time.Second, facts.False, reason.ManifestMovedAway},
		{manifestGrace, facts.False, reason.VoterIsDownAnyway},
		{6*time.Minute - time.Second, facts.True, ""},
		{6 * time.Minute, facts.False, reason.ManifestMovedAway},
	} {
		if got := judge(step.after, step.present); got.Reason != step.want {
			t.Errorf("after %s: %q, want %q", step.after, got.Reason, step.want)
		}
	}
	said := pass.Sentence(judge(7*time.Minute, facts.False))
	for _, want := range []string{world.Epoch.Add(11 * time.Minute).Format(time.RFC3339), "etcd-pod-1/configmaps/etcd-pod/pod.yaml"} {
		if !strings.Contains(said, want) {
			t.Errorf("%q lacks %q", said, want)
		}
	}
}
