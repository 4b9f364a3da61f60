//go:build integration

package etcd

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

// R18.5: a release of etcd that renames the metric would leave all disks unknown.
func TestAHostReportsTheSyncTimesOfItsMember(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	h.process.Kill()
	c.run(t, h, "--unsafe-no-fsync=false")
	status := &serve.Status{Local: h.healthURL(), DataDirectory: h.data(), Disabled: func() bool { return false }}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go status.WatchSyncs(ctx, 500*time.Millisecond)
	reports := func(known bool) error {
		answer := httptest.NewRecorder()
		status.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, serve.StatusPath, nil))
		var got facts.HostStatus
		if err := json.Unmarshal(answer.Body.Bytes(), &got); err != nil || (got.Syncs.Slow() != facts.Unknown) != known {
			return fmt.Errorf("it answers %s", answer.Body)
		}
		return nil
	}
	c.eventually(t, "the member serves again", func(client *etcdclient.Client) error {
		_, err := client.MemberList(t.Context(), c.Endpoints())
		return err
	})
	for deadline := time.Now().Add(time.Minute); reports(true) != nil; c.Write(t, 1) {
		if time.Now().After(deadline) {
			t.Fatalf("the host reports no sync times: %v", reports(true))
		}
	}
	h.process.Kill()
	c.eventually(t, "the host forgets the sync times", func(*etcdclient.Client) error { return reports(false) })
}
