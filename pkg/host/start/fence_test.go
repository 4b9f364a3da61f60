package start

import (
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

// returning is a host of cluster 1 that was off for an hour, and knows one other host.
type returning struct {
	Config
	now       time.Time
	authority *etcdclienttest.Authority
	other     net.IP
}

func newReturning(t *testing.T) *returning {
	t.Helper()
	r := &returning{now: time.Now(), authority: etcdclienttest.NewAuthority(t)}
	r.other = net.IPv4(127, byte(2+rand.N(250)), byte(rand.N(250)), 1)
	r.Config = Config{DataDirectory: t.TempDir(), HostFolder: t.TempDir(), Now: func() time.Time { return r.now }}
	r.TLS = etcdclienttest.WriteFiles(t, t.TempDir(), r.authority.Issue(t, "b"), r.authority)
	err := errors.Join(os.MkdirAll(filepath.Join(r.DataDirectory, "member", "wal"), 0o700),
		files.WriteJSON(t.Context(), filepath.Join(r.DataDirectory, RevisionFile), Revision{ClusterID: 1, MaxRevision: 100}))
	if err != nil {
		t.Fatal(err)
	}
	writesEntry(t, r.Config, r.now.Add(-time.Hour))
	return r
}

// otherReports lets the other host serve a record until stop is called.
func (r *returning) otherReports(t *testing.T, record Revision, c serve.Config) (stop func()) {
	t.Helper()
	path := filepath.Join(t.TempDir(), RevisionFile)
	if err := files.WriteJSON(t.Context(), path, record); err != nil {
		t.Fatal(err)
	}
	c.Address, c.Patience, c.Files = net.JoinHostPort(r.other.String(), "9980"), time.Minute, map[string]string{string(RevisionRoute): path}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- serve.Run(ctx, c) }()
	for {
		if conn, err := net.Dial("tcp", c.Address); err == nil {
			conn.Close()
			return func() { cancel(); <-ended }
		}
		select {
		case err := <-ended:
			t.Fatal(err)
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// expect runs one round of a new process, six minutes later.
func (r *returning) expect(t *testing.T, when, want string) {
	t.Helper()
	r.now = r.now.Add(doubt + time.Minute)
	client := etcdclient.New(etcdclient.Config{})
	defer client.Close()
	s := Situation{Data: Data{Condition: Readable, Cluster: 1, Member: 1}}
	r.askOthers(t.Context(), client, map[string]reported{}, &s, []string{URL(r.other.String(), ClientPort)})
	if d := Decide(s); !strings.Contains(d.Reason, want) {
		t.Fatalf("%s: got %+v, want %q", when, d, want)
	}
}

const startsOnData = "etcd starts on its data"

func TestAHostWithAnotherCAIsNotTakenForSilent(t *testing.T) {
	restored := Revision{ClusterID: 2, MaxRevision: 1e9}
	for name, test := range map[string]struct {
		record Revision
		// known: this host trusts the other one's certificate. private: that one demands a client certificate of a new CA.
		known, expired, private bool
		first, afterTheWait     string
	}{
		"it was restored":                    {record: restored, first: "has later data", afterTheWait: "has later data"},
		"and its certificate has expired":    {record: restored, expired: true, first: "has later data", afterTheWait: "has later data"},
		"it has only missed a rotation":      {record: Revision{ClusterID: 1, MaxRevision: 200}, first: "until", afterTheWait: startsOnData},
		"neither trusts the other":           {record: restored, private: true, first: "another CA", afterTheWait: "does not expire"},
		"it refuses this host's certificate": {record: restored, known: true, private: true, first: "another CA", afterTheWait: "does not expire"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReturning(t)
			issuer := etcdclienttest.NewAuthority(t)
			if test.known {
				issuer = r.authority
			} else if test.expired {
				issuer = etcdclienttest.NewAuthorityAt(t, time.Now().Add(-2*etcdclienttest.Validity))
			}
			theirs := etcdclienttest.WriteFiles(t, t.TempDir(), issuer.Issue(t, "a", r.other), etcdclienttest.NewAuthority(t))
			stop := r.otherReports(t, test.record, serve.Config{TLS: theirs, PrivateFiles: test.private})
			r.expect(t, "at first", test.first)
			r.expect(t, "after the wait", test.afterTheWait)
			stop()
			r.expect(t, "while it reboots", test.afterTheWait)
			if test.private {
				if err := StartNow(t.Context(), r.DataDirectory, r.HostFolder); err != nil {
					t.Fatal(err)
				}
				r.expect(t, "after start-etcd-now.sh", startsOnData)
			}
		})
	}
}

func TestARestoreOnRecordIsGivenUpOnlyByNamingItsHostAsLost(t *testing.T) {
	r := newReturning(t)
	reports := func() (stop func()) {
		theirs := etcdclienttest.WriteFiles(t, t.TempDir(), r.authority.Issue(t, "a", r.other), r.authority)
		return r.otherReports(t, Revision{ClusterID: 2, MaxRevision: 1e9}, serve.Config{TLS: theirs})
	}
	startNow := func(refusal string, lost ...string) {
		t.Helper()
		err := StartWithout(t.Context(), r.DataDirectory, r.HostFolder, lost)
		if (err == nil) != (refusal == "") || err != nil && !strings.Contains(err.Error(), refusal) {
			t.Fatalf("with %q as lost: got %v, want %q", lost, err, refusal)
		}
	}
	r.expect(t, "before any answer", "until")
	startNow("")
	stop := reports()
	r.expect(t, "the host answers just in time", "has later data")
	startNow("is up")
	startNow("is up", r.other.String())
	stop()
	r.expect(t, "it misses an answer", "has later data")
	startNow("--lost " + r.other.String())
	startNow("--lost "+r.other.String(), "192.0.2.1")
	startNow("", r.other.String())
	stop = reports()
	r.expect(t, "it was not lost after all", "has later data")
	stop()
	r.expect(t, "it misses another answer", "has later data")
	startNow("", r.other.String())
	r.expect(t, "it is lost", startsOnData)
}

// Otherwise a restore would ask for disable-etcd.sh there again and again.
func TestAHostThatIsDisabledForAnotherClusterCountsIfEtcdCannotStartThere(t *testing.T) {
	r := newReturning(t)
	theirs := etcdclienttest.WriteFiles(t, t.TempDir(), r.authority.Issue(t, "a", r.other), r.authority)
	config, err := r.TLS.Load()
	if err != nil {
		t.Fatal(err)
	}
	answer := func(v any) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(w).Encode(v) }
	}
	for code, want := range map[facts.HostCode]string{facts.HostDisabled: "c1", facts.HostWaitsForQuorum: "c1", facts.HostStarting: ""} {
		stop := r.otherReports(t, Revision{}, serve.Config{TLS: theirs, Handlers: map[string]http.Handler{
			string(DisabledRoute): answer(Disabled{Cluster: "c1"}), serve.StatusPath: answer(facts.NewHostStatus(code, "")),
		}})
		if got := AskDisabled(t.Context(), r.other.String(), config, "c2"); got.Cluster != want {
			t.Errorf("%s: got %+v", code, got)
		}
		stop()
	}
	// The asker has missed the restore, and the other host has kept its marker.
	for recorded, want := range map[uint64]string{0xc1: "c1", 0xc2: ""} {
		stop := r.otherReports(t, Revision{ClusterID: recorded}, serve.Config{TLS: theirs, Handlers: map[string]http.Handler{
			string(DisabledRoute): answer(Disabled{Cluster: "c1"}),
		}})
		if got := AskDisabled(t.Context(), r.other.String(), config, "c1"); got.Cluster != want {
			t.Errorf("with data of cluster %x: got %+v", recorded, got)
		}
		stop()
	}
}
