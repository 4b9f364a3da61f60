//go:build integration

package etcd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

// backupOf is the command line for a backup of a host's member.
func (c *cluster) backupOf(t testing.TB, h *host, more ...string) []string {
	t.Helper()
	program, err := starter()
	if err != nil {
		t.Fatal(err)
	}
	kubernetes := filepath.Join(h.folder, "kubernetes")
	for _, pod := range []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"} {
		manifest, folder := filepath.Join(kubernetes, "manifests"), filepath.Join(kubernetes, "static-pod-resources", pod+"-pod-5")
		err := errors.Join(os.MkdirAll(manifest, 0o700), os.MkdirAll(folder, 0o700))
		for path, content := range map[string]string{
			filepath.Join(manifest, pod+"-pod.yaml"): "path: /etc/kubernetes/static-pod-resources/" + pod + "-pod-5",
			filepath.Join(folder, "pod.yaml"):        "the pod",
		} {
			err = errors.Join(err, os.WriteFile(path, []byte(content), 0o600))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return append([]string{
		program, "backup", "--endpoint=" + h.url(clientPort), "--data-dir=" + h.data(), "--kubernetes-dir=" + kubernetes,
		"--cert=" + c.files.Certificate, "--key=" + c.files.Key, "--cacert=" + c.files.Authorities,
	}, more...)
}

func run(t testing.TB, command []string) (string, error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	output, err := exec.CommandContext(ctx, command[0], command[1:]...).CombinedOutput()
	return string(output), err
}

// newest returns the newest backup in a folder, which must be whole.
func newest(t *testing.T, folder string) (backup.Backup, backup.Contents) {
	t.Helper()
	found, err := backup.Find(folder)
	if err != nil || len(found) == 0 {
		t.Fatalf("found %d backups, %v", len(found), err)
	}
	last := found[len(found)-1]
	contents, err := checkBackup(t.Context(), last)
	if err != nil {
		t.Fatal(err)
	}
	return last, contents
}

// put writes keys with these numbers.
func (c *cluster) put(t *testing.T, h *host, from, to int) {
	t.Helper()
	// The leader may have been killed a moment ago.
	c.eventually(t, "keys are written", func(*etcdclient.Client) error {
		return c.at(t, h, func(conn *grpc.ClientConn) error {
			kv := pb.NewKVClient(conn)
			for ; from < to; from++ {
				if _, err := kv.Put(t.Context(), &pb.PutRequest{Key: fmt.Appendf(nil, "key-%06d", from), Value: bytes.Repeat([]byte{byte(from)}, 2000)}); err != nil {
					return err
				}
			}
			return nil
		})
	})
}

// restoreAlone starts a new cluster of one member with the data of a snapshot.
func (c *cluster) restoreAlone(t testing.TB, snapshot string) *cluster {
	t.Helper()
	alone := &cluster{folder: t.TempDir(), gates: c.gates, network: freeNetwork(t), authority: c.authority, files: c.files, ids: c.ids}
	t.Cleanup(func() { alone.stop(t) })
	h := alone.addHost(t)
	output, err := run(t, []string{
		filepath.Join(filepath.Dir(etcdBinary), "etcdutl"), "snapshot", "restore", snapshot, "--data-dir=" + h.data(),
		"--name=" + h.name, "--initial-advertise-peer-urls=" + h.url(peerPort), "--initial-cluster=" + h.name + "=" + h.url(peerPort),
	})
	if err != nil {
		t.Fatalf("restore: %v: %s", err, output)
	}
	alone.run(t, h)
	alone.eventually(t, "the restored member serves", func(client *etcdclient.Client) error {
		_, err := client.MemberList(t.Context(), []string{h.url(clientPort)})
		return err
	})
	return alone
}

// restore returns how many keys of a backup begin with "key-".
func (c *cluster) restore(t *testing.T, b backup.Backup) int64 {
	t.Helper()
	alone := c.restoreAlone(t, filepath.Join(b.Folder, b.Snapshot))
	h := alone.hosts[0]
	var count int64
	alone.eventually(t, "the restored member serves", func(*etcdclient.Client) error {
		return alone.at(t, h, func(conn *grpc.ClientConn) error {
			answer, err := pb.NewKVClient(conn).Range(t.Context(), &pb.RangeRequest{Key: []byte("key-"), RangeEnd: []byte("key."), CountOnly: true})
			count = answer.GetCount()
			return err
		})
	})
	return count
}

func TestABackupUnderWriteLoadCanBeRestored(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 3})
	h := c.hosts[1]
	c.put(t, c.hosts[0], 0, 1000)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() {
		ended <- c.at(t, c.hosts[0], func(conn *grpc.ClientConn) error {
			kv := pb.NewKVClient(conn)
			for i := 1000; ctx.Err() == nil; i++ {
				if _, err := kv.Put(t.Context(), &pb.PutRequest{Key: fmt.Appendf(nil, "key-%06d", i), Value: make([]byte, 500)}); err != nil {
					return err
				}
			}
			return nil
		})
	}()
	folder := t.TempDir()
	output, err := run(t, c.backupOf(t, h, folder))
	stop()
	if err := errors.Join(err, <-ended); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	for _, sentence := range []string{"Snapshot saved at " + folder, "successfully saved to " + folder} {
		if !strings.Contains(output, sentence) {
			t.Errorf("said %q, want %q", output, sentence)
		}
	}
	made, contents := newest(t, folder)
	if made.Manifest.Doubt != "" || len(contents.Members) != 3 || contents.Etcd == "" {
		t.Errorf("unexpected manifest: %+v", made.Manifest)
	}

	// etcd's own program reads the same in it.
	output, err = run(t, []string{filepath.Join(filepath.Dir(etcdBinary), "etcdutl"), "snapshot", "status", filepath.Join(folder, made.Snapshot), "-w", "json"})
	var status struct {
		Revision int64
		TotalKey int
	}
	if err := errors.Join(err, json.Unmarshal([]byte(output[strings.Index(output, "{"):]), &status)); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	if status.Revision != contents.Revision || status.TotalKey != contents.Keys {
		t.Errorf("revision %d with %d keys, and etcdutl finds %+v", contents.Revision, contents.Keys, status)
	}
	if count := c.restore(t, made); count < 1000 || count != int64(contents.Keys) {
		t.Errorf("%d keys were restored, 1000 were written before, and the manifest says %d", count, contents.Keys)
	}
}

// K6, R16.3: what a person asks for is always made, and marked.
func TestAMemberWithoutQuorumOrWithoutEtcdIsBackedUpAndMarked(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 3})
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	c.hosts[1].process.Kill()
	c.hosts[2].process.Kill()
	for _, doubt := range []string{"BackupOfLateMember", "BackupOfStoppedMember"} {
		folder := t.TempDir()
		output, err := run(t, c.backupOf(t, h, folder))
		if err != nil {
			t.Fatalf("%v: %s", err, output)
		}
		made, _ := newest(t, folder)
		if string(made.Manifest.Doubt) != doubt || !strings.Contains(made.Snapshot, "POSSIBLY_DIRTY") || made.Manifest.Cluster == "0" {
			t.Errorf("got %+v, want %s", made.Manifest, doubt)
		}
		if count := c.restore(t, made); count != 100 {
			t.Errorf("%s: %d keys were restored, want 100", doubt, count)
		}
		h.process.Kill()
	}
}

// K5: an etcd that ends has closed its port, and still holds its database.
func TestABackupWaitsForAnEtcdThatIsEnding(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	// That brings the keys into the database.
	c.backUp(t, h)
	h.process.Kill()
	held, err := files.Lock(h.database())
	must(t, err)
	defer held.Close()
	made, err := backup.Take(t.Context(), backup.Config{
		Endpoint: h.url(clientPort), TLS: c.TLS(), DataDirectory: h.data(), Kubernetes: t.TempDir(), Now: time.Now,
		Log: &killer{Writer: t.Output(), lines: 1, kill: func() { _ = held.Close() }},
	}, t.TempDir())
	if err != nil || made.Manifest.Keys != 10 {
		t.Errorf("got %+v, %v", made.Manifest, err)
	}
}

// D2: an open copy makes the defragmentation last.
func TestBackupsWaitForADefragmentation(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 3})
	c.Delete(t, 8<<20)
	var followers []facts.MemberID
	for _, h := range c.hosts {
		c.eventually(t, "it knows who leads", func(client *etcdclient.Client) error {
			header, status, err := client.Status(t.Context(), h.url(clientPort))
			if err != nil || status.Leader == 0 {
				return errors.Join(errors.New("no leader"), err)
			}
			if status.Leader != header.Member {
				followers = append(followers, header.Member)
			}
			return nil
		})
	}
	h, other := c.host(t, followers[0]), c.host(t, followers[1])
	end := sync.OnceFunc(c.Copy(t, followers[0]))
	defer end()
	c.eventually(t, "it defragments", func(client *etcdclient.Client) error {
		err := c.at(t, h, func(conn *grpc.ClientConn) error {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
			defer cancel()
			_, err := pb.NewMaintenanceClient(conn).Defragment(ctx, &pb.DefragmentRequest{})
			return err
		})
		if client.Activity(t.Context(), h.url(clientPort)).Defragmenting {
			return nil
		}
		return errors.Join(errors.New("not yet"), err)
	})
	config := func(h *host, log io.Writer, afterALine func()) backup.Config {
		return backup.Config{
			Endpoint: h.url(clientPort), TLS: c.TLS(), DataDirectory: h.data(), Kubernetes: t.TempDir(),
			DiskBytes: sharedDisk, Now: time.Now, Log: &killer{Writer: log, lines: 1, kill: afterALine},
		}
	}
	// One of these times is in the half hour after the host's turn.
	var said strings.Builder
	for _, minute := range []int{5, 35} {
		ctx, stop := context.WithTimeout(t.Context(), time.Minute)
		hourly := config(other, &said, stop)
		hourly.Now = func() time.Time { return time.Date(2026, 1, 1, 0, minute, 0, 0, time.UTC) }
		backup.Keep(ctx, hourly, t.TempDir())
	}
	if strings.Count(said.String(), "the backup is waiting for") != 1 {
		t.Errorf("the hourly job of another host says:\n%s", &said)
	}
	if _, err := backup.Take(t.Context(), config(h, t.Output(), end), t.TempDir()); err != nil {
		t.Errorf("a requested backup of that member: %v", err)
	}
}

// K1: the cause in one line, nothing left behind, the last good backup still there.
func TestABackupThatFailsNamesTheCause(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	c.put(t, h, 0, 1000)
	folder := t.TempDir()
	if output, err := run(t, c.backupOf(t, h, folder)); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	stranger := t.TempDir()
	other := etcdclienttest.NewAuthority(t)
	etcdclienttest.WriteFiles(t, stranger, other.Issue(t, "stranger"), c.authority)
	command := c.backupOf(t, h, folder)
	for name, test := range map[string]struct {
		command []string
		paused  bool
		want    string
	}{
		// A limit for the size of a file is like a disk that is full.
		"there is no room":         {append([]string{"bash", "-c", `ulimit -f 100; exec "$@"`, "bash"}, command...), false, "file too large"},
		"the certificate is wrong": {append(command, "--cert="+filepath.Join(stranger, "tls.crt"), "--key="+filepath.Join(stranger, "tls.key")), false, "certificate signed by unknown authority"},
		"the member hangs":         {command, true, "etcd runs, but does not answer"},
	} {
		if test.paused {
			h.process.pause(t)
		}
		output, err := run(t, test.command)
		if test.paused {
			h.process.resume(t)
		}
		if err == nil || !strings.Contains(output, test.want) || strings.Count(strings.TrimSpace(output), "\n") > 0 {
			t.Errorf("%s: %v, %q", name, err, output)
		}
		if entries, err := os.ReadDir(folder); err != nil || len(entries) != 3 {
			t.Errorf("%s: %v, %v", name, entries, err)
		}
	}
	newest(t, folder)
}

func TestTheHourlyJobMakesABackupAtOnce(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	c.put(t, h, 0, 1000)
	folder := t.TempDir()
	command := c.backupOf(t, h, "--hourly", folder)
	job, err := process.Start("backup", filepath.Join(h.folder, "backup.log"), command[0], command[1:]...)
	if err != nil {
		t.Fatal(err)
	}
	defer job.Kill()
	c.eventually(t, "there is a backup", func(*etcdclient.Client) error {
		var status backup.Status
		content, err := os.ReadFile(filepath.Join(folder, backup.StatusFile))
		if err == nil {
			err = json.Unmarshal(content, &status)
		}
		if err != nil || status.Newest == nil {
			return fmt.Errorf("%s: %w; it said %s", content, err, job.Tail())
		}
		newest(t, filepath.Join(folder, status.Newest.Name))
		return nil
	})
}

// R16.6.
func TestATrialRestoreDistinguishesAGoodBackupFromOneThatLacksKeys(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 1000)
	config := c.restoreOn(t, h, "")
	try := func(b backup.Backup) error {
		return restore.Try(t.Context(), config, b, filepath.Join(t.TempDir(), "trial"))
	}
	good, _ := newest(t, c.backUp(t, h))
	if err := try(good); err != nil {
		t.Error(err)
	}
	for want, change := range map[string]func(*backup.Manifest){
		"etcd serves 1000 keys": func(m *backup.Manifest) { m.Keys++ },
		"future revision":       func(m *backup.Manifest) { m.Revision++ },
	} {
		other := good
		manifest := *good.Manifest
		change(&manifest)
		other.Manifest = &manifest
		if err := try(other); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}

	// A restore raises revisions, and compacts all before.
	config.Backup = good.Folder
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	again, _ := newest(t, c.backUp(t, h))
	if err := try(again); err != nil {
		t.Errorf("a backup of a restored cluster: %v", err)
	}
}

func TestASnapshotOfAMemberThatIsDownFailsWithoutADeadline(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	config := c.restoreOn(t, c.hosts[0], "")
	client := etcdclient.New(etcdclient.Config{TLS: config.TLS})
	defer client.Close()
	if err := client.Snapshot(t.Context(), config.Endpoint, io.Discard); err != nil {
		t.Fatal(err)
	}
	c.hosts[0].process.Kill()
	for range 2 {
		if err := client.Snapshot(t.Context(), config.Endpoint, io.Discard); err == nil {
			t.Error("a member that is down sent a snapshot")
		}
	}
}

// checkBackup reads a backup as a restore does.
func checkBackup(ctx context.Context, b backup.Backup) (backup.Contents, error) {
	opened, err := backupfile.Open(ctx, filepath.Join(b.Folder, b.Snapshot), backupfile.Options{})
	if err != nil {
		return backup.Contents{}, err
	}
	defer opened.Close()
	return opened.Check(ctx, nil)
}
