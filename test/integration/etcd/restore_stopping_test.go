//go:build integration

package etcd

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/netip"
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"time"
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

// R17.1: a kubelet stops a pod some seconds after its manifest is gone.
func TestARestoreWaitsForAPodThatIsBeingStopped(t *testing.T) {
	for _, stops := range []string{"during the first check", "after the plan", "never"} {
		t.Run(stops, func(t *testing.T) {
			c := startAsPods(t, 2)
			h, other := c.hosts[0], c.hosts[1]
			c.put(t, h, 0, 10)
			config := c.restoreOn(t, h, c.backUp(t, h))
			kubelet, err := net.Listen("tcp", netip.AddrPortFrom(other.address, 10250).String())
			if err != nil {
				t.Fatal(err)
			}
			defer kubelet.Close()
			var seconds atomic.Int64
			config.Now = func() time.Time { return time.Now().Add(time.Duration(seconds.Add(5)) * time.Second) }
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
