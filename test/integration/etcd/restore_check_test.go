//go:build integration

package etcd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// refuses checks that a restore ends with an error before it stops etcd.
func refuses(t *testing.T, config restore.Config, want string) {
	t.Helper()
	config.End = func() error { return errors.New("etcd was stopped") }
	err := restore.Run(t.Context(), config)
	if err == nil || !strings.Contains(err.Error(), "nothing was changed") || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want a refusal with %q", err, want)
	}
}

func (c *cluster) restores(t *testing.T, h *host, config restore.Config, keys int64) {
	t.Helper()
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if count, _ := c.countAt(t, h); count != keys {
		t.Fatalf("%d keys, want %d", count, keys)
	}
}

func (c *cluster) store(t *testing.T, h *host, key, value string) {
	t.Helper()
	err := c.at(t, h, func(conn *grpc.ClientConn) error {
		_, err := pb.NewKVClient(conn).Put(t.Context(), &pb.PutRequest{Key: []byte(key), Value: []byte(value)})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// R17.6
func TestABackupThatDoesNotFitIsRefusedUnlessForced(t *testing.T) {
	t.Parallel()
	const version = "/kubernetes.io/config.openshift.io/clusterversions/version"
	c, foreign := startAsPods(t, 1), startAsPods(t, 1)
	h := c.hosts[0]
	foreign.put(t, foreign.hosts[0], 0, 3)
	other := c.restoreOn(t, h, foreign.backUp(t, foreign.hosts[0]))
	c.store(t, h, version, `{"status":{"desired":{"version":"4.22.1"}}}`)
	older := c.restoreOn(t, h, c.backUp(t, h))
	c.store(t, h, version, `{"status":{"desired":{"version":"4.22.2"}}}`)
	c.put(t, h, 0, 10)
	fitting := c.restoreOn(t, h, c.backUp(t, h))
	fitting.Confirm = func(context.Context) error { return errors.New("no, thanks") }

	refuses(t, fitting, "no, thanks")
	for range 2 {
		refuses(t, other, "may be from another cluster")
		refuses(t, older, "OpenShift 4.22.1, and this cluster runs 4.22.2")
		// The same must be found out from the files.
		h.process.Kill()
	}
	// The stock script writes no manifest.
	manifests, _ := filepath.Glob(filepath.Join(other.Backup, "backup_*.json"))
	if err := os.Remove(manifests[0]); err != nil {
		t.Fatal(err)
	}
	refuses(t, other, "its member address is")
	other.Force = true
	c.restores(t, h, other, 3)
}

// R17.6
func TestABackupWhoseEncryptionKeyIsGoneIsRestoredAfterOneStep(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h, kubernetes := c.hosts[0], t.TempDir()
	resources := filepath.Join(kubernetes, "static-pod-resources")
	// rollsOut gives the API server a new revision with one key.
	rollsOut := func(revision int, name, secret string) {
		t.Helper()
		pod := fmt.Sprintf("static-pod-resources/kube-apiserver-pod-%d", revision)
		for path, content := range map[string]string{
			"manifests/kube-apiserver-pod.yaml": "path: /etc/kubernetes/" + pod,
			pod + "/secrets/encryption-config/encryption-config": fmt.Sprintf(`{"kind":"EncryptionConfiguration","apiVersion":"apiserver.config.k8s.io/v1",`+
				`"resources":[{"resources":["secrets"],"providers":[{"aescbc":{"keys":[{"name":%q,"secret":%q}]}},{"identity":{}}]}]}`, name, secret),
		} {
			path = filepath.Join(kubernetes, path)
			if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(content), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
	}
	rollsOut(9, "3", "b2xk")
	c.put(t, h, 0, 10)
	c.store(t, h, "/kubernetes.io/secrets/a/b", "k8s:enc:aescbc:v1:3:sealed")
	c.store(t, h, "/kubernetes.io/routes/a/b", "k8s:enc:aescbc:v1:8:of another API server")
	config := c.restoreOn(t, h, t.TempDir())
	config.HostFolder, config.DryRun = filepath.Join(resources, "etcd-host"), true
	_, err := backup.Take(t.Context(), backup.Config{Endpoint: config.Endpoint, TLS: config.TLS, Kubernetes: kubernetes, Log: io.Discard, Now: time.Now}, config.Backup)
	if err := errors.Join(err, os.Symlink(h.folder, config.HostFolder)); err != nil {
		t.Fatal(err)
	}
	c.restores(t, h, config, 10)

	rollsOut(10, "3", "c2FtZSBuYW1l")
	refuses(t, config, "lacks encryption key aescbc:3")
	rollsOut(11, "5", "bmV3")
	refuses(t, config, "restore-encryption-keys.sh "+config.Backup)
	restarts := 0
	for range 2 {
		if err := config.AddKeys(t.Context(), resources, func() error { restarts++; return nil }); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(filepath.Join(resources, "kube-apiserver-pod-11/secrets/encryption-config/encryption-config"))
	const want = `"providers":[{"aescbc":{"keys":[{"name":"5","secret":"bmV3"}]}},{"identity":{}},{"aescbc":{"keys":[{"name":"3","secret":"b2xk"}]}}]`
	if err != nil || !strings.Contains(string(got), want) || restarts != 2 {
		t.Errorf("after %d restarts the API server has %s, %v", restarts, got, err)
	}
	c.restores(t, h, config, 10)
}

// rejoins brings a host back into a restored cluster as a voter.
func (c *cluster) rejoins(t *testing.T, h *host) {
	t.Helper()
	h.process.Kill()
	c.startMember(t, h)
	c.waits(t, h, "has not added a member")
	c.add(t, h)
	c.serves(t, h)
	c.change(t, func(client *etcdclient.Client, list etcdclient.MemberList, change etcdclient.Change) error {
		return client.Promote(t.Context(), change, idOf(list, h))
	})
}

// R17.7, I14: the host of the restores is behind, so only the others have the last writes.
func TestTheLastWriteSurvivesTwoRestoresAndAnUndoBringsItBack(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 3)
	h, later, lost := c.hosts[0], c.hosts[1], c.hosts[2]
	c.put(t, h, 0, 10)
	folder, id := c.backUp(t, h), c.id(t)
	h.process.Kill()
	c.put(t, later, 10, 20)
	c.backUp(t, later)
	lost.process.Kill()
	c.serveState(t, later)
	c.disable(t, later, id)

	config := c.restoreOn(t, h, folder)
	config.Lost = []string{lost.name}
	c.restores(t, h, config, 10)
	c.rejoins(t, later)
	undo := c.restoreOn(t, h, "")
	undo.Undo = true
	refuses(t, undo, "run the command on "+later.name)

	c.put(t, h, 10, 15)
	oneMember := config
	oneMember.OneMember, oneMember.Force = true, true
	refuses(t, oneMember, "ETCD_ETCDCTL_RESTORE")
	c.restores(t, h, config, 10)
	c.rejoins(t, later)

	// Its newest archive ends with its own removal.
	undo = c.restoreOn(t, later, "")
	undo.Undo, undo.DryRun = true, true
	var said strings.Builder
	undo.Out = &said
	if err := restore.Run(t.Context(), undo); err != nil || !strings.Contains(said.String(), "has 18 keys") {
		t.Errorf("%v; want 15 keys and the three of the restore in: %s", err, &said)
	}
	undo.Backup, undo.DryRun = memberstart.Archives(later.data())[0].Directory, false
	c.restores(t, later, undo, 20)
}

// R17.7
func TestUndoingTwiceUndoesTheUndo(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h := c.hosts[0]
	undo := c.restoreOn(t, h, "")
	undo.Undo = true
	refuses(t, undo, "no data from before a restore")
	c.put(t, h, 0, 10)
	folder := c.backUp(t, h)
	c.put(t, h, 10, 20)
	c.restores(t, h, c.restoreOn(t, h, folder), 10)
	c.restores(t, h, undo, 20)
	c.restores(t, h, undo, 10)

	archives := memberstart.Archives(h.data())
	if err := os.WriteFile(filepath.Join(archives[len(archives)-1].Member, "differs"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	refuses(t, undo, "differs from the data of a majority")

	c.store(t, h, "/kubernetes.io/secrets/a/b", "k8s:enc:aescbc:v1:3:sealed")
	// The administrator takes an hour to confirm. etcd must not wait for a host that is silent after that.
	h.learns(t, memberstart.Cluster{Endpoints: []string{h.url(clientPort)}, Former: []string{c.addHost(t).url(clientPort)}})
	config := c.restoreOn(t, h, folder)
	config.End = func() error { h.process.Kill(); c.startAgain(t, h); return nil }
	config.Confirm = func(context.Context) error {
		logs, _ := filepath.Glob(filepath.Join(h.data(), ".restore", "member", "wal", "*.wal"))
		return os.Chtimes(logs[0], time.Time{}, time.Now().Add(-time.Hour))
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	if err := restore.Run(ctx, config); err != nil {
		t.Fatal(err)
	}
	refuses(t, undo, "lacks encryption key aescbc:3")
}

// R17.2: otherwise the restored host would wait for the other one's later data.
func TestRevisionsRiseAboveThoseOfAHostFromBeforeAnEarlierRestore(t *testing.T) {
	t.Parallel()
	const served = 5_000_000_000
	c := startAsPods(t, 1)
	h, former := c.hosts[0], c.addHost(t)
	record := memberstart.Revision{ClusterID: 1, MaxRevision: served}
	if err := errors.Join(os.MkdirAll(former.data(), 0o700), files.WriteJSON(t.Context(), filepath.Join(former.data(), memberstart.RevisionFile), record)); err != nil {
		t.Fatal(err)
	}
	c.serveState(t, former)
	c.put(t, h, 0, 10)
	h.learns(t, memberstart.Cluster{Endpoints: []string{h.url(clientPort)}, Former: []string{former.url(clientPort)}})
	c.restores(t, h, c.restoreOn(t, h, c.backUp(t, h)), 10)
	if _, revision := c.countAt(t, h); revision <= served {
		t.Errorf("revision %d comes after %d", revision, served)
	}
}

// R17.1: OpenShift's procedure up to 4.17 moves the manifest away, so the host can report nothing.
func TestAHostWhoseEtcdPodWasTakenAwayNeedsNoFlag(t *testing.T) {
	c := startAsPods(t, 2)
	h, other := c.hosts[0], c.hosts[1]
	c.put(t, h, 0, 10)
	config := c.restoreOn(t, h, c.backUp(t, h))
	h.process.Kill()
	other.process.Kill()
	c.gates.close()
	var seconds atomic.Int64
	config.Now = func() time.Time { return time.Now().Add(time.Duration(seconds.Add(5)) * time.Second) }
	refuses(t, config, other.name+" does not answer")
	kubelet, err := net.Listen("tcp", netip.AddrPortFrom(other.address, 10250).String())
	if err != nil {
		t.Fatal(err)
	}
	defer kubelet.Close()
	c.restores(t, h, config, 10)
}

func TestARestoreWorksAfterTheDataDiskHasDied(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	config, started := c.restoreOn(t, h, c.backUp(t, h)), filepath.Join(h.folder, "started.json")
	h.process.Kill()
	err := errors.Join(os.RemoveAll(h.data()), os.WriteFile(started, fmt.Appendf(nil, `{"address":%q,"mount":true}`, h.address), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	config.Out = io.Discard
	if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), "delete started.json") {
		t.Fatalf("a restore without the disk returns %v", err)
	}
	if err := os.Remove(started); err != nil {
		t.Fatal(err)
	}
	c.startAgain(t, h)
	c.waits(t, h, "there is no data")
	c.restores(t, h, config, 10)
}
