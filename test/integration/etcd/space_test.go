//go:build integration

package etcd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

// Situation D3, without an API server: nobody but the hosts helps. Scenario full-database in test/alerts has one.
func TestAFullEtcdAcceptsWritesAgain(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 3})
	for _, h := range c.hosts[1:] {
		h.process.Kill()
		h.smallQuota = true
		c.run(t, h)
		c.eventually(t, "the restarted member serves", func(client *etcdclient.Client) error {
			_, err := client.MemberList(t.Context(), []string{h.url(clientPort)})
			return err
		})
	}
	for id, h := range c.ids {
		if h == c.hosts[0] {
			c.Exhaust(t, id)
		}
	}
	write := func() error {
		return c.at(t, c.hosts[1], func(conn *grpc.ClientConn) error {
			_, err := pb.NewKVClient(conn).Put(t.Context(), &pb.PutRequest{Key: []byte("large"), Value: []byte("small")})
			return err
		})
	}
	if err := write(); !errors.Is(rpctypes.Error(err), rpctypes.ErrNoSpace) {
		t.Fatalf("etcd is not full: %v", err)
	}
	// The hosts would wait a minute before they compact; another test covers that. Each request makes its member commit,
	// and free pages are counted only some commits later.
	for _, h := range slices.Repeat(c.hosts, 4) {
		if err := c.withKV(t, h, func(kv pb.KVClient) error {
			current, err := kv.Range(t.Context(), &pb.RangeRequest{Key: []byte("large"), KeysOnly: true})
			if err == nil {
				_, err = kv.Compact(t.Context(), &pb.CompactionRequest{Revision: current.Header.Revision, Physical: true})
			}
			return err
		}); err != nil && !errors.Is(err, rpctypes.ErrCompacted) {
			t.Fatal(err)
		}
	}
	// A member that was removed has left its alarm.
	if err := c.at(t, c.hosts[1], func(conn *grpc.ClientConn) error {
		_, err := pb.NewMaintenanceClient(conn).Alarm(t.Context(), &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: 7, Alarm: pb.AlarmType_NOSPACE})
		return err
	}); err != nil {
		t.Fatal(err)
	}
	for _, h := range c.hosts {
		command := c.backupOf(t, h, "--hourly", t.TempDir())
		helper, err := process.Start("helper of "+h.name, filepath.Join(h.folder, "helper.log"), command[0], command[1:]...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			helper.Kill()
			if t.Failed() {
				t.Logf("the helper of %s said last:\n%s", h.name, helper.Tail())
			}
		})
	}
	c.eventually(t, "it accepts writes", func(*etcdclient.Client) error { return write() })
}

// Situation D3: reported in advance.
func TestAHostReportsWhoFillsTheDatabase(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	h.process.Kill()
	h.smallQuota = true
	c.run(t, h)
	folder, began := t.TempDir(), time.Date(2026, 3, 1, 12, 50, 0, 0, time.UTC)
	for i, objects := range []int{10, 200} {
		c.eventually(t, "objects are written", func(*etcdclient.Client) error {
			return c.at(t, h, func(conn *grpc.ClientConn) error {
				for n := range objects {
					if _, err := pb.NewKVClient(conn).Put(t.Context(), &pb.PutRequest{Key: fmt.Appendf(nil, "/kubernetes.io/events/default/%d", n), Value: make([]byte, 1000)}); err != nil {
						return err
					}
				}
				return nil
			})
		})
		// Twenty minutes later the next hour has begun, but no trial restore is due.
		now := began.Add(time.Duration(i) * 20 * time.Minute)
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan struct{})
		go func() {
			backup.Keep(ctx, backup.Config{DiskBytes: sharedDisk, Endpoint: h.url(clientPort), TLS: c.files, Kubernetes: t.TempDir(), Now: func() time.Time { return now }, Log: t.Output()}, folder)
			close(ended)
		}()
		c.eventually(t, "there is a backup", func(*etcdclient.Client) error {
			if reported := fmt.Sprintf("last_backup_timestamp_seconds %d\n", now.Unix()); !strings.Contains(backup.Metrics(folder), reported) {
				return errors.New("there is none")
			}
			return nil
		})
		stop()
		<-ended
	}
	content, err := os.ReadFile(filepath.Join(folder, backup.StatusFile))
	var status backup.Status
	if err := errors.Join(err, json.Unmarshal(content, &status)); err != nil {
		t.Fatal(err)
	}
	t.Log(status.Space.Message)
	if reported := status.Space; reported.Reason != reason.DatabaseFillsUp || !strings.Contains(reported.Message, "MiB of events a day") {
		t.Errorf("unexpected answer: %s", content)
	}
	if reported := backup.Metrics(folder); !strings.Contains(reported, `openshift_etcd_stored_bytes{resource="events"} 2`) {
		t.Errorf("unexpected metrics: %s", reported)
	}
}
