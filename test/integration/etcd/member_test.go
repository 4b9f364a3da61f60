//go:build integration

package etcd

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/leave"
	"github.com/openshift/cluster-etcd-operator/pkg/host/record"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/try"
)

// P12: what etcd refuses is found before any member gets it.
func TestNewFlagsAreTriedWithoutAMember(t *testing.T) {
	authority := etcdclienttest.NewAuthority(t)
	tls := etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", net.IPv4(127, 0, 0, 1)), authority)
	flags := []string{
		etcdBinary, "--listen-client-urls=https://0.0.0.0:2379", "--listen-peer-urls=https://0.0.0.0:2380", "--listen-metrics-urls=https://0.0.0.0:9978,http://127.0.0.1:9977",
		"--client-cert-auth", "--cert-file=" + tls.Certificate, "--key-file=" + tls.Key, "--trusted-ca-file=" + tls.Authorities,
		"--peer-client-cert-auth", "--peer-cert-file=" + tls.Certificate, "--peer-key-file=" + tls.Key, "--peer-trusted-ca-file=" + tls.Authorities,
	}
	for name, test := range map[string]struct {
		more []string
		want string
	}{
		"good ones":                              {[]string{"--max-learners=8"}, ""},
		"TLS 1.3 with a list of cipher suites":   {[]string{"--tls-min-version=TLS1.3", "--cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"}, "cipher suites cannot be configured"},
		"a cipher suite that does not exist":     {[]string{"--cipher-suites=NONSENSE"}, "NONSENSE"},
		"one that another version of etcd has":   {[]string{"--experimental-initial-corrupt-checks"}, "-experimental-initial-corrupt-checks"},
		"one that is set when the member starts": {[]string{"--name=a"}, "ETCD_NAME"},
		"an authority that is not there":         {[]string{"--trusted-ca-file=/nonexistent"}, "/nonexistent"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var log strings.Builder
			err := try.Run(t.Context(), try.Config{Command: slices.Concat(flags, test.more), Patience: time.Minute, Log: &log})
			if (err != nil) != (test.want != "") || err != nil && !strings.Contains(err.Error(), test.want) {
				t.Errorf("got %v, want %q; etcd said:\n%s", err, test.want, log.String())
			}
		})
	}
}

// ready returns what a probe of a host's member gets.
func ready(h *host) (string, error) {
	answer, err := http.Get(h.healthURL() + serve.Ready)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	return fmt.Sprint(answer.StatusCode, " ", string(text)), err
}

// R12.4, R13.5: with the answers of real etcd.
func TestAMemberIsReadyRecordsAndLeaves(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 3})
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
	defer client.Close()
	leader := func() facts.MemberID {
		_, status, err := client.Status(t.Context(), c.Endpoints()[0])
		if err != nil {
			t.Fatal(err)
		}
		return status.Leader
	}
	before := leader()
	old := c.host(t, before)
	if err := leave.Run(t.Context(), client, leave.Config{Endpoint: old.url(clientPort)}); err != nil {
		t.Error(err)
	}
	c.eventually(t, "leadership moves", func(*etcdclient.Client) error {
		if now := leader(); now == before || now == 0 {
			return fmt.Errorf("%s leads", now)
		}
		return nil
	})

	d := c.addHost(t)
	d.joins = true
	c.add(t, d)
	c.run(t, d)
	c.serves(t, d)
	folder := t.TempDir()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go record.Run(ctx, client, record.Config{Endpoint: old.url(clientPort), HostFolder: folder, DataDirectory: folder, Log: t.Output()})
	c.eventually(t, "the host knows four members and the revision", func(*etcdclient.Client) error {
		var cluster memberstart.Cluster
		var revision struct{ MaxRevision, MaxRaftIndex int64 }
		if err := files.ReadJSON(filepath.Join(folder, "cluster.json"), &cluster); err != nil {
			return err
		}
		if err := files.ReadJSON(filepath.Join(folder, "revision.json"), &revision); err != nil {
			return err
		}
		if len(cluster.Endpoints) != 4 || revision.MaxRevision == 0 || revision.MaxRaftIndex == 0 {
			return fmt.Errorf("%+v, %+v", cluster, revision)
		}
		return nil
	})

	if got, err := ready(d); got != "200 ok\n" {
		t.Errorf("a learner says %q, %v", got, err)
	}
	for _, h := range c.hosts {
		if h != old {
			h.process.Kill()
		}
	}
	if got, err := ready(old); got != "200 ok\n" {
		t.Errorf("a member without quorum says %q, %v", got, err)
	}
}
