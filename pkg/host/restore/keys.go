package restore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// missingKeys returns those of the needed keys that this host's API server lacks, and the keys that the backup has.
func (r *restoring) missingKeys() (missing, archived []string) {
	needed := r.contents.EncryptionKeys
	if len(needed) == 0 {
		return nil, nil
	}
	own, _, err := hostEncryption(r.resources())
	saved, unread := r.backup.Encryption()
	// A damaged archive has a refusal of its own.
	if !errors.Is(unread, backupfile.ErrArchive) {
		err = errors.Join(err, unread)
	}
	if err != nil {
		r.refuse(reason.Finding{Reason: reason.EncryptionKeysUnreadable, Other: err.Error()})
		return nil, nil
	}
	archived = namesOf(saved.Keys())
	for _, name := range needed {
		if !slices.ContainsFunc(own.Keys(), func(k backupfile.Key) bool {
			return k.Name == name && (!slices.Contains(archived, name) || slices.Contains(saved.Keys(), k))
		}) {
			missing = append(missing, name)
		}
	}
	return missing, archived
}

func namesOf(keys []backupfile.Key) (names []string) {
	for _, k := range keys {
		names = append(names, k.Name)
	}
	return names
}

// apiServerDirectory returns the directory with the files of this host's API server; empty if there is none.
// OpenShift's older restore procedure moves the manifest away, and then the newest revision counts.
func apiServerDirectory(resources string) string {
	const prefix = "kube-apiserver-pod-"
	revision := 0
	manifest, _ := os.ReadFile(filepath.Join(resources, "..", "manifests", "kube-apiserver-pod.yaml"))
	if found := regexp.MustCompile("/" + prefix + `(\d+)`).FindSubmatch(manifest); found != nil {
		revision, _ = strconv.Atoi(string(found[1]))
	} else {
		names, _ := fs.Glob(os.DirFS(resources), prefix+"*")
		for _, name := range names {
			number, _ := strconv.Atoi(strings.TrimPrefix(name, prefix))
			revision = max(revision, number)
		}
	}
	if revision == 0 {
		return ""
	}
	return filepath.Join(resources, prefix+strconv.Itoa(revision))
}

// hostEncryption returns the configuration of this host's API server, and its path; no path if there is no API server.
func hostEncryption(resources string) (e backupfile.Encryption, file string, err error) {
	directory := apiServerDirectory(resources)
	if directory == "" {
		return e, "", nil
	}
	file = filepath.Join(directory, backupfile.EncryptionFile)
	text, err := os.ReadFile(file)
	if err == nil {
		err = yaml.Unmarshal(text, &e)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return e, file, fmt.Errorf("read %s: %w", file, err)
	}
	return e, file, nil
}

// AddKeys adds the encryption keys of the newest backup in a directory.
//
// Deprecated: Use Config.AddKeys.
func AddKeys(ctx context.Context, directory, resources string, restart func() error, out io.Writer) error {
	return Config{Backup: directory, Out: out}.AddKeys(ctx, resources, restart)
}

// AddKeys lets this host's API server read with the encryption keys of c.Backup, and restarts it.
// The key that it writes with stays the same, so the present data remains readable on all hosts.
func (c Config) AddKeys(ctx context.Context, resources string, restart func() error) error {
	return c.takeKeys(ctx, resources, restart, false)
}

// ReplaceKeys gives this host's API server the encryption keys of c.Backup and no others, and restarts it. It may then
// be unable to read the present data.
func (c Config) ReplaceKeys(ctx context.Context, resources string, restart func() error) error {
	return c.takeKeys(ctx, resources, restart, true)
}

func (c Config) takeKeys(ctx context.Context, resources string, restart func() error, replace bool) error {
	if err := c.checkOverrides(); err != nil {
		return err
	}
	r := c.begin()
	defer r.client.Close()
	b, err := r.open(ctx)
	if err != nil {
		return err
	}
	r.backup, b = *b, &r.backup
	defer b.Close()
	saved, err := b.Encryption()
	if err != nil {
		return err
	}
	// The keys of a damaged snapshot may be needed for other data, and then its manifest tells the cluster.
	if r.contents, err = b.Check(ctx, nil); err != nil && (replace || ctx.Err() != nil) {
		return err
	} else if err != nil {
		fmt.Fprintf(c.Out, "WARNING: only a manifest can show that these are this cluster's keys: %v.\n", err)
	}
	// A backup from before encryption was on needs none.
	if len(saved.Keys()) == 0 && (!replace || len(r.contents.EncryptionKeys) > 0) {
		return fmt.Errorf("the backup %s has no encryption keys: they are in its static_kuberesources_*.tar.gz, if the cluster encrypted", b.Name())
	}
	own, file, err := hostEncryption(resources)
	if err != nil {
		return err
	}
	if file == "" {
		return fmt.Errorf("there is no kube-apiserver in %s: run this on a control-plane host, as root", resources)
	}
	if err := r.approveKeys(ctx, replace); err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	if err := files.Make(resources, filepath.Dir(file)); err != nil {
		return err
	}
	if replace {
		// The present data needs these keys. A second call must not overwrite them.
		former := file + ".replaced"
		if err := os.Link(file, former); err != nil && !errors.Is(err, fs.ErrExist) && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		fmt.Fprintf(c.Out, "The previous keys stay in %s.\n", former)
		if own = own.Plain(); len(saved.Keys()) > 0 {
			own = saved
		}
	} else {
		own.Add(saved)
	}
	if err := files.WriteJSON(ctx, file, own); err != nil {
		return err
	}
	if err := restart(); err != nil {
		return fmt.Errorf("the keys were added; stop the kube-apiserver container with crictl so that it reads them: %w", err)
	}
	fmt.Fprintf(c.Out, "%s now has the keys of %s, and the API server on this host restarts.\n", file, b.Name())
	return nil
}

// approveKeys refuses the keys of another cluster, and asks before the present ones are replaced.
func (r *restoring) approveKeys(ctx context.Context, replace bool) error {
	// The deprecated AddKeys knows no host.
	if r.HostFolder != "" {
		if err := r.readState(ctx); err != nil {
			return err
		}
		r.checkCluster(r.identity(ctx))
	}
	if err := refusal(r.refused); err != nil || !replace || r.Confirm == nil {
		return err
	}
	fmt.Fprintf(r.Out, "The API server on this host restarts with only the keys of %s. It may not work until you restore.\n", r.backup.Name())
	return r.Confirm(ctx)
}
