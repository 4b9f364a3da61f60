//go:build integration

package etcd

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

// fill writes objects of 10 KiB until the database has so many MiB.
func (c *cluster) fill(t testing.TB, h *host, mebibytes int) {
	t.Helper()
	must(t, c.at(t, h, func(conn *grpc.ClientConn) error {
		for key := 0; ; {
			status, err := pb.NewMaintenanceClient(conn).Status(t.Context(), &pb.StatusRequest{})
			if err != nil || status.DbSize >= int64(mebibytes)<<20 {
				return err
			}
			var puts []*pb.RequestOp
			for ; len(puts) < 100; key++ {
				// Each value differs, so that an upload cannot compress them.
				value := make([]byte, 10<<10)
				_, _ = rand.Read(value)
				puts = append(puts, &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: fmt.Appendf(nil, "key-%08d", key), Value: value}}})
			}
			if _, err := pb.NewKVClient(conn).Txn(t.Context(), &pb.TxnRequest{Success: puts}); err != nil {
				// A busy disk lets a write time out.
				t.Log(err)
			}
		}
	}))
}

// docs/performance.md has the figures.
func TestTimesOfABackupAndItsRestore(t *testing.T) {
	mebibytes, err := strconv.Atoi(os.Getenv("DATABASE_MIB"))
	if err != nil {
		t.Skip("DATABASE_MIB is the size of the database to measure with")
	}
	c := startAsPods(t, 1)
	h := c.hosts[0]
	h.process.Kill()
	// etcd would keep thousands of these large writes in memory.
	h.more = []string{"--quota-backend-bytes=" + strconv.Itoa(16<<30), "--snapshot-count=100", "--snapshot-catchup-entries=10"}
	c.startMember(t, h)
	c.serves(t, h)
	c.fill(t, h, mebibytes)

	began := time.Now()
	took := func(what string) {
		t.Logf("%d MiB: %s took %.1f s", mebibytes, what, time.Since(began).Seconds())
		began = time.Now()
	}
	folder := t.TempDir()
	command := c.backupOf(t, h, folder)
	if output, err := exec.CommandContext(t.Context(), command[0], command[1:]...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	took("a backup")
	made, _ := newest(t, folder)
	took("reading it")
	config := c.restoreOn(t, h, folder)
	trial := filepath.Join(t.TempDir(), "trial")
	if err := errors.Join(restore.Try(t.Context(), config, made, trial), os.RemoveAll(trial)); err != nil {
		t.Fatal(err)
	}
	took("a trial restore")
	end := config.End
	config.End = func() error {
		if !isReady(config) {
			took("a restore until etcd stops")
		}
		return end()
	}
	if err := restore.Run(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	took("until etcd serves again")
}
