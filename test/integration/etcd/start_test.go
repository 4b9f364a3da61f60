//go:build integration

package etcd

import (
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

const probesPort = 2382

// starter builds the program once for all tests.
var starter = sync.OnceValues(func() (string, error) {
	path := filepath.Join(filepath.Dir(etcdBinary), "etcd-member")
	output, err := exec.Command("go", "build", "-o", path, "../../../cmd/etcd-member").CombinedOutput()
	if err != nil {
		err = fmt.Errorf("build etcd-member: %w: %s", err, output)
	}
	return path, err
})

// startMember starts a host's member as its pod does. The operator may have left the id of the cluster on the host.
func (c *cluster) startMember(t *testing.T, h *host, clusterID ...uint64) {
	t.Helper()
	known := memberstart.Cluster{Endpoints: c.Endpoints()}
	for _, id := range clusterID {
		known.ID = strconv.FormatUint(id, 16)
	}
	h.learns(t, known)
	c.startAgain(t, h)
}

// learns leaves a list of members on a host.
func (h *host) learns(t *testing.T, known memberstart.Cluster) {
	t.Helper()
	if err := files.WriteJSON(t.Context(), filepath.Join(h.folder, memberstart.ClusterFile), known); err != nil {
		t.Fatal(err)
	}
}

// startAgain starts a host's member with the members that the host knows.
func (c *cluster) startAgain(t *testing.T, h *host) {
	t.Helper()
	command := c.startOf(t, h, etcdBinary)
	started, err := process.Start(h.name, filepath.Join(h.folder, "log"), command[0], command[1:]...)
	if err != nil {
		t.Fatalf("start %s: %v", h.name, err)
	}
	h.process = &member{Process: started}
}

// startOf is the command line that starts a program as a host's etcd.
func (c *cluster) startOf(t *testing.T, h *host, etcd string) []string {
	t.Helper()
	program, err := starter()
	if err != nil {
		t.Fatal(err)
	}
	on := func(port uint16) string { return netip.AddrPortFrom(h.address, port).String() }
	return append([]string{
		program, "start", "--name=" + h.name, "--address=" + h.address.String(), "--data-dir=" + h.data(), "--host-dir=" + h.folder,
		"--cert=" + filepath.Join(h.folder, "tls.crt"), "--key=" + filepath.Join(h.folder, "tls.key"), "--cacert=" + filepath.Join(h.folder, "ca-bundle.crt"),
		"--probes=" + on(probesPort), "--listen=" + on(clientPort) + "," + on(behindPort), "--termination-log=" + filepath.Join(h.folder, "termination"),
		"--logs=" + filepath.Join(h.folder, "*.log"),
		"--", etcd,
	}, c.flags(h)...)
}

func (h *host) data() string { return filepath.Join(h.folder, "data") }

// waits returns when the member says on its probe why it waits.
func (c *cluster) waits(t *testing.T, h *host, reason string) {
	t.Helper()
	c.eventually(t, "it waits: "+reason, func(*etcdclient.Client) error {
		answer, err := http.Get(h.healthURL() + "/readyz")
		if err != nil {
			return fmt.Errorf("%w; it said: %s", err, h.process.Tail())
		}
		defer answer.Body.Close()
		text, err := io.ReadAll(answer.Body)
		if answer.StatusCode != http.StatusServiceUnavailable || !strings.Contains(string(text), reason) {
			return fmt.Errorf("%s %s %w", answer.Status, text, err)
		}
		return nil
	})
}

// ends returns when the program has ended for a reason that it left for the kubelet.
func (c *cluster) ends(t *testing.T, h *host, reason string) {
	t.Helper()
	c.eventually(t, "it ends: "+reason, func(*etcdclient.Client) error {
		text, err := os.ReadFile(filepath.Join(h.folder, "termination"))
		if err != nil || h.process.Runs() || !strings.Contains(string(text), reason) {
			return fmt.Errorf("runs %t, said %q, %w", h.process.Runs(), text, err)
		}
		return nil
	})
}

// idOf returns the id under which a host is listed; 0 when it is not.
func idOf(list etcdclient.MemberList, h *host) facts.MemberID {
	for _, m := range list.Members {
		if slices.Contains(m.PeerURLs, h.url(peerPort)) {
			return m.ID
		}
	}
	return 0
}

// serves returns when a host's member answers as one of the cluster.
func (c *cluster) serves(t *testing.T, h *host) {
	t.Helper()
	c.eventually(t, h.name+" serves", func(client *etcdclient.Client) error {
		list, err := client.MemberList(t.Context(), c.Endpoints())
		if err != nil {
			return err
		}
		probes, err := client.Probe(t.Context(), list)
		for _, p := range probes {
			if id := idOf(list, h); id != 0 && p.ID == id {
				return p.Err
			}
		}
		return fmt.Errorf("no answer: %w; it said: %s", err, h.process.Tail())
	})
}

// change asks the first voter for a change of the member list.
func (c *cluster) change(t *testing.T, do func(*etcdclient.Client, etcdclient.MemberList, etcdclient.Change) error) {
	t.Helper()
	c.eventually(t, "the member list is changed", func(client *etcdclient.Client) error {
		list, err := client.MemberList(t.Context(), c.Endpoints())
		if err != nil {
			return err
		}
		return do(client, list, etcdclient.Change{Endpoints: c.Endpoints(), Judged: list.Judged(), Through: idOf(list, c.hosts[0])})
	})
}

func (c *cluster) add(t *testing.T, h *host) {
	t.Helper()
	c.change(t, func(client *etcdclient.Client, _ etcdclient.MemberList, change etcdclient.Change) error {
		_, err := client.AddLearner(t.Context(), change, []string{h.url(peerPort)})
		return err
	})
}

func (c *cluster) remove(t *testing.T, h *host) {
	t.Helper()
	c.change(t, func(client *etcdclient.Client, list etcdclient.MemberList, change etcdclient.Change) error {
		return client.Remove(t.Context(), change, idOf(list, h))
	})
}

func asideIn(t *testing.T, h *host) int {
	t.Helper()
	folders, err := filepath.Glob(filepath.Join(h.data(), "member-removed-archive-*"))
	if err != nil {
		t.Fatal(err)
	}
	return len(folders)
}

// Each way in which a member can start, with the data that real etcd leaves (rule R12.2).
func TestAMemberStartsAsItsHostAndTheClusterSay(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 3})
	d := c.addHost(t)

	// A new host waits until it is added, and joins.
	c.startMember(t, d)
	c.waits(t, d, "has not added a member")
	c.add(t, d)
	c.serves(t, d)

	// A removed member sets its data aside, and joins anew. Only the newest copy stays.
	for range 2 {
		d.process.Kill()
		c.remove(t, d)
		c.startMember(t, d)
		c.waits(t, d, "has not added a member")
		if copies := asideIn(t, d); copies != 1 {
			t.Errorf("%d copies of old data, want 1", copies)
		}
		c.add(t, d)
		c.serves(t, d)
	}

	// A member that has lost its data, or whose log cannot be read, waits for the operator and begins nothing anew.
	d.process.Kill()
	logs, err := filepath.Glob(filepath.Join(d.data(), "member", "wal", "*.wal"))
	if err != nil || len(logs) == 0 {
		t.Fatalf("no log: %v", err)
	}
	file, err := os.OpenFile(logs[0], os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := file.WriteAt(make([]byte, 64), 16); err != nil {
		t.Fatal(err)
	}
	_ = file.Close()
	c.startMember(t, d)
	c.waits(t, d, "are damaged")
	d.process.Kill()
	if err := os.RemoveAll(d.data()); err != nil {
		t.Fatal(err)
	}
	c.startMember(t, d)
	c.waits(t, d, "are lost")
	d.process.Kill()
	c.remove(t, d)

	// Hosts that are switched on together come up alone (P11).
	for _, h := range c.hosts[:3] {
		h.process.Kill()
	}
	for _, h := range c.hosts[:3] {
		c.startMember(t, h)
	}
	for _, h := range c.hosts[:3] {
		c.serves(t, h)
	}
}

func TestAHostWithDataOfAnotherClusterDoesNotChooseOne(t *testing.T) {
	old, c := start(t, etcdclienttest.Options{Voters: 1}), start(t, etcdclienttest.Options{Voters: 1})
	old.hosts[0].process.Kill()
	d := c.addHost(t)
	if err := os.CopyFS(d.data(), os.DirFS(old.hosts[0].data())); err != nil {
		t.Fatal(err)
	}
	c.startMember(t, d)
	c.ends(t, d, "it is not known which one this host belongs to")

	client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
	defer client.Close()
	list, err := client.MemberList(t.Context(), c.Endpoints())
	if err != nil {
		t.Fatal(err)
	}
	c.startMember(t, d, list.ClusterID)
	c.waits(t, d, "has not added a member")
	if copies := asideIn(t, d); copies != 1 {
		t.Errorf("%d copies of the data of the other cluster, want 1", copies)
	}
}
