package restored

import (
	"context"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// oldHost is what the operator hears from the host in the record; nothing while cluster is 0.
type oldHost struct {
	Etcd
	cluster uint64
	leader  facts.MemberID
}

func (h *oldHost) Status(context.Context, string) (etcdclient.Header, etcdclient.Status, error) {
	if h.cluster == 0 {
		return etcdclient.Header{}, etcdclient.Status{}, errors.New("no answer")
	}
	return etcdclient.Header{ClusterID: h.cluster}, etcdclient.Status{Leader: h.leader}, nil
}

// formerAt returns a restored cluster whose record names a server, which start starts.
func formerAt(t *testing.T, start func(*httptest.Server)) (*cluster, *oldHost) {
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	start(server)
	t.Cleanup(server.Close)
	c := newCluster(t, "a.db")
	c.record.Former = "https://" + server.Listener.Addr().String()
	host := &oldHost{Etcd: c}
	c.startFormer(host)
	return c, host
}

func (c *cluster) startFormer(host *oldHost) {
	c.startOperator()
	o := &pass.Operator{Source: c.source, Client: c.resource, Cached: passtest.Cache(), Clock: c.clock}
	c.syncs = append(c.syncs, pass.Sync(o, NewFormer(host, c.clock)))
}

// reports checks the condition a minute later. The cluster is still growing back, which hides most findings.
func (c *cluster) reports(when, want, text string) {
	c.t.Helper()
	c.after(time.Minute, oneBack)
	c.after(time.Second, oneBack)
	got := c.resource.Condition(FormerDegraded)
	if string(got.Status)+" "+got.Reason != want || !strings.Contains(got.Message, text) {
		c.t.Errorf("%s: got %+v, want %s with %q", when, got, want, text)
	}
}

func TestAFormerClusterThatServesIsReportedAtOnce(t *testing.T) {
	c, host := formerAt(t, (*httptest.Server).Start)
	c.reports("no etcd answers there", "False AsExpected", "")
	host.cluster = 0xf
	c.reports("it has no quorum", "False AsExpected", "")
	host.leader = 1
	c.reports("it has", "True FormerClusterServes", "127.0.0.1")
	id := c.id
	c.id = 0
	c.startFormer(host)
	c.reports("a new operator does not reach etcd", "True FormerClusterServes", "127.0.0.1")
	c.id, host.cluster = id, id
	c.reports("it has joined the restored cluster", "False AsExpected", "")
}

func TestAFormerHostWithAnotherCAIsNeitherFineNorASplitBrain(t *testing.T) {
	c, host := formerAt(t, (*httptest.Server).StartTLS)
	c.reports("the handshake fails", "Unknown FormerHostUnverified", "127.0.0.1")
	f := &former{etcd: host, endpoints: []string{c.record.Former}}
	if _, doubts := f.ask(t.Context(), []etcdclient.Member{{ClientURLs: f.endpoints}}); doubts != nil {
		t.Errorf("a member of the restored cluster is doubted: %v", doubts)
	}
	host.cluster = c.id
	c.reports("it has joined the restored cluster", "False AsExpected", "")
}

func TestFormerHostsThatAreNotKnownAreNotFine(t *testing.T) {
	c, _ := formerAt(t, (*httptest.Server).Start)
	c.fails = etcdclient.ErrRestoreRecord
	c.reports("the record is malformed", "Unknown FormerHostsUnknown", "is not understood")
	c.fails = errors.New("no leader")
	c.reports("it cannot be read", "Unknown FormerHostsUnknown", "no leader")
	c.fails, c.record.Former = nil, ""
	c.reports("an earlier release wrote it", "Unknown FormerHostsUnknown", "did not record them")
	c.record = nil
	c.reports("it was deleted", "False AsExpected", "")
}
