package backup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// Offsite is what a host reports about off-site copies. It is zero while they are switched off, and on an arbiter.
type Offsite struct {
	// Newest is the last copy that this host has read back, or of which it has found another host's receipt.
	Newest offsite.Copy `json:"newest,omitzero"`
	Outcome
}

// Failed reports whether the last upload has failed.
func (o Offsite) Failed() bool { return o.Reason != "" && o.Reason != reason.OffsiteCopyCurrent }

// offsiteSettings returns nil if copies are switched off.
func (c Config) offsiteSettings() (offsite.Settings, error) {
	settings, err := offsite.ReadSettings(filepath.Join(c.Kubernetes, resourcesFolder, offsite.HostDirectory))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return settings, err
}

// switchedOn returns when the Secret was created; zero if there is none. Older backups are not copied, because
// restoring one of them would switch copies off.
func switchedOn(settings offsite.Settings) time.Time {
	since, _ := time.Parse(time.RFC3339, settings[offsite.Since])
	return since
}

// uploader copies the newest hourly backup off site (rule R16.7).
type uploader struct {
	Config
	folder string
	// backup and settings are those of the last attempt, and retry is when to repeat it. After a success, that
	// checks whether the copy is still there.
	backup   string
	settings offsite.Settings
	retry    time.Time
}

// run has a goroutine of its own, so that no store can hold up a backup.
func (u *uploader) run(ctx context.Context, wake <-chan struct{}) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-wake:
		case <-time.After(checkEvery):
		}
		if err := u.uploadIfDue(ctx); err != nil {
			u.logger().Error("cannot report on off-site copies", "error", err)
		}
	}
}

func (u *uploader) uploadIfDue(ctx context.Context) error {
	status := readStatus(u.statusFolder(u.folder))
	settings, err := u.offsiteSettings()
	switch newest := status.Newest; {
	case err != nil:
		return u.report(ctx, offsite.Copy{}, newest, err)
	case settings == nil || u.isArbiter():
		if u.settings = nil; status.Offsite == (Offsite{}) {
			return nil
		}
		return u.updateStatus(ctx, u.folder, func(s *Status) { s.Offsite = Offsite{} })
	case newest == nil || newest.Time.Before(switchedOn(settings)):
		return nil
	case newest.Name == u.backup && maps.Equal(settings, u.settings) && u.Now().Before(u.retry):
		return nil
	}
	made, err := u.upload(ctx, settings, status.Newest, status.Journal.Offsite.From)
	if ctx.Err() != nil {
		return nil
	}
	u.backup, u.settings, u.retry = status.Newest.Name, settings, u.Now().Add(timeouts.UploadRetry)
	return u.report(ctx, made, status.Newest, err)
}

// isArbiter reports whether the host runs no API server by design. Its backups lack that server's keys and files.
func (c Config) isArbiter() bool {
	var cluster start.Cluster
	_ = files.ReadJSON(filepath.Join(c.Kubernetes, resourcesFolder, "etcd-host", start.ClusterFile), &cluster)
	return slices.Contains(cluster.Arbiters, c.Node)
}

func (u *uploader) upload(ctx context.Context, settings offsite.Settings, m *Manifest, journalSince time.Time) (offsite.Copy, error) {
	if settings[offsite.RolledBack] != "" {
		return offsite.Copy{}, offsite.ErrRolledBack
	}
	store, err := offsite.Open(settings)
	if err != nil {
		return offsite.Copy{}, err
	}
	defer store.Close()
	return Backup{Folder: filepath.Join(u.folder, m.Name), Manifest: m}.upload(ctx, store, u.Node, journalSince)
}

// Upload copies an unencrypted backup with a manifest to a store, unless a copy of the same hour stands in for it.
func (b Backup) Upload(ctx context.Context, store *offsite.Store, node string) (offsite.Copy, error) {
	return b.upload(ctx, store, node, time.Time{})
}

func (b Backup) upload(ctx context.Context, store *offsite.Store, node string, journalSince time.Time) (offsite.Copy, error) {
	name := backupfile.ManifestFile(b.Manifest.Name)
	manifest, err := os.ReadFile(filepath.Join(b.Folder, name))
	if err != nil {
		return offsite.Copy{}, err
	}
	sum := sha256.Sum256(manifest)
	all := map[string]File{name: {Bytes: int64(len(manifest)), SHA256: hex.EncodeToString(sum[:])}}
	maps.Copy(all, b.Manifest.Files)
	upload := offsite.Backup{
		Time: b.Manifest.Time, Node: node, Cluster: b.Manifest.Cluster, Revision: b.Manifest.Revision, LacksKeys: b.Manifest.lacksKeys(),
		JournalSince: journalSince,
	}
	// All files are opened first, so that the backup may be pruned meanwhile.
	for _, name := range slices.Sorted(maps.Keys(all)) {
		file, err := os.Open(filepath.Join(b.Folder, name))
		if err != nil {
			return offsite.Copy{}, err
		}
		defer file.Close()
		defer forget(file)
		upload.Files = append(upload.Files, offsite.File{Name: name, Bytes: all[name].Bytes, SHA256: all[name].SHA256, Content: file})
	}
	return store.Upload(ctx, upload)
}

// report records what became of the upload of a backup, and logs it if that is news.
func (u *uploader) report(ctx context.Context, made offsite.Copy, m *Manifest, failure error) error {
	finding := reason.Finding{Reason: reason.OffsiteCopyCurrent, Subject: made.URL}
	if failure != nil {
		finding = reason.Finding{Reason: OffsiteReason(failure), Other: failure.Error()}
	} else if made.LacksKeys {
		finding = m.aboutKeys()
	}
	return u.updateStatus(ctx, u.folder, func(s *Status) {
		before := s.Offsite
		if s.Offsite.Outcome = say(finding, nil); made.URL != "" && !made.LacksKeys {
			s.Offsite.Newest = made
		}
		if s.Offsite.Failed() {
			u.logger().Warn(s.Offsite.Message, "reason", s.Offsite.Reason, "remedy", s.Offsite.Remedy)
		} else if s.Offsite.Outcome != before.Outcome {
			u.logger().Info("this hour's backup is off site", "url", made.URL)
		}
	})
}

// OffsiteReason returns the Reason for an error of a store.
func OffsiteReason(err error) reason.Reason {
	return [...]reason.Reason{
		offsite.SettingsInvalid:      reason.OffsiteSettingsInvalid,
		offsite.CertificateUntrusted: reason.OffsiteCertificateUntrusted,
		offsite.StoreFull:            reason.OffsiteStoreFull,
		offsite.AccessDenied:         reason.OffsiteAccessDenied,
		offsite.CopyAltered:          reason.OffsiteCopyAltered,
		offsite.StoreUnreachable:     reason.OffsiteStoreUnreachable,
		offsite.StoreSlow:            reason.OffsiteStoreSlow,
		offsite.DirectoryShared:      reason.OffsiteDirectoryShared,
		offsite.SettingsRolledBack:   reason.OffsiteSettingsRolledBack,
		offsite.UploadFailed:         reason.OffsiteUploadFailed,
	}[offsite.Cause(err)]
}

// metrics has no series while copies are switched off.
func (o Offsite) metrics() (text string) {
	const gauge = "# HELP %[1]s %[2]s.\n# TYPE %[1]s gauge\n%[1]s%[3]s %[4]d\n"
	if !o.Newest.Time.IsZero() {
		text += fmt.Sprintf(gauge, "openshift_etcd_last_offsite_backup_timestamp_seconds",
			"Time of the newest backup of which this host knows an off-site copy", "", o.Newest.Time.Unix())
	}
	if o.Failed() {
		text += fmt.Sprintf(gauge, "openshift_etcd_offsite_backup_failed",
			"1 if this host's last off-site upload failed; the label has the reason", fmt.Sprintf("{reason=%q}", o.Reason), 1)
	}
	return text
}
