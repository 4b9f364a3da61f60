package members

import (
	"fmt"
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

func fails(text string, since time.Duration) factstest.Edit {
	return factstest.Link(b, c, func(l *facts.Link) { l.Reaches, l.Error, l.FailedFor = facts.False, text, since })
}

func (h *harness) wantLinks(lines ...string) {
	h.Helper()
	if got := observe.LinksReportedIn(h.table()); len(got) != len(lines) {
		h.Errorf("the ConfigMap has the links %v, want %q", got, lines)
	}
	if len(lines) == 0 {
		h.want(LinksDegraded, no, expected, "")
		return
	}
	remedy := reason.Finding{Reason: reason.PeerLinkBroken}.Unblock()
	h.want(LinksDegraded, yes, "PeerLinkBroken", strings.Join(lines, "\n")+"\n(to unblock: "+remedy+")")
}

const bToC = "etcd cannot connect from node-b to node-c on port 2380: "

func TestABrokenLinkIsReportedUntilItWorks(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(fails("connection refused", 0))
	h.wantLinks()
	h.mustSee(factstest.CutOneWay(b, c))
	h.wantLinks(bToC + "i/o timeout")
	if got := h.table(); len(got) != 3 || !strings.HasSuffix(got["b"], `,"brokenLinks":[{"to":"c","error":"i/o timeout"}]}`) {
		t.Errorf("the ConfigMap has %v", got)
	}
	h.mustSee(factstest.Cut(b, c))
	h.wantLinks(bToC+"i/o timeout", "etcd cannot connect from node-c to node-b on port 2380: i/o timeout")
	h.mustSee(factstest.Linked())
	h.wantLinks()
}

func TestALinkStaysReportedWhileItMayBeBroken(t *testing.T) {
	unknown := factstest.Link(b, c, func(l *facts.Link) { l.Reaches = facts.Unknown })
	noList := factstest.Facts(func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil })
	for name, test := range map[string]struct {
		edits []factstest.Edit
		stays bool
	}{
		"a probe is missing":     {[]factstest.Edit{unknown}, true},
		"the count starts again": {[]factstest.Edit{fails("i/o timeout", time.Second)}, true},
		"no member list":         {[]factstest.Edit{noList}, true},
		"an end is down":         {[]factstest.Edit{unknown, factstest.HostDead(c, time.Second)}, false},
		"an end was removed":     {[]factstest.Edit{unknown, factstest.MemberGone(b)}, false},
	} {
		for _, restart := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", in a new process: ", restart), func(t *testing.T) {
				h := newHarness(t, operatorv1.Managed)
				h.mustSee(factstest.CutOneWay(b, c))
				var p pass.Pass
				p.Snapshot = factstest.New(test.edits...)
				if restart {
					h.cached = passtest.Cache(&corev1.ConfigMap{
						ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: configMap}, Data: h.table(),
					})
					p.Objects.Etcd = observe.Found(&operatorv1.Etcd{})
					p.Objects.Etcd.Value.Status.Conditions = []operatorv1.OperatorCondition{h.condition(LinksDegraded)}
					h.restart()
				}
				if err := h.sync(p); err != nil {
					t.Fatal(err)
				}
				if test.stays {
					h.wantLinks(bToC + "i/o timeout")
				} else {
					h.wantLinks()
				}
			})
		}
	}
}

func TestAChangingErrorIsNotWrittenInEachPass(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	const reset = "read tcp 192.0.2.11:%d->192.0.2.12:2380: connection reset by peer"
	h.mustSee(fails(fmt.Sprintf(reset, 40001), time.Minute))
	before := h.writes()
	h.mustSee(fails("no route to host", time.Minute))
	h.clock.SetTime(h.clock.Now().Add(errorInterval))
	h.mustSee(fails(fmt.Sprintf(reset, 40002), time.Hour))
	if more := h.writes() - before; more != 0 {
		t.Errorf("%d more writes", more)
	}
	h.mustSee(fails("no route to host", time.Hour))
	h.wantLinks(bToC + "no route to host")
}
