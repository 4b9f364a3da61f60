package explain_test

import (
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
)

func TestAHoldIsInTheHeadline(t *testing.T) {
	s := factstest.New(factstest.Held(factstest.B), func(w *factstest.World) { w.LatestRevision++ })
	document := explain.New(explain.Input{Decisions: decide.About(s), Source: explain.SourceLive})
	headline, rest, _ := strings.Cut(strings.Join(strings.Fields(document.Text()), " "), "FACTS")
	if !strings.Contains(headline, "HOLD a hold on node node-b") || !strings.Contains(headline, "until 2026-01-02T00:00:00Z") ||
		!strings.Contains(rest, "[R20.2 InstallHeld]") {
		t.Error(document.Text())
	}
}
