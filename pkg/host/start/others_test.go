package start

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// until ends a context as soon as something is written.
type until struct {
	bytes.Buffer
	end context.CancelFunc
}

func (u *until) Write(text []byte) (int, error) {
	defer u.end()
	return u.Buffer.Write(text)
}

// A power cut may take a host for good. The others must not need a person then.
func TestAHostThatWasAwayWaitsAWhileForOthersThatAreSilent(t *testing.T) {
	for name, test := range map[string]struct {
		away, passes time.Duration
		starts       bool
	}{
		"etcd restarts":                               {time.Minute, 0, true},
		"the host comes back":                         {time.Hour, 0, false},
		"the clock went back by a day":                {-24 * time.Hour, 0, false},
		"nobody has reported for more than 5 minutes": {time.Hour, doubt, true},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			now, started, log := time.Now().Add(test.away), false, until{end: cancel}
			c := Config{
				Name: "a", Addresses: []string{"127.0.0.1"}, DataDirectory: t.TempDir(), HostFolder: t.TempDir(), Probes: "127.0.0.1:0", Log: &log,
				Now:   func() time.Time { now = now.Add(test.passes); return now },
				Start: func(map[string]string) error { started = true; return nil },
			}
			wal := filepath.Join(c.DataDirectory, "member", "wal")
			if err := os.MkdirAll(wal, 0o700); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(wal, "0000000000000000-0000000000000000.wal"), logHead(t, pb.Metadata{NodeID: 1, ClusterID: 2}), 0o600); err != nil {
				t.Fatal(err)
			}
			known := Cluster{Endpoints: []string{"https://127.0.0.1:2379", "https://127.1.2.3:2379"}}
			if err := files.WriteJSON(t.Context(), filepath.Join(c.HostFolder, ClusterFile), known); err != nil {
				t.Fatal(err)
			}
			if test.starts {
				log.end = func() {}
			}
			if err := Run(ctx, c); err != nil {
				t.Fatal(err)
			}
			if started != test.starts || !started && !strings.Contains(log.String(), "restored on 127.1.2.3;") {
				t.Errorf("started: %t; it says %s", started, log.String())
			}
		})
	}
}

// waitingHost has data whose WAL was last written now, and one other host that does not answer.
func waitingHost(t *testing.T, now *time.Time) (c Config, ask func() Situation) {
	t.Helper()
	c = Config{DataDirectory: t.TempDir(), HostFolder: t.TempDir(), Now: func() time.Time { return *now }}
	if err := os.MkdirAll(filepath.Join(c.DataDirectory, "member", "wal"), 0o700); err != nil {
		t.Fatal(err)
	}
	writesEntry(t, c, *now)
	client := etcdclient.New(etcdclient.Config{})
	t.Cleanup(func() { client.Close() })
	// Each call is a new process, as after a reboot.
	return c, func() Situation {
		s := Situation{Data: Data{Condition: Readable, Cluster: 1, Member: 1}}
		c.askOthers(t.Context(), client, map[string]reported{}, &s, []string{"https://127.1.2.3:2379"})
		return s
	}
}

func writesEntry(t *testing.T, c Config, at time.Time) {
	t.Helper()
	path := filepath.Join(c.DataDirectory, "member", "wal", "0000000000000000-0000000000000000.wal")
	if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Chtimes(path, at, at)); err != nil {
		t.Fatal(err)
	}
}

func TestTheWaitForASilentHostSurvivesAReboot(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	_, ask := waitingHost(t, &now)
	for _, step := range []struct {
		what   string
		passes time.Duration
		until  string
	}{
		{"the power is back", time.Hour, "01:05:00"},
		{"the host reboots", 3 * time.Minute, "01:05:00"},
		{"the power fails for another hour", time.Hour, "02:08:00"},
		{"a slow reboot outlasts the wait", 7 * time.Minute, ""},
	} {
		now = now.Add(step.passes)
		d := Decide(ask())
		if step.until == "" && d.Step != StartOnData || step.until != "" && !strings.Contains(d.Reason, "until 2026-01-01T"+step.until+"Z") {
			t.Errorf("%s: got %+v, want a wait until %q", step.what, d, step.until)
		}
	}
}

func TestOneCommandEndsThisWaitAndNoLaterOne(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	c, ask := waitingHost(t, &now)
	if err := StartNow(t.Context(), c.DataDirectory, c.HostFolder); err == nil {
		t.Error("the command succeeds although nothing waits")
	}
	for range 2 {
		now = now.Add(time.Hour)
		if d := Decide(ask()); d.Step != Wait || !strings.Contains(d.Reason, "start-etcd-now.sh") {
			t.Fatalf("before the command: %+v", d)
		}
		if err := StartNow(t.Context(), c.DataDirectory, c.HostFolder); err != nil {
			t.Fatal(err)
		}
		if s := ask(); Decide(s).Step != StartOnData || mayDefragment(s) {
			t.Fatalf("after the command: %+v, defragments: %t", Decide(s), mayDefragment(s))
		}
		writesEntry(t, c, now)
	}
}

// The host of a restore restarts, and so does this one. Neither must be taken for the end of the restored cluster.
func TestWhatAHostHasReportedCountsWhileItIsSilent(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	c, ask := waitingHost(t, &now)
	before := wait{LastEntry: now, Written: now.Add(time.Hour), Hosts: map[string]reported{"127.1.2.3": {Revision: Revision{ClusterID: 2, MaxRevision: 1}, At: now}}}
	if err := files.WriteJSON(t.Context(), c.remembered(waitFile), before); err != nil {
		t.Fatal(err)
	}
	for _, off := range []time.Duration{time.Hour + time.Minute, 24 * time.Hour} {
		now = now.Add(off)
		if s := ask(); s.Later != "127.1.2.3" {
			t.Errorf("after %s: got %+v", off, s)
		}
	}
}

func TestTheFence(t *testing.T) {
	now := time.Now()
	old, restored := Revision{ClusterID: 1, MaxRevision: 100}, Revision{ClusterID: 2, MaxRevision: 1e9}
	later, mute := Other{Name: "a", Record: restored, Answers: true, Heard: now}, Other{Name: "b", Heard: now}
	gone, serves := Other{Name: "a", Record: restored, Heard: now.Add(-time.Hour)}, Other{Name: "c", Serves: true}
	lost, untrusted := Other{Name: "a", Record: restored, Lost: true}, Other{Name: "d", Untrusted: true, Heard: now.Add(-time.Hour)}
	for name, test := range map[string]struct {
		fence         Fence
		later, silent string
	}{
		"a silent host is waited for":                {Fence{Record: old, Away: true, Others: []Other{mute}}, "", "b"},
		"but not in a restart":                       {Fence{Record: old, Others: []Other{mute}}, "", ""},
		"nor while a member serves":                  {Fence{Record: old, Away: true, Others: []Other{mute, serves}}, "", ""},
		"an old member does not disprove a restore":  {Fence{Record: old, Away: true, Others: []Other{later, serves}}, "a", ""},
		"a restore counts in a restart too":          {Fence{Record: old, Others: []Other{later}}, "a", ""},
		"and without a record, after a long time":    {Fence{Away: true, Others: []Other{later}}, "a", ""},
		"the administrator cannot overrule a report": {Fence{Record: old, Away: true, Released: true, Others: []Other{later, mute}}, "a", ""},
		"nor once its host is silent":                {Fence{Record: old, Away: true, Released: true, Others: []Other{gone}}, "a", ""},
		"but gives up a restored host that is lost":  {Fence{Record: old, Away: true, Released: true, Others: []Other{lost}}, "", ""},
		"another CA is waited for without an end":    {Fence{Record: old, Away: true, Others: []Other{mute, untrusted}}, "", "d"},
		"but does not keep a member from restarting": {Fence{Record: old, Others: []Other{untrusted}}, "", ""},
		"an older cluster holds nobody":              {Fence{Record: old, Others: []Other{{Record: Revision{ClusterID: 2, MaxRevision: 99}, Answers: true}}}, "", ""},
		"nor does the one that a new member has just left": {
			Fence{Record: Revision{ClusterID: 2, MaxRevision: 5}, Away: true, Others: []Other{later}}, "", ""},
	} {
		test.fence.Cluster, test.fence.Now = 1, now
		if later, silent, _ := test.fence.WaitsFor(); later != test.later || silent != test.silent {
			t.Errorf("%s: later data is on %q, and %q is silent", name, later, silent)
		}
	}
}

func TestARestoredHostAsksTheHostsFromBeforeUntilItKnowsThreeMembers(t *testing.T) {
	for members, want := range map[string]string{"": "", "a": "a b c", "a b": "a b c", "a b d": "a b d"} {
		c := Cluster{Endpoints: strings.Fields(members), Former: []string{"a", "b", "c"}}
		if got := strings.Join(c.ToAsk(), " "); got != want {
			t.Errorf("with members %q it asks %q, want %q", members, got, want)
		}
	}
}
