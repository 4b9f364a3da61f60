package start

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/sys/unix"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// logHead returns how a log begins: its checksum, and the ids.
func logHead(t *testing.T, ids pb.Metadata) []byte {
	t.Helper()
	data, err := ids.Marshal()
	if err != nil {
		t.Fatal(err)
	}
	const before, recordMetadata, recordChecksum = 0x1234, 1, 4
	record := func(kind uint64, sum uint32, data []byte) []byte {
		message := protowire.AppendVarint(protowire.AppendTag(nil, 1, protowire.VarintType), kind)
		message = protowire.AppendVarint(protowire.AppendTag(message, 2, protowire.VarintType), uint64(sum))
		if data != nil {
			message = protowire.AppendBytes(protowire.AppendTag(message, 3, protowire.BytesType), data)
		}
		pad := (8 - len(message)%8) % 8
		length := uint64(len(message))
		if pad > 0 {
			length |= uint64(0x80|pad) << 56
		}
		return append(append(binary.LittleEndian.AppendUint64(nil, length), message...), make([]byte, pad)...)
	}
	return append(record(recordChecksum, before, nil), record(recordMetadata, crc32.Update(before, crc32.MakeTable(crc32.Castagnoli), data), data)...)
}

func readLog(t *testing.T, content []byte) Data {
	t.Helper()
	directory := t.TempDir()
	if err := os.MkdirAll(filepath.Join(directory, "member", "wal"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(directory, "member", "wal", "0000000000000000-0000000000000000.wal"), content, 0o600); err != nil {
		t.Fatal(err)
	}
	data, err := ReadData(directory)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// A wrong id would set data aside that are needed, or start etcd on data that are not its own.
func TestADamagedLogNeverHasOtherIDs(t *testing.T) {
	head := logHead(t, pb.Metadata{NodeID: 0xabcdef0123456789, ClusterID: 0x9876543210fedcba})
	whole := Data{Condition: Readable, Cluster: 0x9876543210fedcba, Member: 0xabcdef0123456789}
	if got := readLog(t, head); got != whole {
		t.Fatalf("got %+v, want %+v", got, whole)
	}
	for bit := range len(head) * 8 {
		damaged := append([]byte(nil), head...)
		damaged[bit/8] ^= 1 << (bit % 8)
		if got := readLog(t, damaged); got != whole && got.Condition != Damaged {
			t.Errorf("with bit %d flipped: got %+v", bit, got)
		}
	}
	for length := range len(head) {
		if got := readLog(t, head[:length]); got.Condition != Damaged {
			t.Errorf("cut after %d bytes: got %+v", length, got)
		}
	}
	if got := readLog(t, make([]byte, 100)); got.Condition != Damaged {
		t.Errorf("zeros: got %+v", got)
	}
}

func TestAMountIsIdentifiedByItsRootInTheFileSystem(t *testing.T) {
	for name, test := range map[string]struct {
		lines string
		want  bool
	}{
		"a disk of its own":              {"40 1 8:16 / /var/lib/etcd rw - xfs /dev/sdb rw", true},
		"a volume that is a folder":      {"40 1 8:1 /var/lib/etcd /var/lib/etcd rw - xfs /dev/sda1 rw", false},
		"no mount":                       {"40 1 8:1 / / rw - xfs /dev/sda1 rw", false},
		"the last of several at a place": {"40 1 8:1 /x /var/lib/etcd rw - xfs /dev/sda1 rw\n41 40 8:16 / /var/lib/etcd rw - xfs /dev/sdb rw", true},
		"another folder with a blank":    {`40 1 8:16 / /var/lib/etcd\040old rw - xfs /dev/sdb rw`, false},
	} {
		file := filepath.Join(t.TempDir(), "mountinfo")
		if err := os.WriteFile(file, []byte(test.lines), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := isOwnMount(file, "/var/lib/etcd/"); got != test.want || err != nil {
			t.Errorf("%s: got %t, %v", name, got, err)
		}
	}
}

// P17
func TestWhoeverHoldsAPortCanBeFound(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address := listener.Addr().String()
	if err := waitForPorts(t.Context(), []string{address}, 0); err == nil || !strings.Contains(err.Error(), address) || !strings.Contains(err.Error(), "ss -ltnp") {
		t.Errorf("got %v", err)
	}
	time.AfterFunc(pause/10, func() { _ = listener.Close() })
	if err := waitForPorts(t.Context(), []string{address}, time.Minute); err != nil {
		t.Errorf("the pod before has ended: %v", err)
	}
}

func TestAMemberHasTheFirstAddressOfItsFamily(t *testing.T) {
	for name, test := range map[string]struct {
		family, want string
		addresses    []string
	}{
		"the first, if any will do":               {"", "192.0.2.1", []string{"192.0.2.1", "2001:db8::1"}},
		"the first of those wanted":               {"IPv6", "2001:db8::1", []string{"192.0.2.1", "2001:db8::1", "2001:db8::2"}},
		"the other family":                        {"IPv4", "192.0.2.1", []string{"2001:db8::1", "192.0.2.1"}},
		"none, and then the one of the last time": {"IPv6", "", []string{"192.0.2.1"}},
		"nobody reported":                         {"", "", nil},
	} {
		if got := (Config{Addresses: test.addresses, Family: test.family}).address(); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestEtcdRunsBeforeOthers(t *testing.T) {
	checked := make(chan struct{})
	go func() {
		defer close(checked)
		// The thread ends with this goroutine.
		runtime.LockOSThread()
		if err := RaisePriority(); err != nil {
			t.Logf("refused: %v", err)
			return
		}
		// The system call returns 20 minus the nice value (getpriority(2)).
		priority, err := syscall.Getpriority(syscall.PRIO_PROCESS, 0)
		if err != nil || priority != 20+19 {
			t.Errorf("got %d, %v", priority, err)
		}
		if class, _, err := syscall.Syscall(unix.SYS_IOPRIO_GET, whoProcess, 0, 0); err != 0 || class != bestEffort {
			t.Errorf("got class and level %x, %v", class, err)
		}
	}()
	<-checked
}

// An older copy does not make up for the database.
func TestADatabaseWithoutALogIsKeptUnlessItIsEmpty(t *testing.T) {
	data := strings.Repeat("data", emptyDatabase/4+1)
	for name, test := range map[string]struct{ setAside, there, want string }{
		"the rest of a first start":                     {"", "empty", ""},
		"the rest of a first start replaces no data":    {data, "empty", data},
		"data whose log is lost":                        {"", data, data},
		"data whose log is lost replaces no older data": {"older" + data, data, "older" + data + data},
	} {
		directory := t.TempDir()
		leave := func(content string) {
			if err := os.MkdirAll(filepath.Join(directory, "member", "snap"), 0o700); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(directory, "member", "snap", "db"), []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
		if test.setAside != "" {
			leave(test.setAside)
			if err := setAside(t.Context(), directory, Situation{}, now, t.Output()); err != nil {
				t.Fatal(err)
			}
		}
		leave(test.there)
		if err := clearForJoin(t.Context(), directory, now.Add(time.Hour), t.Output()); err != nil {
			t.Fatal(err)
		}
		kept := ""
		copies, _ := filepath.Glob(filepath.Join(directory, "*", "snap", "db"))
		for _, path := range copies {
			content, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			kept += string(content)
		}
		if kept != test.want {
			t.Errorf("%s: %d bytes are kept, want %d", name, len(kept), len(test.want))
		}
		if _, err := os.Stat(filepath.Join(directory, "member")); err == nil {
			t.Errorf("%s: etcd would start on it", name)
		}
	}
}

func TestAnOddListOfMembersIsNamedAndStartsNothingWrong(t *testing.T) {
	const named = "cluster.json"
	for name, content := range map[string]string{
		"empty":                   "",
		"null":                    "null",
		"an empty object":         "{}",
		"no object":               `["https://192.0.2.9:2379"]`,
		"cut off":                 `{"id":"c1","endpoints":["https://192.0.`,
		"a number as id":          `{"endpoints":["https://192.0.2.9:2379"],"id":12}`,
		"a text as endpoints":     `{"id":"c1","endpoints":"https://192.0.2.9:2379"}`,
		"an id that is no number": `{"id":"mine","endpoints":[]}`,
	} {
		c := Config{Name: "a", Addresses: []string{"192.0.2.1"}, DataDirectory: t.TempDir(), HostFolder: t.TempDir(), Log: io.Discard}
		if err := os.WriteFile(filepath.Join(c.HostFolder, named), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		client := etcdclient.New(etcdclient.Config{})
		s, _, unheard, err := c.observe(t.Context(), client, nil)
		client.Close()
		if reported := errors.Join(unheard, err); reported == nil || !strings.Contains(reported.Error(), named) {
			t.Errorf("%s: it says %v", name, reported)
		}
		if err == nil && Decide(s).Step != Wait || s.Cluster != 0 {
			t.Errorf("%s: %+v for cluster %x", name, Decide(s), s.Cluster)
		}
	}
}

// A log that cannot be read is not a log that is not there: an empty host would join with another identity.
func TestALogThatCannotBeReadIsAnError(t *testing.T) {
	directory := t.TempDir()
	if err := os.Mkdir(filepath.Join(directory, "member"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(directory, "member", "wal"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if data, err := ReadData(directory); err == nil {
		t.Errorf("got %+v", data)
	}
}

// etcd does not start if the copy that it makes finds no room.
func TestAFullDiskKeepsEtcdFromDefragmenting(t *testing.T) {
	c := Config{DataDirectory: t.TempDir()}
	if c.defragThreshold() != "" {
		t.Error("there is no database yet")
	}
	path := filepath.Join(c.DataDirectory, "member", "snap", "db")
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	var disk unix.Statfs_t
	if err := unix.Statfs(c.DataDirectory, &disk); err != nil {
		t.Fatal(err)
	}
	free := int64(disk.Bavail) * disk.Bsize
	for size, want := range map[int64]bool{free / 4: true, free * 3 / 4: false} {
		// The file takes no space: nothing is written to it.
		if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Truncate(path, size)); err != nil {
			t.Fatal(err)
		}
		if got := c.defragThreshold() != ""; got != want {
			t.Errorf("a database of %d bytes with %d free: got %t", size, free, got)
		}
	}
}
