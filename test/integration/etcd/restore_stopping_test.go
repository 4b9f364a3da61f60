//go:build integration

package etcd

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/netip"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

// cue calls then when a text is written.
type cue struct {
	io.Writer
	text string
	then func()
}

func (c cue) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte(c.text)) {
		c.then()
	}
	return c.Writer.Write(line)
}

// kubeletStays keeps the kubelet's port of a host open, and lets the restore wait quickly.
func kubeletStays(t *testing.T, h *host, config *restore.Config) {
	t.Helper()
	kubelet, err := net.Listen("tcp", netip.AddrPortFrom(h.address, 10250).String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = kubelet.Close() })
	// The clock starts at the real time, at which the certificates and the backup were made. Only its steps count.
	began := time.Now()
	var seconds atomic.Int64
	config.Now = func() time.Time { return began.Add(time.Duration(seconds.Add(5)) * time.Second) }
}

// R17.1: a kubelet stops a pod some seconds after its manifest is gone.
func TestARestoreWaitsForAPodThatIsBeingStopped(t *testing.T) {
	for _, stops := range []string{"during the first check", "after the plan", "never"} {
		t.Run(stops, func(t *testing.T) {
			c := startAsPods(t, 2)
			h, other := c.hosts[0], c.hosts[1]
			c.put(t, h, 0, 10)
			config := c.restoreOn(t, h, c.backUp(t, h))
			kubeletStays(t, other, &config)
			stop := sync.OnceFunc(func() {
				other.process.Kill()
				c.gates.close()
			})
			if stops == "after the plan" {
				config.Confirm = func(context.Context) error {
					h.process.Kill()
					stop()
					return nil
				}
				c.restores(t, h, config, 10)
				return
			}
			h.process.Kill()
			if err := os.RemoveAll(h.data()); err != nil {
				t.Fatal(err)
			}
			if stops == "never" {
				refuses(t, config, "etcd is running on "+other.name)
				return
			}
			config.Out = cue{t.Output(), "in case it is being stopped", stop}
			c.restores(t, h, config, 10)
		})
	}
}

func TestARestoreWaitsOnceAndThenRefusesForAMemberThatStays(t *testing.T) {
	c := startAsPods(t, 3)
	h, gone, stays := c.hosts[0], c.hosts[1], c.hosts[2]
	c.put(t, h, 0, 10)
	config := c.restoreOn(t, h, c.backUp(t, h))
	kubeletStays(t, gone, &config)
	config.Confirm = func(context.Context) error {
		h.process.Kill()
		gone.process.Kill()
		c.gates.close()
		return nil
	}
	waits := 0
	config.Out = cue{t.Output(), "does not come back", func() {
		if waits++; waits > 1 {
			t.Fatal("it waits again")
		}
	}}
	if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), "etcd is running on "+stays.name) || waits != 1 {
		t.Errorf("after %d waits: %v", waits, err)
	}
}
