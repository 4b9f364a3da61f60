//go:build integration

package etcd

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

// likeAnObject has 5 KiB, of which a quarter does not compress. That is the mix of a busy OpenShift cluster.
func likeAnObject() (key, value string) {
	var text strings.Builder
	for field := 0; text.Len() < 5<<10; field++ {
		fmt.Fprintf(&text, `"f:annotation-%d":{"example.com/value":"%016x%08x"},`, field, rand.Uint64(), rand.Uint32())
	}
	return fmt.Sprint("/kubernetes.io/configmaps/shop/", rand.IntN(2000)), text.String()
}

// writeFor has six clients write at a rate, and returns how long each write took.
func writeFor(b *testing.B, client *clientv3.Client, rate int, d time.Duration) (took []time.Duration) {
	const clients = 6
	var writing sync.WaitGroup
	var mu sync.Mutex
	for range clients {
		writing.Go(func() {
			period := clients * time.Second / time.Duration(rate)
			time.Sleep(rand.N(period))
			for due, end := time.Now(), time.Now().Add(d); due.Before(end); due = due.Add(period) {
				key, value := likeAnObject()
				time.Sleep(time.Until(due))
				began := time.Now()
				if _, err := client.Put(b.Context(), key, value); err != nil {
					b.Error(err)
				}
				mu.Lock()
				took = append(took, time.Since(began))
				mu.Unlock()
			}
		})
	}
	writing.Wait()
	return took
}

// cpuOf returns the CPU time of a running process.
func cpuOf(b *testing.B, pid int) (sum time.Duration) {
	paths, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", pid))
	for _, path := range paths {
		content, err := os.ReadFile(path)
		must(b, err)
		nanoseconds, _ := strconv.ParseInt(strings.Fields(string(content))[0], 10, 64)
		sum += time.Duration(nanoseconds)
	}
	return sum
}

// BenchmarkRecording runs the etcd-backup container's command beside a member that syncs, with the journal on and off in
// turns. docs/performance.md has the figures.
func BenchmarkRecording(b *testing.B) {
	const turns, turn = 4, 10 * time.Second
	for _, rate := range []int{24, 240} {
		b.Run(fmt.Sprint(rate, "-writes"), func(b *testing.B) {
			c := start(b, etcdclienttest.Options{Voters: 1})
			h := c.hosts[0]
			h.process.Kill()
			c.run(b, h, "--unsafe-no-fsync=false")
			client := c.client(b, h)
			writeFor(b, client, rate, time.Second)
			c.hourly(b, h)
			took, cpu, memory, bytes := map[bool][]time.Duration{}, time.Duration(0), 0, int64(0)
			for b.Loop() {
				for i := range 2 * turns {
					on := i%4 == 1 || i%4 == 2
					words := c.backupOf(b, h, "--hourly", "--journal="+strconv.FormatBool(on), h.backups())
					command := exec.CommandContext(b.Context(), words[0], words[1:]...)
					command.Env = []string{"SHARED_DISK_GIB=10"}
					must(b, command.Start())
					time.Sleep(2 * time.Second)
					syscall.Sync()
					before := cpuOf(b, command.Process.Pid)
					if took[on] = append(took[on], writeFor(b, client, rate, turn)...); on {
						cpu, memory = cpu+cpuOf(b, command.Process.Pid)-before, max(memory, ownMemory(strconv.Itoa(command.Process.Pid)))
						last := slices.MaxFunc(h.segments(), func(a, b journal.Segment) int { return a.To.Compare(b.To) })
						bytes = last.Bytes / (last.Last - last.First + 1)
					}
					must(b, command.Process.Signal(syscall.SIGTERM))
					must(b, command.Wait())
				}
			}
			for on, name := range map[bool]string{true: "p99-ms", false: "p99-without-ms"} {
				slices.Sort(took[on])
				b.ReportMetric(took[on][len(took[on])*99/100].Seconds()*1000, name)
			}
			b.ReportMetric(100*cpu.Seconds()/(float64(b.N)*turns*turn.Seconds()), "%-of-a-core")
			b.ReportMetric(float64(memory)/1024, "own-MiB")
			b.ReportMetric(float64(bytes), "bytes/revision")
		})
	}
}

// BenchmarkReplay compares all that --at does with writing the same revisions to an etcd that does not sync. The
// smaller size is about an hour of a small cluster, which is the time between two backups.
func BenchmarkReplay(b *testing.B) {
	const quota, writers = "--quota-backend-bytes=8000000000", 4
	for _, revisions := range []int{25_000, 250_000} {
		b.Run(strconv.Itoa(revisions), func(b *testing.B) {
			c := start(b, etcdclienttest.Options{Voters: 1})
			h := c.hosts[0]
			h.process.Kill()
			c.run(b, h, quota)
			client := c.client(b, h)
			writeFor(b, client, 240, time.Second)
			stop := c.record(b, h)
			c.hourly(b, h)
			var writing errgroup.Group
			writing.SetLimit(writers)
			for range revisions {
				writing.Go(func() error {
					key, value := likeAnObject()
					_, err := client.Put(b.Context(), key, value)
					return err
				})
			}
			must(b, writing.Wait())
			answer, err := client.Get(b.Context(), "any")
			must(b, err)
			last := answer.Header.Revision
			c.recorded(b, h, last, time.Time{})
			stop()
			base, err := filepath.Glob(filepath.Join(h.backups(), "*", "snapshot_*"))
			must(b, err)
			var ours, theirs time.Duration
			for b.Loop() {
				syscall.Sync()
				began := time.Now()
				made, err := backupfile.Open(b.Context(), h.backups(), backupfile.Options{At: journal.Target{Revision: last}})
				must(b, err)
				ours += time.Since(began)
				made.Close()

				alone := c.restoreAlone(b, base[0])
				alone.hosts[0].process.Kill()
				alone.run(b, alone.hosts[0], quota)
				to, stretch := alone.client(b, alone.hosts...), journal.Stretches(h.segments())[0]
				_, err = to.Get(b.Context(), "any")
				must(b, err)
				began = time.Now()
				must(b, journal.Walk(b.Context(), base[0], stretch.Chain(last-int64(revisions), last, time.Now()), journal.Visitor{Row: func(row journal.Row) error {
					change, err := database.ParseChange(row.Key, row.Value)
					if err == nil && row.Revision > last-int64(revisions) {
						_, err = to.Put(b.Context(), string(change.Key), string(change.Value))
					}
					return err
				}}))
				theirs += time.Since(began)
			}
			b.ReportMetric(ours.Seconds()/float64(b.N), "replay-s")
			b.ReportMetric(theirs.Seconds()/float64(b.N), "client-s")
			b.ReportMetric(float64(theirs)/float64(ours), "times-as-fast")
		})
	}
}
