package start

import (
	"bytes"
	"context"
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

// The host of a restore restarts, or one answer of it is lost. The others must not take that for the end of the restored cluster.
func TestWhatAHostHasReportedCountsWhileItIsSilent(t *testing.T) {
	const host = "127.1.2.3"
	now := time.Now()
	client := etcdclient.New(etcdclient.Config{})
	defer client.Close()
	c := Config{DataDirectory: t.TempDir(), Now: func() time.Time { return now }}
	for name, test := range map[string]struct {
		before        map[string]reported
		later, silent string
	}{
		"it has later data of another cluster": {map[string]reported{host: {Revision{ClusterID: 2, MaxRevision: 1}, now.Add(-time.Hour)}}, host, ""},
		"it had none a moment ago":             {map[string]reported{host: {Revision{ClusterID: 1, MaxRevision: 1}, now.Add(-time.Minute)}}, "", host},
		"it has been silent for 5 minutes":     {map[string]reported{host: {at: now.Add(-doubt)}}, "", ""},
		"it is asked for the first time":       {map[string]reported{}, "", host},
	} {
		s := Situation{Data: Data{Condition: Readable, Cluster: 1, Member: 1}}
		c.askOthers(t.Context(), client, test.before, &s, []string{"https://" + host + ":2379"})
		if s.Later != test.later || s.Silent != test.silent {
			t.Errorf("%s: later data are on %q, and %q is silent", name, s.Later, s.Silent)
		}
	}
}
