//go:build integration

package etcd

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/rebuild"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/test/integration/s3"
)

// dryRunSays checks the output and the error of a dry run.
func dryRunSays(t *testing.T, config restore.Config, wants ...string) {
	t.Helper()
	var said strings.Builder
	config.DryRun, config.Out = true, &said
	fmt.Fprintln(&said, restore.Run(t.Context(), config))
	t.Log(&said)
	for _, want := range wants {
		if !strings.Contains(said.String(), want) {
			t.Errorf("%q is missing", want)
		}
	}
}

// R17.14
func TestLatestTakesTheNewestOfJournalOwnDataAndBucket(t *testing.T) {
	server, err := s3.Start()
	if errors.Is(err, s3.ErrNotInstalled) {
		t.Skip(err)
	}
	must(t, err)
	defer server.Stop()
	settings, identity := server.Bucket(t)
	store, err := offsite.Open(settings)
	must(t, err)
	defer store.Close()
	c := startAsPods(t, 3)
	h, other := c.hosts[0], c.hosts[1]
	c.put(t, h, 0, 5)
	stop := c.record(t, h)
	c.recorded(t, h, 6, time.Now())
	c.hourly(t, h)
	c.put(t, h, 5, 10)
	c.recorded(t, h, 11, time.Now())
	stop()
	c.put(t, h, 10, 20)
	c.commit(t, h)
	h.process.Kill()
	c.put(t, other, 20, 30)
	made, _ := newest(t, c.backUp(t, other))
	copied, err := made.Upload(t.Context(), store, other.name)
	must(t, err)
	own := c.restoreOn(t, h, "")
	for _, lost := range c.hosts[1:] {
		lost.process.Kill()
		own.Lost = append(own.Lost, lost.address.String())
	}
	latest := own
	latest.At.Latest, latest.Flags = true, map[string]string{"dry-run": "true", "at": "", "lost": "a b"}
	dryRunSays(t, latest, "at revision 21", "It is not known how many", " ago, at ", "quorum-restore.sh --lost='a b'\n")
	member := filepath.Join(h.data(), "member")
	must(t, os.Rename(member, member+".away"))
	dryRunSays(t, latest, "cluster-restore.sh --lost='a b' --revision 11 "+h.backups())
	// The database is later than the journal, and etcd cannot start without a WAL.
	must(t, os.CopyFS(filepath.Join(member, "snap"), os.DirFS(filepath.Join(member+".away", "snap"))))
	dryRunSays(t, latest, "nothing was changed", "the database on this host has later data", "cluster-backup.sh")
	rescued := own
	rescued.Backup = c.backUp(t, h)
	dryRunSays(t, rescued, "at revision 21", "A real run does all of the above")
	must(t, errors.Join(os.RemoveAll(member), os.Rename(member+".away", member)))

	latest.Fetch = offsite.Options{Identity: identity, Settings: s3.WriteSettings(t, t.TempDir(), settings)}
	own.Fetch, own.Lost = latest.Fetch, nil
	dryRunSays(t, own, "nothing was changed", "add --lost", "the bucket (last written", "--override LaterSourceExists")
	dryRunSays(t, latest, "cluster-restore.sh --lost='a b' "+copied.URL)
	keyless := latest
	keyless.Fetch.Identity = filepath.Join(t.TempDir(), "missing")
	dryRunSays(t, keyless, "nothing was changed", "read the private key", "--override LaterSourceExists")
	keyless.Force = true
	dryRunSays(t, keyless, "the bucket cannot be restored up to revision 31", "quorum-restore.sh --lost='a b'\n")
	settings[offsite.SecretAccessKey] = "wrong"
	own.Fetch.Settings = s3.WriteSettings(t, t.TempDir(), settings)
	dryRunSays(t, own, "WARNING: it is not known whether the bucket has later data")
	own.Fetch.Settings = filepath.Join(t.TempDir(), "mistyped")
	own.Flags = map[string]string{"settings": own.Fetch.Settings}
	dryRunSays(t, own, "WARNING: it is not known whether the bucket has later data: read the off-site settings")
	c.restores(t, h, latest, 30)
}

// R17.2, R17.11
func TestAClientFollowsOneDisasterAfterAnother(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	program, _ := starter()
	c.store(t, c.hosts[0], "/kubernetes.io/namespaces/kube-system", `{"apiVersion":"v1","kind":"Namespace","metadata":{"uid":"ours"}}`)
	h, folder := c.hosts[0], c.backUpForNewHosts(t, program)
	follows := func(recovery func()) {
		t.Helper()
		c.put(t, h, 10, 30)
		_, seen := c.countAt(t, h)
		h.process.Kill()
		must(t, os.RemoveAll(h.data()))
		if recovery(); c.watchFrom(t, h, seen).CompactRevision <= seen {
			t.Fatalf("a client at revision %d does not read anew", seen)
		}
	}
	config := c.restoreOn(t, h, folder)
	config.Now = func() time.Time { return time.Now().Add(-time.Hour) }
	follows(func() { c.restores(t, h, config, 10) })
	c.hourly(t, h)
	config.Now = func() time.Time { return time.Now().AddDate(-30, 0, 0) }
	follows(func() { c.restores(t, h, config, 10) })
	for range 2 {
		follows(func() {
			h = c.addHost(t)
			c.rebuildOn(t, h, folder, program)
		})
	}
}

// R17.11
func TestTheBackupAfterARestoreNamesTheFormerHosts(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 2)
	program, _ := starter()
	h := c.hosts[0]
	c.restores(t, h, c.restoreOn(t, h, c.backUpForNewHosts(t, program)), 10)
	b, err := backupfile.Open(t.Context(), c.backUp(t, h), backupfile.Options{})
	must(t, err)
	defer b.Close()
	_, parts, err := rebuild.Read(t.Context(), b, io.Discard)
	must(t, err)
	if lost, err := parts.Write(t.TempDir(), []net.IP{h.address.AsSlice()}, time.Now()); len(lost) != 1 || lost[0] != c.hosts[1].address.String() {
		t.Errorf("lost are %v: %v", lost, err)
	}
}

// R17.6
func TestAnOverrideAnswersOnlyItsOwnRefusal(t *testing.T) {
	t.Parallel()
	c, foreign := startAsPods(t, 1), startAsPods(t, 1)
	for i, each := range []*cluster{c, foreign} {
		each.store(t, each.hosts[0], "/kubernetes.io/config.openshift.io/clusterversions/version", fmt.Sprintf(`{"status":{"desired":{"version":"4.%d"}}}`, i))
	}
	config := c.restoreOn(t, c.hosts[0], foreign.backUp(t, foreign.hosts[0]))
	dryRunSays(t, config, "--override BackupOfAnotherCluster", "--override BackupOfAnotherRelease", "oc etcd rebuild")
	resources := t.TempDir()
	must(t, os.Mkdir(filepath.Join(resources, "kube-apiserver-pod-1"), 0o700))
	if err := config.ReplaceKeys(t.Context(), resources, func() error { return nil }); err == nil || !strings.Contains(err.Error(), "another cluster") {
		t.Errorf("replacing the keys: %v", err)
	}
	config.Override = []string{"RestoreWaitsForHost"}
	refuses(t, config, "does not take")
	config.Override = []string{"BackupOfAnotherCluster"}
	refuses(t, config, "--override BackupOfAnotherRelease")
	config.Override = append(config.Override, "BackupOfAnotherRelease")
	dryRunSays(t, config, "cluster-restore.sh "+config.Backup+"/snapshot_")
}

// R17.1, R17.11
func TestTheMembersOwnListCorrectsTheRecord(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 2)
	h, other, members := c.hosts[0], c.hosts[1], c.Endpoints()
	c.put(t, h, 0, 10)
	c.commit(t, h)
	config := c.restoreOn(t, h, c.backUp(t, h))
	other.process.Kill()
	h.learns(t, memberstart.Cluster{Endpoints: []string{h.url(clientPort)}, Arbiters: []string{h.name}})
	dryRunSays(t, config, "add --lost "+other.name, "--override OnlyArbiterLeft")
	h.process.Kill()
	config.Lost, members = []string{other.name}, append(members, c.addHost(t).url(clientPort))
	h.learns(t, memberstart.Cluster{Endpoints: members})
	refuses(t, config, "add --lost")
	h.learns(t, memberstart.Cluster{Endpoints: members, Listed: true})
	dryRunSays(t, config, "To restore exactly this data")
	// Two that it has missed could be a quorum.
	h.learns(t, memberstart.Cluster{Endpoints: append(members, c.addHost(t).url(clientPort)), Listed: true})
	refuses(t, config, "add --lost")
}

// R17.2
func TestTheClockStandsInForRecordsThatAreGone(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	config, stale := c.restoreOn(t, h, c.backUp(t, h)), t.TempDir()
	h.process.Kill()
	must(t, os.CopyFS(stale, os.DirFS(h.data())))
	must(t, os.RemoveAll(h.data()))
	behind := config
	behind.Now = func() time.Time { return time.Now().Add(-3 * time.Hour) }
	dryRunSays(t, behind, "nothing was changed", "--override ClockBehindData")
	behind.Override = []string{"ClockBehindData"}
	dryRunSays(t, behind, "WARNING: this host's clock shows", "#if-clients-miss-changes", "To restore exactly this data")

	// The restored data is lost at once, and a disk returns that has been off since before the restore.
	c.restores(t, h, config, 10)
	c.put(t, h, 10, 30)
	_, seen := c.countAt(t, h)
	h.process.Kill()
	must(t, errors.Join(os.RemoveAll(h.data()), os.CopyFS(h.data(), os.DirFS(stale))))
	record := memberstart.Revision{MaxRevision: 11, Created: time.Now().Add(-10 * time.Minute)}
	must(t, files.WriteJSON(t.Context(), filepath.Join(h.data(), memberstart.RevisionFile), record))
	if c.restores(t, h, config, 10); c.watchFrom(t, h, seen).CompactRevision <= seen {
		t.Errorf("a client at revision %d does not read anew", seen)
	}
}

// R17.1
func TestAnotherClusterAtAnOldAddressIsLeftAlone(t *testing.T) {
	t.Parallel()
	c, foreign := startAsPods(t, 1), startAsPods(t, 1)
	h, stranger := c.hosts[0], foreign.hosts[0]
	c.put(t, h, 0, 10)
	foreign.put(t, stranger, 0, 3)
	config := c.restoreOn(t, h, c.backUp(t, h))
	h.process.Kill()
	h.learns(t, memberstart.Cluster{Endpoints: []string{h.url(clientPort), stranger.url(clientPort)}})
	config.Lost, config.Force = []string{stranger.address.String()}, true
	refuses(t, config, "--override RestoreFindsStranger")
	config.Override = []string{"RestoreFindsStranger"}
	c.restores(t, h, config, 10)
	if count, _ := foreign.countAt(t, stranger); count != 3 {
		t.Errorf("the other cluster has %d keys", count)
	}
}
