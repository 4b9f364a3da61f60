//go:build integration

package etcd

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/test/integration/s3"
)

// ownMemory returns the anonymous memory of a process and its descendants in KiB. Mapped files are page cache.
func ownMemory(pid string) (kibibytes int) {
	status, _ := os.ReadFile("/proc/" + pid + "/status")
	if _, rest, found := strings.Cut(string(status), "RssAnon:"); found {
		kibibytes, _ = strconv.Atoi(strings.Fields(rest)[0])
	}
	if pid == "self" {
		// Its children are the servers.
		return kibibytes
	}
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children")
	for _, list := range lists {
		children, _ := os.ReadFile(list)
		for child := range strings.FieldsSeq(string(children)) {
			kibibytes += ownMemory(child)
		}
	}
	return kibibytes
}

// figures has the total time and the peak memory of each step.
type figures struct {
	seconds, mebibytes map[string]float64
}

func (f figures) measure(b *testing.B, step, pid string, wait func() error) {
	b.Helper()
	began, done := time.Now(), make(chan struct{})
	var sampling sync.WaitGroup
	sampling.Go(func() {
		for {
			f.mebibytes[step] = max(f.mebibytes[step], float64(ownMemory(pid))/1024)
			select {
			case <-done:
				return
			case <-time.After(50 * time.Millisecond):
			}
		}
	})
	err := wait()
	f.seconds[step] += time.Since(began).Seconds()
	close(done)
	if sampling.Wait(); err != nil {
		b.Fatalf("%s: %v", step, err)
	}
	syscall.Sync()
}

func (f figures) run(b *testing.B, step string, words ...string) {
	b.Helper()
	command := exec.CommandContext(b.Context(), words[0], words[1:]...)
	if err := command.Start(); err != nil {
		b.Fatal(err)
	}
	f.measure(b, step, strconv.Itoa(command.Process.Pid), command.Wait)
}

// docs/performance.md has the figures.
func BenchmarkBackupAndUpload(b *testing.B) {
	server, err := s3.Start()
	if errors.Is(err, s3.ErrNotInstalled) {
		b.Skip(err)
	} else if err != nil {
		b.Fatal(err)
	}
	defer server.Stop()
	for _, mebibytes := range []int{100, 1024} {
		b.Run(fmt.Sprint(mebibytes, "MiB"), func(b *testing.B) {
			c := start(b, etcdclienttest.Options{Voters: 1})
			h := c.hosts[0]
			c.fill(b, h, mebibytes)
			c.backupOf(b, h)
			// The member does not sync. The first step that does would wait for all that was filled in.
			syscall.Sync()
			f := figures{map[string]float64{}, map[string]float64{}}
			for b.Loop() {
				folder := b.TempDir()
				f.run(b, "etcdctl", filepath.Join(filepath.Dir(etcdBinary), "etcdctl"), "snapshot", "save", filepath.Join(folder, "etcdctl.db"),
					"--endpoints="+h.url(clientPort), "--cert="+c.files.Certificate, "--key="+c.files.Key, "--cacert="+c.files.Authorities)
				f.run(b, "backup", c.backupOf(b, h, folder)...)
				made, err := backup.Find(folder)
				settings, _ := server.Bucket(b)
				store, unopened := offsite.Open(settings)
				if err := errors.Join(err, unopened); err != nil {
					b.Fatal(err)
				}
				debug.FreeOSMemory()
				f.measure(b, "upload", "self", func() error {
					_, err := made[0].Upload(b.Context(), store, h.name)
					return err
				})
				store.Close()
				_ = os.RemoveAll(folder)
			}
			for step, seconds := range f.seconds {
				b.ReportMetric(seconds/float64(b.N), step+"-s")
				b.ReportMetric(f.mebibytes[step], step+"-MiB")
			}
			b.ReportMetric(f.seconds["backup"]/f.seconds["etcdctl"], "backup/etcdctl")
		})
	}
}
