package backup

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
)

// List returns the backups in the subdirectories of the hourly backups' directory. It reads only their manifests.
func List(c Config, folder string) backupfile.List {
	var l backupfile.List
	trial := readStatus(c.statusFolder(folder)).Trial
	for _, name := range append(trial.Earlier, trial.Proved) {
		if made, err := time.Parse(nameLayout, name); err == nil {
			l.Proved = append(l.Proved, backupfile.ID{Node: c.Node, Time: made})
		}
	}
	hourly, err := ours(folder)
	if err != nil {
		l.Problems = append(l.Problems, c.Node+": "+err.Error())
	}
	kinds := map[string]string{}
	for _, b := range hourly {
		kinds[b.Manifest.Name] = backupfile.Hourly
	}
	kinds[decide.BeforeUpgrade(list(hourly, "")).Name] = backupfile.BeforeUpgrade
	// Those of a schedule are one level deeper.
	for _, directory := range append(namesIn(folder, "[^.]*"), namesIn(folder, "[^.]*/[^.]*")...) {
		found, err := Find(filepath.Join(folder, directory))
		if err != nil {
			l.Problems = append(l.Problems, c.Node+": "+err.Error())
		}
		for _, b := range found {
			entry := b.listed()
			if entry.Node = c.Node; kinds[directory] != "" {
				entry.Kind = kinds[directory]
			}
			l.Backups = append(l.Backups, entry)
		}
	}
	if l.Segments, err = journal.List(filepath.Join(folder, journal.Directory)); err != nil {
		l.Problems = append(l.Problems, c.Node+": "+err.Error())
	}
	l.Restorable = journal.Spans(basesOf(hourly), l.Segments, c.Node)
	return l
}

func (b Backup) listed() backupfile.Entry {
	entry := backupfile.Entry{Kind: backupfile.Requested, Location: b.Folder, Stale: strings.Contains(b.Snapshot, doubtful)}
	if b.Manifest != nil {
		entry.Time, entry.Bytes, entry.LacksKeys = b.Manifest.Time, b.bytes(), b.Manifest.lacksKeys()
		entry.Cluster, entry.Revision = b.Manifest.Cluster, b.Manifest.Revision
	} else if info, err := os.Stat(filepath.Join(b.Folder, b.Snapshot)); err == nil {
		entry.Time, entry.Bytes = info.ModTime().UTC(), info.Size()
	}
	return entry
}

// ListOffsite returns the copies in the bucket; none if copies are switched off.
func ListOffsite(ctx context.Context, c Config) (l backupfile.List, err error) {
	settings, err := c.offsiteSettings()
	if settings == nil {
		return l, err
	}
	store, err := offsite.Open(settings)
	if err != nil {
		return l, err
	}
	defer store.Close()
	// Somebody is waiting.
	store.IdleTimeout = 10 * time.Second
	copies, err := store.List(ctx, c.Now())
	l = backupfile.ListOf(copies)
	l.Restorable = offsite.Restorable(copies, readStatus(c.StatusFolder).Journal.Offsite)
	return l, err
}
