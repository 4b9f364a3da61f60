//go:build integration

package etcd

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/test/integration/s3"
)

// R16.3
func TestABackupOfAMemberWithAWrongValueDoesNotCount(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 3)
	h := c.hosts[0]
	c.runsUnwatched(t, h)
	c.put(t, h, 0, 50)
	c.commit(t, h)
	must(t, h.spoilKey(7, 500, 1, flip))
	requested := c.backUp(t, h)
	if made, _ := newest(t, requested); made.Manifest.Doubt != reason.BackupOfOutvotedMember {
		t.Errorf("a requested backup is marked with %q", made.Manifest.Doubt)
	}
	folder := t.TempDir()
	output, err := run(t, c.backupOf(t, h, "--keep=3", folder))
	if left, _ := os.ReadDir(folder); err == nil || !strings.Contains(output, "differs from that of a majority") || len(left) > 0 {
		t.Errorf("a schedule has made %v: %v, %s", left, err, output)
	}
	// The damaged member outvotes no other.
	for _, other := range c.hosts[1:] {
		if made, _ := newest(t, c.backUp(t, other)); made.Manifest.Doubt != "" {
			t.Errorf("the backup of %s is marked with %q", other.name, made.Manifest.Doubt)
		}
	}

	// A large database is compared as of its last compaction.
	_, revision := c.countAt(t, h)
	must(t, c.at(t, h, func(conn *grpc.ClientConn) error {
		_, err := pb.NewKVClient(conn).Compact(t.Context(), &pb.CompactionRequest{Revision: revision, Physical: true})
		return err
	}))
	c.put(t, h, 50, 60)
	for _, asked := range c.hosts {
		c.eventually(t, "the hashes of the compaction are compared", func(client *etcdclient.Client) error {
			list, err := client.MemberList(t.Context(), []string{asked.url(clientPort)})
			if err == nil && (memberstart.Config{Log: t.Output()}).Differs(t.Context(), client, list, asked.url(clientPort), revision) != (asked == h) {
				err = errors.New("the verdict on " + asked.name + " is wrong")
			}
			return err
		})
	}

	// R17.6. A host stops such a member, and leaves a marker.
	h.process.Kill()
	must(t, os.WriteFile(filepath.Join(h.data(), "member", "differs"), nil, 0o600))
	for _, folder := range []string{requested, c.backUp(t, h)} {
		refuses(t, c.restoreOn(t, c.hosts[1], folder), "--override DataOutvoted")
	}
}

// R16.7. test/integration/machines has what the operator does with the record.
func TestARestoreRecordsWhereOffsiteCopiesWent(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h := c.hosts[0]
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
	defer client.Close()
	c.eventually(t, "the Secret is stored", func(*etcdclient.Client) error {
		return errors.Join(client.WriteKey(t.Context(), h.url(clientPort), "/kubernetes.io/namespaces/openshift-etcd", "{}"),
			client.WriteKey(t.Context(), h.url(clientPort), "/kubernetes.io/secrets/openshift-etcd/etcd-offsite", "{}"))
	})
	config := c.restoreOn(t, h, c.backUp(t, h))
	records := func(want string) {
		t.Helper()
		must(t, restore.Run(t.Context(), config))
		var record struct{ Data map[string]string }
		c.eventually(t, "the record is read", func(*etcdclient.Client) error {
			stored, err := client.ReadKey(t.Context(), h.url(clientPort), "/kubernetes.io/configmaps/openshift-etcd/"+offsite.RestoreConfigMap)
			return errors.Join(err, json.Unmarshal([]byte(stored), &record))
		})
		if got := record.Data[offsite.DestinationKey]; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	// The Secret was deleted after the backup.
	records(offsite.Off)
	settings := offsite.Settings{offsite.Bucket: "backups", offsite.Recipients: "age1new", offsite.SigningKey: "key"}
	s3.WriteSettings(t, filepath.Join(filepath.Dir(h.folder), offsite.HostDirectory), settings)
	records(settings.Destination())
	// Either the host's settings or those that were kept outside may be the older ones.
	config.Fetch.Settings = s3.WriteSettings(t, t.TempDir(), settings)
	records(settings.Destination())
	settings[offsite.Recipients] = "age1leaked"
	config.Fetch.Settings = s3.WriteSettings(t, t.TempDir(), settings)
	records(offsite.Unknown)
}

// After any other failure, the next attempt comes ten minutes later.
func TestANewEtcdIsBackedUpSoonAfterItsFirstWrite(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 1})
	h, folder := c.hosts[0], t.TempDir()
	reports := func(what, text string) {
		c.eventually(t, what, func(*etcdclient.Client) error {
			status, err := os.ReadFile(filepath.Join(folder, backup.StatusFile))
			if err == nil && !strings.Contains(string(status), text) {
				return errors.New(string(status))
			}
			return err
		})
	}
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	running.Go(func() {
		backup.Keep(ctx, backup.Config{DiskBytes: sharedDisk, Endpoint: h.url(clientPort), TLS: c.files, Kubernetes: t.TempDir(), Now: time.Now, Log: t.Output()}, folder)
	})
	reports("the backup of an empty etcd fails", string(reason.BackupFailed))
	c.put(t, h, 0, 10)
	reports("there is a backup", string(reason.BackupsCurrent))
}
