//go:build integration

package etcd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

// startAsPods starts a cluster whose members are started as their pods do it, with the programs on each host that a restore takes.
func startAsPods(t *testing.T, voters int) *cluster {
	t.Helper()
	c := start(t, etcdclienttest.Options{Voters: voters})
	for _, h := range c.hosts {
		h.process.Kill()
	}
	for _, h := range c.hosts {
		c.startMember(t, h)
		bin := filepath.Join(h.folder, "bin")
		if err := os.Mkdir(bin, 0o700); err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{"etcd", "etcdutl"} {
			program, err := filepath.Abs(filepath.Join(filepath.Dir(etcdBinary), name))
			if err == nil {
				err = os.Symlink(program, filepath.Join(bin, name))
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, h := range c.hosts {
		c.serves(t, h)
	}
	return c
}

func (c *cluster) restoreOn(t *testing.T, h *host, folder string) restore.Config {
	t.Helper()
	return restore.Config{
		Backup: folder, Node: h.name, Endpoint: h.url(clientPort), DataDirectory: h.data(), HostFolder: h.folder, Now: time.Now, Out: t.Output(),
		TLS: etcdclient.TLSFiles{
			Certificate: filepath.Join(h.folder, "tls.crt"), Key: filepath.Join(h.folder, "tls.key"), Authorities: filepath.Join(h.folder, "ca-bundle.crt"),
		},
		// As the kubelet does it.
		End: func() error {
			h.process.Kill()
			c.startMember(t, h)
			return nil
		},
	}
}

// backUp makes a backup in a folder of its own.
func (c *cluster) backUp(t *testing.T, h *host) (folder string) {
	t.Helper()
	folder = t.TempDir()
	if output, err := run(t, c.backupOf(t, h, folder)); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	return folder
}

// countAt returns how many keys a host's member has, and at which revision.
func (c *cluster) countAt(t *testing.T, h *host) (count, revision int64) {
	t.Helper()
	c.eventually(t, "keys are counted", func(*etcdclient.Client) error {
		return c.at(t, h, func(conn *grpc.ClientConn) error {
			answer, err := pb.NewKVClient(conn).Range(t.Context(), &pb.RangeRequest{Key: []byte("key-"), RangeEnd: []byte("key."), CountOnly: true})
			count, revision = answer.GetCount(), answer.GetHeader().GetRevision()
			return err
		})
	})
	return count, revision
}

// watchFrom returns how a watch from a revision begins.
func (c *cluster) watchFrom(t *testing.T, h *host, revision int64) (answer *pb.WatchResponse) {
	t.Helper()
	err := c.at(t, h, func(conn *grpc.ClientConn) error {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		stream, err := pb.NewWatchClient(conn).Watch(ctx)
		if err != nil {
			return err
		}
		err = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("key-000001"), StartRevision: revision}}})
		for err == nil && (answer == nil || answer.Created && !answer.Canceled) {
			answer, err = stream.Recv()
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return answer
}

// T1, T3: twice, first the wrong backup.
func TestAClusterIsRestoredOnOneHostWhileTheOthersServe(t *testing.T) {
	c := startAsPods(t, 3)
	h, others := c.hosts[0], c.hosts[1:]
	c.put(t, h, 0, 10)
	wrong := c.backUp(t, others[0])
	c.put(t, h, 10, 100)
	right := c.backUp(t, h)
	c.put(t, h, 100, 150)
	_, highest := c.countAt(t, h)

	for round, test := range []struct {
		folder string
		want   int64
	}{{wrong, 10}, {right, 100}} {
		client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
		before, err := client.MemberList(t.Context(), c.Endpoints())
		client.Close()
		if err != nil {
			t.Fatal(err)
		}
		if err := restore.Run(t.Context(), c.restoreOn(t, h, test.folder)); err != nil {
			t.Fatal(err)
		}
		count, revision := c.countAt(t, h)
		if count != test.want || revision <= highest {
			t.Errorf("%d keys at revision %d, want %d, above revision %d", count, revision, test.want, highest)
		}
		if answer := c.watchFrom(t, h, highest); answer.CompactRevision <= highest {
			t.Errorf("a watch from before goes on: %v", answer)
		}
		highest = revision
		if kept, err := filepath.Glob(filepath.Join(h.data(), "before-restore-*", "member", "snap", "db")); err != nil || len(kept) != round+1 {
			t.Errorf("data from before are in %v, %v", kept, err)
		}

		// They were removed, or did not hear of it.
		for _, other := range others {
			if other.said("failed to find local ID") {
				t.Errorf("%s has panicked after its removal: %s", other.name, other.process.Tail())
			}
			other.process.Kill()
			c.startMember(t, other)
			c.waits(t, other, "has not added a member")
			c.add(t, other)
			c.serves(t, other)
		}
		c.change(t, func(client *etcdclient.Client, list etcdclient.MemberList, change etcdclient.Change) error {
			if list.ClusterID == before.ClusterID || len(list.Members) != 3 {
				t.Errorf("after %+v came %+v", before, list)
			}
			for _, m := range list.Members {
				if m.Learner {
					return errors.Join(client.Promote(t.Context(), change, m.ID), errors.New("look again"))
				}
			}
			return nil
		})
	}
}

// An API server that has compacted before reads this key without checking that it exists.
func TestARestoreLeavesTheKeyOfCompactionsInPlace(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	early := c.backUp(t, h)
	c.store(t, h, "compact_rev_key", "1")
	for folder, want := range map[string]string{early: "0", c.backUp(t, h): "1"} {
		c.restores(t, h, c.restoreOn(t, h, folder), 10)
		client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
		if got, err := client.ReadKey(t.Context(), h.url(clientPort), "compact_rev_key"); got != want {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
		client.Close()
	}
}

// Without quorum, whoever could bring it back has to be off.
func TestWithoutQuorumEachOtherHostMustBeOff(t *testing.T) {
	c := startAsPods(t, 3)
	h, off, runs := c.hosts[0], c.hosts[1], c.hosts[2]
	c.put(t, h, 0, 100)
	folder := c.backUp(t, h)
	off.process.Kill()
	h.process.Kill()

	config := c.restoreOn(t, h, folder)
	refused := func(want ...string) {
		t.Helper()
		err := restore.Run(t.Context(), config)
		for _, want := range append(want, "nothing was changed") {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want %q", err, want)
			}
		}
	}
	refused("etcd is running on "+runs.name, off.name+" does not answer")
	config.Lost = []string{off.name, runs.name}
	refused("etcd is running on " + runs.name)

	runs.process.Kill()
	if err := restore.Disable(t.Context(), runs.data(), runs.folder, func() error { return nil }, t.Output()); err != nil {
		t.Fatal(err)
	}
	c.startMember(t, runs)
	c.waits(t, runs, "etcd is disabled on this host")
	// So the host says on its own.
	config.Lost = []string{off.name}
	program, err := starter()
	if err != nil {
		t.Fatal(err)
	}
	health, err := process.Start("health", filepath.Join(runs.folder, "health.log"), program, "health", "--host-dir="+runs.folder,
		"--cert="+filepath.Join(runs.folder, "tls.crt"), "--key="+filepath.Join(runs.folder, "tls.key"), "--cacert="+filepath.Join(runs.folder, "ca-bundle.crt"))
	if err != nil {
		t.Fatal(err)
	}
	defer health.Kill()
	c.eventually(t, "the host answers", func(*etcdclient.Client) error {
		conn, err := net.Dial("tcp", net.JoinHostPort(runs.address.String(), "9980"))
		if err != nil {
			return err
		}
		return conn.Close()
	})
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if count, _ := c.countAt(t, h); count != 100 {
		t.Errorf("%d keys, want 100", count)
	}
	// One heard of nothing while it was off, the other one was disabled: both join by themselves.
	c.startMember(t, off)
	for _, other := range []*host{off, runs} {
		c.waits(t, other, "has not added a member")
		c.add(t, other)
		c.serves(t, other)
	}
}

// T2, and a disk without room.
func TestWhatCannotBeRestoredIsRefusedBeforeAnythingStops(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 1000)
	whole := c.backUp(t, h)
	spoil := func(change func([]byte) []byte) string {
		folder := t.TempDir()
		if err := os.CopyFS(folder, os.DirFS(whole)); err != nil {
			t.Fatal(err)
		}
		paths, err := filepath.Glob(filepath.Join(folder, "snapshot_*.db"))
		if err != nil || len(paths) != 1 {
			t.Fatalf("%v, %v", paths, err)
		}
		content, err := os.ReadFile(paths[0])
		if err == nil {
			err = os.WriteFile(paths[0], change(content), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
		return folder
	}
	for name, test := range map[string]struct{ folder, want string }{
		"a snapshot that was cut off": {spoil(func(b []byte) []byte { return b[:len(b)/2] }), "snapshot"},
		"one wrong byte": {spoil(func(b []byte) []byte {
			b[len(b)/2] ^= 1
			return b
		}), "hash is wrong"},
		"an empty folder": {t.TempDir(), "there is no backup"},
	} {
		config := c.restoreOn(t, h, test.folder)
		config.End = func() error { return errors.New("etcd was ended") }
		if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %q", name, err, test.want)
		}
	}
	// A limit for the size of a file is like a disk that is full.
	config := c.restoreOn(t, h, whole)
	config.End = func() error { return errors.New("etcd was ended") }
	program := filepath.Join(h.folder, "bin", "etcdutl")
	limited := fmt.Sprintf("#!/bin/bash\nulimit -f 100\nexec %q \"$@\"\n", program+".real")
	if err := errors.Join(os.Rename(program, program+".real"), os.WriteFile(program, []byte(limited), 0o700)); err != nil {
		t.Fatal(err)
	}
	if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), "nothing was changed") {
		t.Errorf("a full disk: %v", err)
	}
	if err := os.Rename(program+".real", program); err != nil {
		t.Fatal(err)
	}
	config.DryRun = true
	if err := restore.Run(t.Context(), config); err != nil {
		t.Error(err)
	}
	left, err := os.ReadDir(h.data())
	if err != nil || len(left) != 1 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}

// killer ends a restore when it has said a number of lines.
type killer struct {
	io.Writer
	lines int
	kill  func()
}

func (k *killer) Write(text []byte) (int, error) {
	if k.lines -= bytes.Count(text, []byte("\n")); k.lines <= 0 {
		k.kill()
	}
	return k.Writer.Write(text)
}

// T4
func TestARestoreThatWasInterruptedGoesOnWhenItIsCalledAgain(t *testing.T) {
	c := startAsPods(t, 3)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	folder := c.backUp(t, h)
	c.put(t, h, 100, 200)
	for line := 1; ; line++ {
		ctx, cancel := context.WithCancel(t.Context())
		config := c.restoreOn(t, h, folder)
		ended := false
		end := config.End
		config.End = func() error { ended = true; return end() }
		config.Out = &killer{Writer: t.Output(), lines: line, kill: cancel}
		err := restore.Run(ctx, config)
		cancel()
		if ended {
			// What was begun goes on.
			c.serves(t, h)
			if count, _ := c.countAt(t, h); count != 100 {
				t.Errorf("%d keys after line %d, want 100: %v", count, line, err)
			}
			break
		}
		if err == nil {
			t.Fatalf("not interrupted at line %d", line)
		}
		c.serves(t, h)
		if count, _ := c.countAt(t, h); count != 200 {
			t.Errorf("%d keys after line %d, want 200", count, line)
		}
	}
}

// R17.5
func TestTheDataOfTheLastHostAreRestoredWithoutABackup(t *testing.T) {
	c := startAsPods(t, 3)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	config := c.restoreOn(t, h, "")
	if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), "the cluster has quorum") {
		t.Errorf("with quorum: %v", err)
	}
	for _, other := range c.hosts[1:] {
		other.process.Kill()
		// The running etcd knows the names.
		config.Lost = append(config.Lost, other.name)
	}
	// Everybody can enter the data directory, which the kubelet makes.
	private := false
	config.Out = &killer{Writer: t.Output(), kill: func() {
		if info, err := os.Stat(filepath.Join(h.data(), ".restore-own")); err == nil {
			if private = info.Mode().Perm() == 0o700; !private {
				t.Errorf("the copy of the database is in a directory with mode %s", info.Mode())
			}
		}
	}}
	if err := restore.Run(t.Context(), config); err != nil || !private {
		t.Fatal(err, private)
	}
	if count, _ := c.countAt(t, h); count != 100 {
		t.Errorf("%d keys, want 100", count)
	}
	if list, err := os.ReadDir(h.data()); err != nil || len(list) != 3 {
		t.Errorf("left behind: %v, %v", list, err)
	}

	// T8: another host joins, and later the first one starts again.
	other := c.hosts[1]
	c.startMember(t, other)
	c.waits(t, other, "has not added a member")
	c.add(t, other)
	c.serves(t, other)
	c.change(t, func(client *etcdclient.Client, list etcdclient.MemberList, change etcdclient.Change) error {
		return client.Promote(t.Context(), change, idOf(list, other))
	})
	h.process.Kill()
	c.startAgain(t, h)
	c.serves(t, h)
	c.serves(t, other)
}

// R17.5
func TestARestoreWithoutABackupKeepsTheLastWriteBeforeACrash(t *testing.T) {
	c := startAsPods(t, 3)
	h := c.hosts[0]
	// The database lags behind the log, as it does for a tenth of a second after each write.
	h.more = []string{"--backend-batch-interval=1h"}
	h.process.Kill()
	c.startAgain(t, h)
	c.serves(t, h)
	c.put(t, h, 0, 10)
	config := c.restoreOn(t, h, "")
	for _, host := range c.hosts {
		host.process.Kill()
	}
	for _, other := range c.hosts[1:] {
		config.Lost = append(config.Lost, other.address.String())
	}
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if count, _ := c.countAt(t, h); count != 10 {
		t.Errorf("%d keys, want 10", count)
	}
}

// R17.5
func TestLearnersDoNotPreventARestoreWithoutABackup(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	var lost []string
	for range 2 {
		learner := c.addHost(t)
		c.add(t, learner)
		lost = append(lost, learner.address.String())
	}
	c.put(t, h, 0, 10)
	// etcd counts the learners in its database, and a backup makes it write them there.
	c.backUp(t, h)
	id := c.id(t)
	c.disable(t, h, id)
	config := c.restoreOn(t, h, "")
	config.Lost = lost
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if count, _ := c.countAt(t, h); count != 10 {
		t.Errorf("%d keys, want 10", count)
	}
}

// R17.5. The command names the host with the latest data, and that may be a learner's.
func TestTheDataOfALearnerAreRestoredWithoutABackup(t *testing.T) {
	c := startAsPods(t, 2)
	voter, learner := c.hosts[0], c.hosts[1]
	c.put(t, voter, 0, 10)
	c.remove(t, learner)
	learner.process.Kill()
	c.add(t, learner)
	c.startMember(t, learner, c.id(t))
	c.serves(t, learner)
	config := c.restoreOn(t, learner, "")
	config.Lost = []string{voter.address.String()}
	voter.process.Kill()
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if count, _ := c.countAt(t, learner); count != 10 {
		t.Errorf("%d keys, want 10", count)
	}
}

// T9
func TestTwoOfFiveVotersGoOnAloneOnlyOnceTheOthersAreNamedAsLost(t *testing.T) {
	c := startAsPods(t, 5)
	h, beside, others := c.hosts[0], c.hosts[1], c.hosts[2:]
	c.put(t, h, 0, 100)
	id := c.id(t)
	// To the two, those from whom they are cut off are as silent as if they did not run.
	for _, other := range others {
		other.process.Kill()
	}
	c.serveState(t, beside)
	c.disable(t, beside, id)
	h.process.Kill()
	config := c.restoreOn(t, h, "")
	for _, other := range others {
		err := restore.Run(t.Context(), config)
		if err == nil || !strings.Contains(err.Error(), "nothing was changed") || !strings.Contains(err.Error(), other.address.String()+" does not answer") {
			t.Errorf("with %v named as lost: %v", config.Lost, err)
		}
		config.Lost = append(config.Lost, other.address.String())
	}
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if count, _ := c.countAt(t, h); count != 100 {
		t.Errorf("%d keys, want 100", count)
	}
}

func TestABackupOfAClusterWithoutSpaceCanBeRestored(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
	defer client.Close()
	list, err := client.MemberList(t.Context(), c.Endpoints())
	if err != nil {
		t.Fatal(err)
	}
	c.learnIDs(list)
	c.Exhaust(t, list.Members[0].ID)
	folder := c.backUp(t, h)
	h.smallQuota = false
	if err := restore.Run(t.Context(), c.restoreOn(t, h, folder)); err != nil {
		t.Fatal(err)
	}
	c.put(t, h, 10, 20)
}

// The clock went back by a day between two backups.
func TestADryRunTakesTheLatestDataAndSaysWhatIsLostAndHowLongItTakes(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	config, now := c.restoreOn(t, h, t.TempDir()), time.Now().Truncate(time.Second)
	for i, at := range []time.Time{now.Add(23 * time.Hour), now.Add(-time.Hour)} {
		c.put(t, h, 10*i, 10*i+10)
		_, err := backup.Take(t.Context(), backup.Config{
			Endpoint: config.Endpoint, TLS: config.TLS, Kubernetes: t.TempDir(), Log: io.Discard, Now: func() time.Time { return at },
		}, config.Backup)
		if err != nil {
			t.Fatal(err)
		}
	}
	c.put(t, h, 20, 27)
	var said strings.Builder
	config.DryRun, config.Out = true, &said
	// Each step takes a minute.
	config.Now = func() time.Time { return now.Add(time.Duration(strings.Count(said.String(), "...\n")) * time.Minute) }
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"has 20 keys", "At most 7 changes are lost", "made 1h1m0s ago", "again, in about 3m1s", "at revision 1000000028"} {
		if !strings.Contains(said.String(), want) {
			t.Errorf("%q is missing in:\n%s", want, &said)
		}
	}
}
