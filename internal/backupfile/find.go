package backupfile

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/unpack"
)

// SnapshotFile returns the file name of the snapshot of the backup with a name.
func SnapshotFile(name string) string { return "snapshot_" + name + ".db" }

// ArchiveFile returns the file name of its archive of static pods.
func ArchiveFile(name string) string { return "static_kuberesources_" + name + ".tar.gz" }

// ManifestFile returns the file name of its manifest.
func ManifestFile(name string) string { return "backup_" + name + ".json" }

const (
	compressed  = `\.(?:gz|zst|xz|bz2)`
	maxManifest = 16 << 20
)

// The first group of each is the backup's name. The stock restore script leaves snapshot.db, which has none.
var (
	snapshotName = regexp.MustCompile(`^snapshot(?:_(.*))?\.db(?:` + compressed + `|\.age|\.zip)*$`)
	archiveName  = regexp.MustCompile(`^static_kuberesources_(.*)\.tar(?:` + compressed + `|\.age)*$`)
	manifestName = regexp.MustCompile(`^backup_(.*)\.json(?:` + compressed + `)*$`)
)

// Found is the files of one backup.
type Found struct {
	Directory string
	// Snapshot and Archive are file names. Archive is empty if there is none.
	Snapshot, Archive string
	// Manifest is nil for a bare snapshot, and for a backup of the stock operator.
	Manifest *Manifest

	name string
}

// Manifest is the part of backup_NAME.json that a backup is chosen by and checked against.
type Manifest struct {
	Time           time.Time
	Doubt, Cluster string
	Revision       int64
	Keys           int
	MissingKeys    []string
	Files          map[string]File
	// JSON is the whole manifest.
	JSON []byte `json:"-"`
}

// listing has the files in a directory by the name of their backup; the plain form if there are several.
type listing struct {
	directory                      string
	snapshots, archives, manifests map[string]string
}

// list takes a directory that cannot be read for an empty one.
func list(directory string) listing {
	entries, _ := os.ReadDir(directory)
	matching := func(pattern *regexp.Regexp) map[string]string {
		files := map[string]string{}
		for _, entry := range slices.Backward(entries) {
			if match := pattern.FindStringSubmatch(entry.Name()); match != nil {
				files[match[1]] = entry.Name()
			}
		}
		return files
	}
	return listing{directory, matching(snapshotName), matching(archiveName), matching(manifestName)}
}

// formerName returns the name of the backup whose snapshot was renamed: the only one that lacks it. Otherwise it is empty.
func (l listing) formerName() (former string) {
	for _, files := range []map[string]string{l.archives, l.manifests} {
		for name := range files {
			if l.snapshots[name] != "" || name == former {
				continue
			}
			if former != "" {
				return ""
			}
			former = name
		}
	}
	return former
}

// beside returns the files that belong to a snapshot.
func (l listing) beside(snapshot string) (Found, error) {
	f := Found{Directory: l.directory, Snapshot: snapshot, name: l.formerName()}
	if match := snapshotName.FindStringSubmatch(snapshot); match != nil && match[1] != "" {
		f.name = match[1]
	}
	if f.Archive = l.archives[f.name]; l.manifests[f.name] == "" {
		return f, nil
	}
	f.Manifest = &Manifest{}
	path := filepath.Join(l.directory, l.manifests[f.name])
	text, err := new(unpack.Walker).File(path).Text(maxManifest)
	if err == nil {
		defer text.Close()
		f.Manifest.JSON, err = io.ReadAll(text)
	}
	if err = cmp.Or(err, json.Unmarshal(f.Manifest.JSON, f.Manifest)); err != nil {
		return Found{}, fmt.Errorf("read %s: %w; copy it again, or move it away to go on without it", path, err)
	}
	return f, nil
}

// Find returns the backups in a directory, sorted by name. It reads only their manifests.
func Find(directory string) (all []Found, err error) {
	l := list(directory)
	for _, snapshot := range slices.Sorted(maps.Values(l.snapshots)) {
		f, err := l.beside(snapshot)
		if err != nil {
			return nil, err
		}
		all = append(all, f)
	}
	return all, nil
}

// newestIn returns the backup with the latest data in a directory.
func newestIn(directory string, log io.Writer) (Found, error) {
	all, err := Find(directory)
	if err != nil {
		return Found{}, err
	}
	if len(all) == 0 {
		return Found{}, whyNone(directory)
	}
	newest := all[len(all)-1]
	for _, f := range all {
		// Names come from a clock, which may have gone back.
		if m, last := f.Manifest, newest.Manifest; m != nil && last != nil && m.Cluster == last.Cluster && m.Revision > last.Revision {
			newest = f
		}
	}
	if len(all) > 1 {
		fmt.Fprintf(log, "Using %s, the newest of %d backups. Name a snapshot file to use another.\n",
			keyspace.Printable(newest.Snapshot), len(all))
	}
	return newest, nil
}

func whyNone(directory string) error {
	entries, err := os.ReadDir(directory)
	if err != nil {
		return err
	}
	var below []string
	for _, entry := range slices.Backward(entries) {
		if len(list(filepath.Join(directory, entry.Name())).snapshots) > 0 {
			below = append(below, keyspace.Printable(entry.Name()))
		}
	}
	if len(below) > 0 {
		return fmt.Errorf("there is no backup in %s, but in its subdirectories: name one of them (%s)", directory, keyspace.Some(below, 5))
	}
	return fmt.Errorf("there is no backup in %s, since there is no snapshot_*.db: "+
		"name a backup's directory, or the snapshot file itself", directory)
}
