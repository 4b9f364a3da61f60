//go:build integration

package etcd

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// serveState lets a host report whether it is disabled, and how far its data are, as its pod does.
func (c *cluster) serveState(t *testing.T, h *host) {
	t.Helper()
	address := netip.AddrPortFrom(h.address, 9980).String()
	files := etcdclient.TLSFiles{Certificate: filepath.Join(h.folder, "tls.crt"), Key: filepath.Join(h.folder, "tls.key"), Authorities: filepath.Join(h.folder, "ca-bundle.crt")}
	go func() {
		_ = serve.Run(t.Context(), serve.Config{Address: address, TLS: files, Patience: time.Second, Files: map[string]string{
			"/disabled": filepath.Join(h.folder, memberstart.DisabledFile), "/revision": filepath.Join(h.data(), memberstart.RevisionFile),
		}})
	}()
	c.eventually(t, "the host answers", func(*etcdclient.Client) error {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})
}

func (c *cluster) id(t *testing.T) (id uint64) {
	t.Helper()
	c.eventually(t, "the cluster reports its id", func(client *etcdclient.Client) error {
		list, err := client.MemberList(t.Context(), c.Endpoints())
		id = list.ClusterID
		return err
	})
	return id
}

// disable does what disable-etcd.sh does.
func (c *cluster) disable(t *testing.T, h *host, id uint64) {
	t.Helper()
	err := restore.Disable(t.Context(), h.data(), h.folder, func() error {
		h.process.Kill()
		c.startMember(t, h, id)
		return nil
	}, t.Output())
	if err != nil {
		t.Fatal(err)
	}
}

// A person has disabled the other host, as the documents say, and has not to call it lost.
func TestHostsWithoutDataCanBeDisabledAndRestored(t *testing.T) {
	for name, wiped := range map[string]int{"the one with the backup": 0, "the other one": 1} {
		t.Run(name, func(t *testing.T) {
			c := startAsPods(t, 2)
			h, other := c.hosts[0], c.hosts[1]
			c.put(t, h, 0, 100)
			folder, id := c.backUp(t, h), c.id(t)
			h.process.Kill()
			other.process.Kill()
			if err := os.RemoveAll(filepath.Join(c.hosts[wiped].data(), "member")); err != nil {
				t.Fatal(err)
			}
			c.startMember(t, h, id)
			c.startMember(t, other, id)
			c.serveState(t, other)
			c.disable(t, other, id)
			if err := restore.Run(t.Context(), c.restoreOn(t, h, folder)); err != nil {
				t.Fatal(err)
			}
			c.waits(t, other, "has not added a member")
		})
	}
}

// The second restore needs no more room than the first question said.
func TestARestoreThatHasRoomInADryRunHasItInEarnest(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	folder := c.backUp(t, h)
	h.process.Kill()
	kept := t.TempDir()
	if err := os.CopyFS(kept, os.DirFS(h.data())); err != nil {
		t.Fatal(err)
	}
	if err := unix.Mount("none", h.data(), "tmpfs", 0, "size=450m"); err != nil {
		t.Skipf("no right to mount a small disk: %v", err)
	}
	t.Cleanup(func() { _ = unix.Unmount(h.data(), unix.MNT_DETACH) })
	if err := os.CopyFS(h.data(), os.DirFS(kept)); err != nil {
		t.Fatal(err)
	}
	c.startMember(t, h)
	c.serves(t, h)
	config := c.restoreOn(t, h, folder)
	// A restore that was killed has left this, and it takes the room.
	rest := filepath.Join(h.data(), ".restore")
	if err := os.Mkdir(rest, 0o700); err != nil {
		t.Fatal(err)
	}
	fillDisk(t, rest)
	config.DryRun = true
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	config.DryRun = false
	if err := restore.Run(t.Context(), config); err != nil {
		t.Error(err)
	}
}

// Each is off for the other one, since both are disabled.
func TestOfTwoHostsThatAreToldToRestoreAtOnceOneDoes(t *testing.T) {
	c := startAsPods(t, 2)
	c.put(t, c.hosts[0], 0, 100)
	folder, id := c.backUp(t, c.hosts[0]), c.id(t)
	for _, h := range c.hosts {
		c.serveState(t, h)
		c.disable(t, h, id)
	}
	for _, h := range c.hosts {
		c.waits(t, h, "etcd is disabled on this host")
	}
	var both sync.WaitGroup
	restored := make([]error, 2)
	for i, h := range c.hosts {
		config := c.restoreOn(t, h, folder)
		// etcd does not run, and its start takes the data by itself.
		config.End = func() error { return nil }
		both.Go(func() {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			restored[i] = restore.Run(ctx, config)
		})
	}
	both.Wait()
	t.Logf("%v", restored)
	if restored[0] == nil && restored[1] == nil {
		t.Error("two clusters live")
	}
}

// R17.1: the old cluster would grow back, and some later restart of this etcd would begin a second one.
func TestNoRestoredDataWaitBesideAnEtcdThatWasNotEnded(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	config := c.restoreOn(t, h, c.backUp(t, h))
	c.put(t, h, 100, 200)
	config.End = func() error { return errors.New("the command got no further") }
	if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), "nothing was restored") {
		t.Errorf("got %v", err)
	}
	h.process.Kill()
	c.startAgain(t, h)
	c.serves(t, h)
	if count, _ := c.countAt(t, h); count != 200 {
		t.Errorf("%d keys after a later restart, want 200", count)
	}
}

// isReady reports whether restored data wait for the next start of etcd.
func isReady(config restore.Config) bool {
	_, err := os.Stat(filepath.Join(config.DataDirectory, memberstart.RestoredFolder))
	return err == nil
}

// etcd was about to start, and is not there yet when the restore wants to end it.
func TestAStartOfEtcdThatMeetsARestoreTakesItsData(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	folder := c.backUp(t, h)
	c.put(t, h, 100, 200)
	h.process.Kill()
	// The pod from before takes its time.
	former, err := net.Listen("tcp", netip.AddrPortFrom(h.address, behindPort).String())
	if err != nil {
		t.Fatal(err)
	}
	c.startMember(t, h)
	c.waits(t, h, "etcd starts on its data")

	config := c.restoreOn(t, h, folder)
	config.End = func() error {
		line, err := os.ReadFile(filepath.Join("/proc", strconv.Itoa(h.process.PID()), "cmdline"))
		if program, _, _ := bytes.Cut(line, []byte{0}); err != nil || filepath.Base(string(program)) == "etcd" {
			t.Errorf("etcd runs already: %q, %v", line, err)
		}
		if !isReady(config) {
			return nil
		}
		return former.Close()
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := restore.Run(ctx, config); err != nil {
		t.Error(err)
	}
	if count, _ := c.countAt(t, h); count != 100 {
		t.Errorf("%d keys, want 100", count)
	}
}

// An alarm is part of the data, and etcd refuses writes because of it.
func TestABackupThatWasMadeDuringAnAlarmIsRestored(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	for _, alarm := range []pb.AlarmType{pb.AlarmType_NOSPACE, pb.AlarmType_CORRUPT} {
		err := c.at(t, h, func(conn *grpc.ClientConn) error {
			_, err := pb.NewMaintenanceClient(conn).Alarm(t.Context(), &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: 1, Alarm: alarm})
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := restore.Run(t.Context(), c.restoreOn(t, h, c.backUp(t, h))); err != nil {
			t.Fatalf("%s: %v", alarm, err)
		}
		if count, _ := c.countAt(t, h); count != 100 {
			t.Errorf("%s: %d keys, want 100", alarm, count)
		}
	}
}

// R17.2
func TestRevisionsRiseAlthoughTheRecordOfTheHighestIsLost(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	folder := c.backUp(t, h)
	for _, spoil := range []func(string) error{os.Remove, func(path string) error { return os.WriteFile(path, make([]byte, 100), 0o600) }} {
		if err := restore.Run(t.Context(), c.restoreOn(t, h, folder)); err != nil {
			t.Fatal(err)
		}
		c.put(t, h, 100, 200)
		_, highest := c.countAt(t, h)
		h.process.Kill()
		if err := spoil(filepath.Join(h.data(), memberstart.RevisionFile)); err != nil {
			t.Fatal(err)
		}
		if err := restore.Run(t.Context(), c.restoreOn(t, h, folder)); err != nil {
			t.Fatal(err)
		}
		if _, revision := c.countAt(t, h); revision <= highest {
			t.Errorf("revision %d comes after %d", revision, highest)
		}
	}
}

// `ssh HOST sudo cluster-restore.sh` has a pipe for its output, and nobody reads it when the connection is lost.
func TestARestoreGoesOnWhenNobodyReadsWhatItSays(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	program, err := starter()
	if err != nil {
		t.Fatal(err)
	}
	command := exec.Command(program, "restore", "--dry-run", "--name="+h.name, "--endpoint="+h.url(clientPort), "--data-dir="+h.data(), "--host-dir="+h.folder,
		"--cert="+filepath.Join(h.folder, "tls.crt"), "--key="+filepath.Join(h.folder, "tls.key"), "--cacert="+filepath.Join(h.folder, "ca-bundle.crt"), c.backUp(t, h))
	output, err := command.StdoutPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	_, err = bufio.NewReader(output).ReadString('\n')
	if err == nil {
		err = output.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := command.Wait(); err != nil {
		t.Error(err)
	}
}

// A clock that stands still, or jumps back.
func TestTwoRestoresAtTheSameTimeOfTheClockKeepTheDataOfBoth(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	folder, now := c.backUp(t, h), time.Now()
	for range 2 {
		config := c.restoreOn(t, h, folder)
		config.Now = func() time.Time { return now }
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := restore.Run(ctx, config); err != nil {
			t.Fatalf("%v; etcd says: %s", err, h.process.Tail())
		}
	}
	if kept, err := filepath.Glob(filepath.Join(h.data(), "before-restore-*", "member", "snap", "db")); err != nil || len(kept) != 2 {
		t.Errorf("data from before are in %v, %v", kept, err)
	}
}

// writesSoon lets a host's member take a write, as API servers do all the time, if that works before another leader can be elected.
// etcd brings to the disk that a member was removed with the next entry of its log.
func (c *cluster) writesSoon(t *testing.T, h *host) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 900*time.Millisecond)
	defer cancel()
	err := c.at(t, h, func(conn *grpc.ClientConn) error {
		_, err := pb.NewKVClient(conn).Put(ctx, &pb.PutRequest{Key: []byte("load")})
		return err
	})
	t.Logf("a write ended with %v", err)
}

// restoreVariable has the Config of a restore that the program of these tests makes in place of them.
const restoreVariable = "RESTORE_IN_THIS_PROCESS"

// restoreProcess is a restore that ends when the restored data are ready. etcd-member would go on to end every etcd of a pod on this machine.
func restoreProcess(t *testing.T, config restore.Config) *exec.Cmd {
	t.Helper()
	text, err := json.Marshal(map[string]any{
		"Backup": config.Backup, "Node": config.Node, "Endpoint": config.Endpoint, "TLS": config.TLS, "DataDirectory": config.DataDirectory, "HostFolder": config.HostFolder,
	})
	if err != nil {
		t.Fatal(err)
	}
	command := exec.Command(os.Args[0])
	command.Env = append(os.Environ(), restoreVariable+"="+string(text))
	return command
}

// restoreInThisProcess returns only if the restore fails.
func restoreInThisProcess(text string) error {
	config := restore.Config{Now: time.Now, Out: os.Stdout}
	config.End = func() error {
		if isReady(config) {
			os.Exit(0)
		}
		return nil
	}
	if err := json.Unmarshal([]byte(text), &config); err != nil {
		return err
	}
	return restore.Run(context.Background(), config)
}

// Killed at any moment, and then the host loses power.
func TestARestoreThatIsKilledLeavesTheOldDataOrTheRestoredOnes(t *testing.T) {
	c := startAsPods(t, 3)
	h := c.hosts[0]
	c.put(t, h, 0, 100)
	folder := c.backUp(t, h)
	c.put(t, h, 100, 200)
	_, highest := c.countAt(t, h)
	outcomes := map[int64]int{}
	for round := range 5 {
		command := restoreProcess(t, c.restoreOn(t, h, folder))
		output, err := os.Create(filepath.Join(t.TempDir(), "output"))
		if err != nil {
			t.Fatal(err)
		}
		defer output.Close()
		command.Stdout = output
		said := func() string {
			text, err := os.ReadFile(output.Name())
			if err != nil {
				t.Error(err)
			}
			return string(text)
		}
		if err := command.Start(); err != nil {
			t.Fatal(err)
		}
		if round > 0 {
			time.Sleep(time.Duration(rand.IntN(6000)) * time.Millisecond)
		} else {
			// The worst moment is when the old cluster has just lost its last other member.
			for latest := time.Now().Add(patience); strings.Count(said(), "was removed from the old cluster") < 2 && time.Now().Before(latest); {
				time.Sleep(time.Millisecond)
			}
			c.writesSoon(t, h)
		}
		_ = command.Process.Kill()
		_ = command.Wait()
		h.process.Kill()
		c.startMember(t, h)
		c.serves(t, h)
		count, revision := c.countAt(t, h)
		outcomes[count]++
		lines := strings.Split(strings.TrimSpace(said()), "\n")
		t.Logf("round %d: %d keys at %d; it said last: %s", round, count, revision, lines[len(lines)-1])
		if count != 100 && count != 200 || count == 100 && revision <= highest || revision < highest {
			t.Errorf("%d keys at revision %d, after %d", count, revision, highest)
		}
		if count == 100 {
			c.put(t, h, 100, 200)
		}
		_, highest = c.countAt(t, h)
	}
	t.Log(outcomes)
}

// R17.5
func TestTheLastDataAreNotGivenUpForOlderOnesSinceTheirHostIsDisabled(t *testing.T) {
	c := startAsPods(t, 3)
	h, later, lost := c.hosts[0], c.hosts[1], c.hosts[2]
	c.put(t, later, 0, 100)
	id := c.id(t)
	h.process.Kill()
	c.put(t, later, 100, 200)
	lost.process.Kill()
	c.serveState(t, later)
	c.disable(t, later, id)
	c.startMember(t, h, id)
	c.waits(t, h, "")

	config := c.restoreOn(t, h, "")
	config.Lost = []string{lost.name, lost.address.String()}
	if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), later.address.String()+" has data up to revision") {
		t.Errorf("got %v, want a word about later data", err)
	}
	config = c.restoreOn(t, later, "")
	c.serveState(t, h)
	c.disable(t, h, id)
	// The database of the stopped etcd has the name.
	config.Lost = []string{lost.name}
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if count, _ := c.countAt(t, later); count != 200 {
		t.Errorf("%d keys, want 200", count)
	}
}

// comesBack lets a host of a cluster report how far its data are, and makes it look as if it was switched off for some time.
func (c *cluster) comesBack(t *testing.T, h *host, id uint64) {
	t.Helper()
	if err := files.WriteJSON(t.Context(), filepath.Join(h.data(), memberstart.RevisionFile), memberstart.Revision{ClusterID: id, MaxRevision: 1}); err != nil {
		t.Fatal(err)
	}
	c.serveState(t, h)
	logs, err := filepath.Glob(filepath.Join(h.data(), "member", "wal", "*.wal"))
	if err != nil || len(logs) == 0 {
		t.Fatalf("no log: %v", err)
	}
	for _, log := range logs {
		if err := os.Chtimes(log, time.Time{}, time.Now().Add(-time.Hour)); err != nil {
			t.Fatal(err)
		}
	}
}

// R17.1: two of three hosts were lost when a backup was restored on the third. They know no other member of the restored cluster, and
// that one may be off when they come back.
func TestLostHostsThatComeBackTogetherDoNotReviveTheOldCluster(t *testing.T) {
	c := startAsPods(t, 3)
	h, lost := c.hosts[0], c.hosts[1:3]
	c.put(t, h, 0, 100)
	before, old := memberstart.Cluster{Endpoints: c.Endpoints()}, c.id(t)
	config := c.restoreOn(t, h, c.backUp(t, h))
	for _, other := range lost {
		other.process.Kill()
		other.process = nil
		config.Lost = append(config.Lost, other.name)
	}
	h.process.Kill()
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	restored := c.id(t)
	fresh := c.addHost(t)
	fresh.joins = true
	c.startMember(t, fresh)
	c.waits(t, fresh, "has not added a member")
	c.add(t, fresh)
	c.serves(t, fresh)
	c.change(t, func(client *etcdclient.Client, list etcdclient.MemberList, change etcdclient.Change) error {
		return client.Promote(t.Context(), change, idOf(list, fresh))
	})
	after := memberstart.Cluster{ID: strconv.FormatUint(restored, 16), Endpoints: c.Endpoints()}

	// The restored cluster is off too, and nobody reports it.
	h.process.Kill()
	fresh.process.Kill()
	for _, other := range lost {
		c.comesBack(t, other, old)
		other.learns(t, before)
		c.startAgain(t, other)
	}
	for _, other := range lost {
		c.waits(t, other, "may have been restored on "+h.address.String()+";")
	}
	// The host of the restore comes back, and has no quorum.
	c.serveState(t, h)
	for _, other := range lost {
		c.waits(t, other, h.address.String()+" has later data")
	}
	// The restored cluster serves again. The operator names its members to one of the two.
	lost[0].learns(t, after)
	for _, other := range []*host{h, fresh} {
		other.learns(t, after)
		c.startAgain(t, other)
	}
	for _, other := range lost {
		c.waits(t, other, "has not added a member")
		if copies := asideIn(t, other); copies != 1 {
			t.Errorf("%d copies of old data, want 1", copies)
		}
	}
}

// P11, after a night.
func TestHostsThatWereOffForLongComeUpAlone(t *testing.T) {
	c := startAsPods(t, 3)
	id := c.id(t)
	for _, h := range c.hosts {
		h.process.Kill()
	}
	for _, h := range c.hosts {
		c.comesBack(t, h, id)
	}
	for _, h := range c.hosts {
		c.startAgain(t, h)
	}
	for _, h := range c.hosts {
		c.serves(t, h)
	}
}

// I16: a restored host was lost before anybody joined, and the backup was restored on another one.
func TestAHostThatWasRestoredAndLostDoesNotServeBesideTheNextOne(t *testing.T) {
	c := startAsPods(t, 2)
	c.put(t, c.hosts[0], 0, 100)
	folder := c.backUp(t, c.hosts[0])
	for _, h := range c.hosts {
		h.process.Kill()
	}
	for i, h := range c.hosts {
		config, other := c.restoreOn(t, h, folder), c.hosts[1-i]
		other.process.Kill()
		config.Lost = []string{other.name, other.address.String()}
		if err := restore.Run(t.Context(), config); err != nil {
			t.Fatal(err)
		}
	}
	c.startAgain(t, c.hosts[0])
	c.ends(t, c.hosts[0], "it is not known which one this host belongs to")
}

// R17.2: the other host has served a restored cluster that this one never heard of.
func TestRevisionsRiseAboveThoseThatOnlyAnotherHostRemembers(t *testing.T) {
	// No clock gives that much.
	const served = 2_000_000_000_000_000
	c := startAsPods(t, 2)
	h, other := c.hosts[0], c.hosts[1]
	c.put(t, h, 0, 10)
	config := c.restoreOn(t, h, c.backUp(t, h))
	h.process.Kill()
	other.process.Kill()
	if err := files.WriteJSON(t.Context(), filepath.Join(other.data(), memberstart.RevisionFile), memberstart.Revision{ClusterID: 1, MaxRevision: served}); err != nil {
		t.Fatal(err)
	}
	c.serveState(t, other)
	config.Lost = []string{other.name, other.address.String()}
	refuses(t, config, "disable-etcd.sh` on "+other.name)
	c.disable(t, other, 0)
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if _, revision := c.countAt(t, h); revision <= served {
		t.Errorf("revision %d comes after %d", revision, served)
	}
}
