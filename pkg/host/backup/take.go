package backup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"filippo.io/age"
	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

const (
	// unfinished begins the name of a folder with files that do not count yet, or no more.
	unfinished = ".etcd-backup-"
	// snapshotTimeout is how long a member may take for its database, beyond a slow disk's time. Until then
	// it cannot use the space of what is deleted.
	snapshotTimeout = 15 * time.Minute
	// piece is how much is written before it is brought to the disk. Etcd's own writes would wait for much more at once.
	piece = 8 << 20
	// large is the size of a database that takes long enough to verify for that to be announced.
	large = 256 << 20
)

// Config says what is backed up.
type Config struct {
	// Endpoint is a client URL of the member on this host, and TLS are the files to speak with it.
	Endpoint string
	TLS      etcdclient.TLSFiles
	// Node is the name of this host in lists and in the names of off-site copies.
	Node string
	// DataDirectory is etcd's, for a member that does not run.
	DataDirectory string
	// Kubernetes is /etc/kubernetes of the host.
	Kubernetes string
	// KubeletDisk is any path on the disk whose free space the kubelet watches.
	KubeletDisk string
	// DiskBytes makes a larger disk count as one of this size, for a host that shares it with others; 0 for its real size.
	DiskBytes int64
	// StatusFolder gets StatusFile, so that its readers need no access to backups. If empty, it is the folder with them.
	StatusFolder string
	// EncryptFor are the public keys of those who may read what Take and TakeForSchedule make; none for no encryption.
	EncryptFor []age.Recipient
	// Restore restores a backup into a folder that does not exist yet, and has etcd serve it there to nobody else. An error says what is
	// wrong with it. Only Keep needs it.
	Restore func(ctx context.Context, b Backup, folder string) error
	// TryEvery is the time between two of these trials; zero for a day.
	TryEvery time.Duration
	// Journal makes Keep record all changes. Without it, Keep deletes the journal.
	Journal bool
	// Now returns the time of a backup.
	Now func() time.Time
	// Log takes a line for each step.
	Log io.Writer
}

// Take makes the backup that a person asks for, in a folder that may hold other files. It works without quorum and without etcd;
// then the backup is marked.
func Take(ctx context.Context, c Config, folder string) (Backup, error) {
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS})
	defer client.Close()
	from, err := c.findSource(ctx, client)
	if err == nil {
		err = c.checkRequested(from, folder)
	}
	if err != nil {
		return Backup{}, err
	}
	made, err := c.take(ctx, from.compared(ctx), folder, false)
	if err == nil {
		c.warnIfTight(from, folder)
	}
	return made, err
}

// take leaves nothing behind of a backup that fails.
func (c Config) take(ctx context.Context, from source, folder string, scheduled bool) (Backup, error) {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return Backup{}, fmt.Errorf("create the backup directory: %w", err)
	}
	// Others may ask for one at the same time.
	lock, err := files.Lock(folder)
	if err != nil {
		return Backup{}, fmt.Errorf("wait for other backups: %w", err)
	}
	defer lock.Close()
	t := taking{Config: c, from: from, folder: folder}
	t.manifest.Scheduled = scheduled
	defer t.forgetHidden()
	if err := t.run(ctx); err != nil {
		return Backup{}, errors.Join(err, clean(folder))
	}
	return t.result, nil
}

// taking is a backup that is being made.
type taking struct {
	Config
	from source
	// folder gets the backup. Its files are in work until it counts.
	folder, work string
	// resources and snapshot are the paths of the plain files: in work, or those of hidden files if they will be encrypted.
	resources, snapshot string
	hidden              []*os.File
	manifest            Manifest
	result              Backup
}

// run makes the steps. It can be ended before each of them, and what it leaves then is what a power cut leaves.
func (t *taking) run(ctx context.Context) error {
	for _, step := range []struct {
		what string
		do   func(context.Context) error
	}{
		{"clean up after an earlier backup", func(context.Context) error { return clean(t.folder) }},
		{"begin a backup", t.begin},
		{"save the files of static pods", t.saveResources},
		{"save the database", t.saveDatabase},
		{"read the backup again", t.readAgain},
		{"look for its encryption keys", t.findKeys},
		{"encrypt the backup", func(context.Context) error { return t.encrypt() }},
		{"write the manifest", t.writeManifest},
		{"finish the backup", t.publish},
	} {
		err := ctx.Err()
		if err == nil {
			err = step.do(ctx)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", step.what, err)
		}
	}
	return nil
}

// begin finds a name that is free. Several backups may be made within a second.
func (t *taking) begin(context.Context) error {
	if err := t.checkEncryption(); err != nil {
		return err
	}
	t.manifest.Files = map[string]File{}
	t.manifest.Cluster = strconv.FormatUint(t.from.header.ClusterID, 16)
	t.manifest.Member = t.from.header.Member.String()
	mark := ""
	if doubt := decide.Doubt(t.from.Member); doubt.Reason != "" {
		t.manifest.Doubt, mark = doubt.Reason, doubtful
		fmt.Fprintf(t.Log, "WARNING: this backup may be stale: %s\n", doubt.Message())
	}
	for at := t.Now().UTC().Truncate(time.Second); ; at = at.Add(time.Second) {
		name := at.Format(nameLayout) + mark
		t.manifest.Name, t.manifest.Time = name, at
		t.result = Backup{Folder: t.folder, Snapshot: backupfile.SnapshotFile(name), Resources: backupfile.ArchiveFile(name)}
		if !has(t.folder, t.result.Snapshot) && !files.Exists(filepath.Join(t.folder, name)) {
			break
		}
	}
	t.work = filepath.Join(t.folder, unfinished+t.manifest.Name)
	if err := os.Mkdir(t.work, 0o700); err != nil {
		return err
	}
	t.resources, t.snapshot = filepath.Join(t.work, t.result.Resources), filepath.Join(t.work, t.result.Snapshot)
	if len(t.EncryptFor) > 0 {
		return t.hide()
	}
	return nil
}

func (t *taking) saveResources(context.Context) error {
	err := t.write(t.resources, func(to io.Writer) (err error) {
		t.manifest.StaticPods, err = archive(t.Kubernetes, to, t.Log)
		return err
	})
	if err == nil {
		t.manifest.Files[t.result.Resources], err = backupfile.DescribeFile(t.resources)
	}
	return err
}

func (t *taking) saveDatabase(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, snapshotTimeout+facts.SlowReadTime(t.from.database))
	defer cancel()
	saved := progress.Bytes(t.Log, "saving the database", t.from.database)
	defer saved.Stop()
	return t.write(t.snapshot, func(to io.Writer) error { return t.from.copy(ctx, io.MultiWriter(to, saved)) })
}

// readAgain reads what is on the disk: write leaves nothing of it in memory.
func (t *taking) readAgain(ctx context.Context) error {
	if t.from.database >= large {
		fmt.Fprintln(t.Log, "  verifying the snapshot")
	}
	file, err := os.Open(t.snapshot)
	if err != nil {
		return err
	}
	defer file.Close()
	defer forget(file)
	t.manifest.Contents, t.manifest.Files[t.result.Snapshot], err = backupfile.ReadSnapshot(ctx, t.snapshot)
	return err
}

// findKeys notes the keys that the snapshot needs and the archive lacks. A configuration that cannot be read has none.
func (t *taking) findKeys(context.Context) error {
	if len(t.manifest.EncryptionKeys) == 0 {
		return nil
	}
	archive := backupfile.Found{Directory: filepath.Dir(t.resources), Archive: filepath.Base(t.resources)}
	saved, _ := backupfile.Backup{Found: archive}.Encryption()
	for _, name := range t.manifest.EncryptionKeys {
		if !slices.ContainsFunc(saved.Keys(), func(k backupfile.Key) bool { return k.Name == name }) {
			t.manifest.MissingKeys = append(t.manifest.MissingKeys, name)
		}
	}
	if t.manifest.lacksKeys() {
		fmt.Fprintf(t.Log, "WARNING: %s\n", t.manifest.aboutKeys().Message())
	}
	return nil
}

func (t *taking) writeManifest(context.Context) error {
	content, err := json.MarshalIndent(t.manifest, "", "  ")
	if err != nil {
		return err
	}
	t.result.Manifest = &t.manifest
	return t.write(filepath.Join(t.work, backupfile.ManifestFile(t.manifest.Name)), func(to io.Writer) error {
		_, err := to.Write(append(content, '\n'))
		return err
	})
}

// publish makes the backup count. One of the host gets a folder of its own. For a person the files go beside others, the
// snapshot last: scripts take the newest.
func (t *taking) publish(ctx context.Context) error {
	if err := files.Sync(t.work); err != nil {
		return err
	}
	if t.manifest.Scheduled {
		t.result.Folder = filepath.Join(t.folder, t.manifest.Name)
		return errors.Join(os.Rename(t.work, t.result.Folder), files.Sync(t.folder))
	}
	for _, name := range []string{backupfile.ManifestFile(t.manifest.Name), t.result.Resources, t.result.Snapshot} {
		err := ctx.Err()
		if err == nil {
			err = errors.Join(os.Rename(filepath.Join(t.work, name), filepath.Join(t.folder, name)), files.Sync(t.folder))
		}
		if err != nil {
			return err
		}
	}
	return os.Remove(t.work)
}

// write makes a file of the backup, and brings it to the disk.
func (t *taking) write(path string, content func(io.Writer) error) error {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	paced := &steady{file: file}
	err = content(paced)
	if err = cmp.Or(err, paced.wait()); err == nil {
		err = file.Sync()
	}
	forget(file)
	return errors.Join(err, file.Close())
}

// forget drops a file from memory, which is better used for etcd's own.
func forget(file *os.File) { _ = unix.Fadvise(int(file.Fd()), 0, 0, unix.FADV_DONTNEED) }

// steady writes piece by piece. One piece is synced while the next is received.
type steady struct {
	file    *os.File
	pending int
	syncing sync.WaitGroup
	err     error
}

// wait returns the result of the last sync.
func (s *steady) wait() error {
	s.syncing.Wait()
	return s.err
}

func (s *steady) Write(content []byte) (int, error) {
	n, err := s.file.Write(content)
	if s.pending += n; err == nil && s.pending >= piece {
		if s.pending, err = 0, s.wait(); err == nil {
			s.syncing.Go(func() { s.err = unix.Fdatasync(int(s.file.Fd())) })
		}
	}
	return n, err
}

// clean removes what is left of backups that were not finished, or were being deleted.
func clean(folder string) (err error) {
	for _, rest := range namesIn(folder, unfinished+"*") {
		name := strings.TrimPrefix(rest, unfinished)
		// Without its snapshot a backup does not count.
		if !has(folder, backupfile.SnapshotFile(name)) {
			for _, part := range []string{backupfile.ManifestFile(name), backupfile.ArchiveFile(name), backupfile.ArchiveFile(name) + encrypted} {
				err = errors.Join(err, os.RemoveAll(filepath.Join(folder, part)))
			}
		}
		err = errors.Join(err, os.RemoveAll(filepath.Join(folder, rest)))
	}
	return err
}
