package explain

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

const brokenLink = "etcd cannot connect from node-b to node-c on port 2380: i/o timeout"

// ourGather is the must-gather of a cluster that this operator runs. Host a is the leader.
func ourGather(t *testing.T, edits ...ft.Edit) *gather {
	g := stockGather(t, edits...)
	g.replace(etcdResource, "FSyncController", "ExplanationController")
	return g
}

// publish adds the operator's document about a world.
func (g *gather) publish(edits ...ft.Edit) {
	document := explain.New(explain.Input{
		Decisions: decide.About(ft.New(edits...)), Source: explain.SourceLive,
		Objects: observe.Objects{Etcd: observe.Found(&operatorv1.Etcd{})},
	})
	text, err := document.JSON()
	if err != nil {
		g.Fatal(err)
	}
	s, root := ft.New(edits...), g.TempDir()
	written := mustgathertest.Write(root, mustgathertest.Files(&s))
	seen, err := mustgather.Read(root)
	if err = errors.Join(written, err); err != nil {
		g.Fatal(err)
	}
	reading, err := explain.Reading(seen.Etcd, &s)
	if err != nil {
		g.Fatal(err)
	}
	g.addConfigMap(explain.ConfigMap, explain.Key, string(text), explain.ReadingKey, string(reading))
}

// says checks the start of what explain prints, and its other parts. One that begins with ! must not be there.
func (g *gather) says(start string, parts ...string) {
	g.Helper()
	out, _ := g.run("explain", "--details", "--from-dir")
	text := strings.Join(strings.Fields(out), " ")
	if !strings.HasPrefix(text, start) {
		g.Errorf("it does not begin with %q:\n%s", start, out)
	}
	for _, part := range parts {
		if part, not := strings.CutPrefix(part, "!"); strings.Contains(text, part) == not {
			g.Errorf("%q is there: %t\n%s", part, not, out)
		}
	}
}

func TestABrokenLinkIsTheHeadline(t *testing.T) {
	edits := []ft.Edit{ft.Cut(ft.B, ft.C), func(w *ft.World) { w.LatestRevision++ }}
	for name, prepare := range map[string]func(*testing.T) *gather{
		"judged from the files": func(t *testing.T) *gather { return ourGather(t, edits...) },
		"with the operator's document": func(t *testing.T) *gather {
			g := ourGather(t, edits...)
			g.publish(edits...)
			return g
		},
		"with nothing but that document": func(t *testing.T) *gather {
			g := ourGather(t)
			g.publish(edits...)
			return g
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := prepare(t)
			g.says("AT RISK: "+brokenLink+"; the other direction fails too", "defragment or remove node-a, which etcd cannot spare",
				"install on node-a refused: etcd cannot spare node-a because node-b and node-c", "install on node-b allowed")
			if text, _ := g.run("explain", "-o", "json", "--from-dir"); !strings.Contains(text, `"fromID": "c"`) {
				t.Error(text)
			}
		})
	}
}

func TestOnlyTheEndsOfABrokenLinkMayBeDrained(t *testing.T) {
	g := ourGather(t, ft.CutOneWay(ft.B, ft.C))
	g.says("AT RISK: "+brokenLink+" CRITICAL", "deletes its guard: node-b, node-c; other drains are blocked",
		"until the operator updates it; etcd cannot spare node-a")
	if text, status := g.run("preflight", "--from-dir"); status == 0 || !strings.Contains(text, "STOP    "+brokenLink) {
		t.Error(text)
	}

	// The operator's document is a few seconds behind.
	g.publish()
	g.says("AT RISK: "+brokenLink, "deletes its guard: node-b, node-c;")

	ourGather(t, ft.Voter(ft.D, ft.E), ft.Desired(5), ft.Cut(ft.B, ft.C)).says("AT RISK: "+brokenLink, "!cannot spare", "!drain no")
}

func TestARestartShowsNoLink(t *testing.T) {
	refused := ft.Link(ft.B, ft.C, func(l *facts.Link) { l.Reaches, l.Error = facts.False, "connection refused" })
	g := ourGather(t, refused)
	g.publish(refused)
	g.says("HEALTHY", "!PeerLinkBroken", "!connection refused")
}

func TestAnOldReportOfALinkYieldsToEvidence(t *testing.T) {
	unmanaged := func(g *gather) *gather {
		g.replace(etcdResource, "managementState: Managed", "managementState: Unmanaged")
		return g
	}
	withCondition := func(g *gather) *gather {
		g.replace(etcdResource, "conditions:\n", "conditions:\n  - {type: EtcdPeerLinksDegraded, status: 'True'}\n")
		return g
	}
	unmanaged(ourGather(t, ft.Cut(ft.B, ft.C))).
		says("AT RISK: the operator's last report, which may be out of date, says that "+brokenLink, "cannot spare node-a")
	withCondition(unmanaged(ourGather(t, ft.Cut(ft.A, ft.B)))).
		says("HEALTHY", "node-b follows node-a as its leader", "!PeerLink")
	ourGather(t, ft.Cut(ft.A, ft.B)).says("AT RISK: etcd cannot connect from node-a to node-b")
	ourGather(t, ft.Cut(ft.B, ft.C), ft.HostDead(ft.C, time.Hour)).
		says("AT RISK: member node-c is down", "ignored, because node-c is down", "oc delete machines", "!PeerLink")
	stockGather(t, ft.Cut(ft.B, ft.C)).says("HEALTHY", "!PeerLink")
	withCondition(ourGather(t)).says("AT RISK: the etcd resource reports EtcdPeerLinksDegraded=True")

	for _, line := range []string{`{"brokenLinks":[{"to":"99"},{"to":"b"},{"to":"x"}]}`, `{"brokenLinks":7}`, `{`} {
		g := ourGather(t)
		g.addConfigMap(observe.MembersConfigMap, "b", line)
		g.says("HEALTHY", "!PeerLink")
	}

	gone := ourGather(t, ft.Cut(ft.A, ft.B))
	gone.publish(ft.Cut(ft.A, ft.B))
	gone.set("namespaces/openshift-etcd-operator/core/pods.yaml", "apiVersion: v1\nkind: PodList\nitems: []\n")
	gone.says("HEALTHY", "STOPPED", "node-b follows node-a as its leader", "!PeerLink")
}

func TestNoAdviceTakesANeededVoterAway(t *testing.T) {
	cutOff := []ft.Edit{ft.Cut(ft.A, ft.C), ft.Unhealthy(ft.C, time.Hour), ft.Deleting(ft.B)}
	ourGather(t, cutOff...).says("AT RISK: etcd cannot connect from node-a to node-c", "!oc delete")

	for caution, edit := range map[string]ft.Edit{
		"disarm`. Until the link works, do not restart, drain, defragment or remove node-a": ft.Cut(ft.B, ft.C),
		"disarm`. Until more voters are healthy":                                            ft.HostDead(ft.C, time.Hour),
		"!Until":                                                                            ft.Linked(),
	} {
		g := ourGather(t, edit)
		g.replace(alarmFile, `"alarms":null`, fmt.Sprintf(`"alarms":[{"memberID":%d,"alarm":1}]`, ft.A.ID()))
		if g.says("DOWN", "etcdctl compact", caution); caution == "!Until" {
			g.says("DOWN", "etcdctl defrag")
		} else {
			g.says("DOWN", "!etcdctl defrag")
		}
	}
}

func TestACallThatMayStillLandIsReadFromTheFiles(t *testing.T) {
	g := ourGather(t, func(w *ft.World) { w.LatestRevision++ })
	g.says("HEALTHY", "install on node-a allowed")
	key, value := observe.OpenCallEntry(facts.OpenCall{Kind: facts.CallDefragment, ClusterID: ft.New().ClusterID, Member: ft.B.ID()})
	g.addConfigMap(observe.OpenCallsName, key, value)
	g.says("HEALTHY", "install on node-a refused: node-a is waiting because the defragmentation of node-b has got no answer")
}

// R17.13: etcdctl shows three healthy voters.
func TestAFalseVoterThatTheOperatorReportsIsNoVote(t *testing.T) {
	g := ourGather(t)
	g.addConfigMap(observe.MembersConfigMap, ft.C.ID().String(), `{"falseVoter":true}`)
	g.says("AT RISK: etcd lists node-c as a voter, but it has no vote in Raft", "2 of 3 voting members", "!LearnerJoining")
}

// R21.4: etcdctl shows three healthy voters.
func TestAWeakMemberOrLinkThatTheOperatorReportsIsNotHealthy(t *testing.T) {
	g := ourGather(t)
	g.addConfigMap(observe.MembersConfigMap, ft.C.ID().String(), `{"weakness":"SlowDisk"}`)
	g.says("AT RISK: the disk of node-c is too slow", "etcd cannot spare node-a because the disk of node-c", "-c etcd-readyz")
	g = ourGather(t)
	g.addConfigMap(observe.MembersConfigMap, ft.C.ID().String(), `{"brokenLinks":[{"to":"b","error":"measured","weakness":"Size"}]}`)
	g.says("AT RISK: the link from node-c to node-b on port 2380 passes small packets", "lower the MTU")
}
