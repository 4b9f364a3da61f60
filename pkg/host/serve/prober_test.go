package serve

import (
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// proberChecks returns how often etcd has checked a prober by a second, if it first does so at second phase.
func proberChecks(second, phase int, fails func(second int) bool) (checks uint64) {
	for at := phase; at <= second; checks++ {
		if fails(at) {
			at += 5
		} else {
			at += 30
		}
	}
	return checks
}

func TestLinksAreJudgedByTheRateOfEtcdsChecks(t *testing.T) {
	never := func(int) bool { return false }
	between := func(from, to int) func(int) bool { return func(s int) bool { return from <= s && s < to } }
	const begin, end = 100, 400
	for name, c := range map[string]struct {
		// A link that drops packets fails only the prober that makes new connections.
		stream, pipeline, inactive func(second int) bool
		yes, no, notYes            func(second int) bool
	}{
		"a link that works":                {never, never, never, between(begin+26, end), never, between(begin, begin+16)},
		"dropped before the first reading": {between(0, end), never, never, never, between(begin+26, end), between(begin, end)},
		"dropped and healed": {
			between(200, 300), never, never,
			func(s int) bool { return between(begin+26, 200)(s) || s >= 330 }, between(250, 300), never,
		},
		"a restart of the peer":                {between(200, 224), between(200, 224), between(200, 220), between(220, end), between(200, 220), never},
		"dropped after a restart":              {between(200, end), between(200, 224), between(200, 220), never, between(260, end), never},
		"one failed request":                   {never, never, between(200, end), between(281, end), between(200, 260), never},
		"a break that one prober notices late": {between(215, end), never, between(200, end), never, between(200, end), never},
		"a break after a failed request":       {between(300, end), never, between(200, end), between(281, 300), between(350, end), never},
	} {
		for interval := 1; interval <= 10; interval++ {
			for phase := range 30 {
				var history ProberHistory
				var disconnects uint64
				for s := begin; s < end; s += interval {
					if c.inactive(s) {
						disconnects = 1
					}
					counts := etcdclient.PeerCounts{
						Active: !c.inactive(s), Disconnects: disconnects,
						Checks: proberChecks(s, phase, c.stream) + proberChecks(s, phase, c.pipeline),
					}
					links := []facts.Link{{From: 1, To: 2}}
					history.judge(1, reading{at: time.Unix(int64(s), 0), peers: map[facts.MemberID]etcdclient.PeerCounts{2: counts}}, links)
					l := links[0]
					if c.yes(s) && !l.Reaches.Holds() || c.no(s) && !l.Reaches.Fails() || c.notYes(s) && l.Reaches.Holds() ||
						l.Reaches.Fails() != (l.Error != "") {
						t.Fatalf("%s, read every %d s, phase %d: at second %d the link is %+v", name, interval, phase, s, l)
					}
				}
			}
		}
	}
}

func TestAPeerThatHasJustConnectedIsLinkedAtOnce(t *testing.T) {
	var history ProberHistory
	history.judge(1, reading{at: time.Unix(0, 0)}, nil)
	active := map[facts.MemberID]etcdclient.PeerCounts{2: {Active: true}}
	links := []facts.Link{{From: 1, To: 2}}
	if history.judge(1, reading{at: time.Unix(10, 0), peers: active}, links); !links[0].Reaches.Holds() {
		t.Errorf("after a reading without the peer: %+v", links[0])
	}
	if history.judge(1, reading{at: time.Unix(600, 0), peers: active}, links); links[0].Reaches != facts.Unknown {
		t.Errorf("after ten minutes without a reading: %+v", links[0])
	}
}

func TestAPeerThatEtcdDoesNotProbeIsNotLinked(t *testing.T) {
	var history ProberHistory
	for s := int64(0); s < 200; s += 10 {
		links := []facts.Link{{From: 1, To: 2}, {From: 1, To: 3}}
		history.judge(1, reading{at: time.Unix(s, 0), peers: map[facts.MemberID]etcdclient.PeerCounts{2: {Disconnects: 1}}}, links)
		if !links[0].Reaches.Fails() || !links[1].Reaches.Fails() {
			t.Fatalf("at second %d: %+v", s, links)
		}
	}
}

func TestALinkThatKeepsReconnectingIsNotLinked(t *testing.T) {
	var history ProberHistory
	for i := range uint64(30) {
		peers := map[facts.MemberID]etcdclient.PeerCounts{2: {Active: true, Disconnects: i, Checks: 4 * i}}
		links := []facts.Link{{From: 1, To: 2}}
		if history.judge(1, reading{at: time.Unix(10*int64(i), 0), peers: peers}, links); i > 2 && links[0].Reaches.Holds() {
			t.Fatalf("after %d disconnects: %+v", i, links[0])
		}
	}
}
