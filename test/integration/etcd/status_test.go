//go:build integration

package etcd

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// R12.7, with the real `etcd-member start` and real etcd on the port that the status is read from.
func TestAHostReportsThatItIsDisabledRatherThanThatItsDataIsLost(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 3})
	h, cluster := c.hosts[2], uint64(0)
	var member facts.MemberID
	c.eventually(t, "the members are listed", func(client *etcdclient.Client) error {
		list, err := client.MemberList(t.Context(), c.Endpoints())
		cluster, member = list.ClusterID, idOf(list, h)
		return err
	})
	handler := &serve.Status{Local: h.healthURL(), DataDirectory: h.data(), Disabled: func() bool { return memberstart.IsDisabled(h.folder) }}
	reports := func(code facts.HostCode, lost facts.MemberID) {
		t.Helper()
		c.eventually(t, fmt.Sprintf("the host reports %q", code), func(*etcdclient.Client) error {
			answer := httptest.NewRecorder()
			handler.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, serve.StatusPath, nil))
			var got facts.HostStatus
			err := json.Unmarshal(answer.Body.Bytes(), &got)
			if id, _ := got.LostData(); err != nil || got.Code != code || id != lost {
				return fmt.Errorf("it answers %s", answer.Body)
			}
			return nil
		})
	}
	disabled := filepath.Join(h.folder, memberstart.DisabledFile)
	h.learns(t, memberstart.Cluster{ID: strconv.FormatUint(cluster, 16)})
	if err := files.WriteJSON(t.Context(), disabled, memberstart.Disabled{Cluster: strconv.FormatUint(cluster, 16)}); err != nil {
		t.Fatal(err)
	}
	reports("", 0)
	h.process.Kill()
	reports(facts.HostDisabled, 0)

	if err := os.RemoveAll(filepath.Join(h.data(), "member")); err != nil {
		t.Fatal(err)
	}
	c.startMember(t, h, cluster)
	c.waits(t, h, "disabled")
	reports(facts.HostDisabled, 0)

	if err := os.Remove(disabled); err != nil {
		t.Fatal(err)
	}
	reports(facts.HostDataLost, member)
}
