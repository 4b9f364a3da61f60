package rebuild

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
)

const (
	recordFile = "rebuild.json"
	// work has the installer's pod and its input on the host.
	work = resources + "/etcd-rebuild"
)

var (
	//go:embed rebuild.sh
	script []byte
	//go:embed ignition.sh
	ignitionScript []byte
	//go:embed restore.sh
	restoreScript []byte
	//go:embed pod.yaml
	installerPod string
)

// record is what Finish needs to know of the backup.
type record struct {
	Made     time.Time `json:"made"`
	Revision int64     `json:"revision"`
	// Nodes are the lost ones.
	Nodes map[string]types.UID `json:"nodes"`
	// First are the addresses of all hosts that the directory was ever written for.
	First []string `json:"first,omitempty"`
	// UID is that of namespace kube-system.
	UID      string   `json:"uid,omitempty"`
	Arbiters []string `json:"arbiters,omitempty"`
	// Highest, Hosts and Clusters are all that was ever known of earlier clusters, also of rebuilt ones.
	Highest  int64    `json:"highest,omitempty"`
	Hosts    []string `json:"hosts,omitempty"`
	Clusters []string `json:"clusters,omitempty"`
}

// save replaces the record in one step.
func (r record) save(directory string) error {
	if err := write(directory, recordFile+".new", bytes.NewReader(asJSON(r))); err != nil {
		return err
	}
	return os.Rename(filepath.Join(directory, recordFile+".new"), filepath.Join(directory, recordFile))
}

// nextRecord adds this rebuild to the directory's record.
func (p *Parts) nextRecord(directory string, first net.IP, now time.Time) (record, error) {
	r, err := readRecord(directory)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return r, fmt.Errorf("read %s in %s, which lists the hosts of earlier attempts: %w; make sure that those are off, "+
			"and name a new directory", recordFile, directory, err)
	}
	if r.UID != "" && r.UID != p.contents.SystemUID {
		return r, fmt.Errorf("%s was written for another cluster: check the backup, or name a new directory", directory)
	}
	if m := p.backup.Manifest; m != nil {
		p.latestCluster, p.clusters = m.Cluster, append(p.clusters, m.Cluster)
	}
	p.addLater(now)
	r.Highest = max(restore.RebuildRevision(max(r.Highest, p.highest), now), max(p.highest, p.contents.Revision)+restore.Margin)
	r.Made, r.Revision, r.UID, r.Arbiters = now.UTC(), p.contents.Revision, p.contents.SystemUID, p.arbiters
	// A host that was prepared earlier may have been restored, so it counts as an old one.
	r.Hosts, r.Clusters = sortedSet(r.Hosts, r.First, p.hosts), sortedSet(r.Clusters, p.clusters)
	r.First, r.Nodes = sortedSet(r.First, []string{first.String()}), maps.Clone(p.nodes)
	// The arbiter that made the backup is not lost.
	maps.DeleteFunc(r.Nodes, func(name string, _ types.UID) bool { return p.ofArbiter && slices.Contains(p.arbiters, name) })
	return r, nil
}

func readRecord(directory string) (r record, err error) {
	text, err := os.ReadFile(filepath.Join(directory, recordFile))
	if err == nil {
		err = json.Unmarshal(text, &r)
	}
	return r, err
}

// CheckDirectory refuses a directory with other files than those of a rebuild.
func CheckDirectory(directory string) error {
	entries, err := os.ReadDir(directory)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if len(entries) > 0 && !slices.ContainsFunc(entries, func(e os.DirEntry) bool { return strings.TrimSuffix(e.Name(), ".new") == recordFile }) {
		return fmt.Errorf("%s has other files: name a new directory", directory)
	}
	return err
}

// isBelow reports whether a path is in a directory, whichever links lead to them.
func isBelow(path, directory string) bool {
	top, err := os.Stat(directory)
	path, _ = filepath.Abs(path)
	path, _ = filepath.EvalSymlinks(path)
	for ; err == nil && path != filepath.Dir(path); path = filepath.Dir(path) {
		if info, err := os.Stat(path); err == nil && os.SameFile(top, info) {
			return true
		}
	}
	return false
}

// Write fills a directory for a first host with these addresses, and returns the names of the hosts that are lost.
func (p *Parts) Write(directory string, addresses []net.IP, now time.Time) (lost []string, err error) {
	if len(p.Lacks) > 0 {
		return nil, fmt.Errorf("%s cannot be restored on new hosts: it lacks %s; use another backup", p.backup.Name(), strings.Join(p.Lacks, ", "))
	}
	if isBelow(p.backup.Directory, directory) || p.Location != "" && isBelow(p.Location, directory) {
		return nil, fmt.Errorf("the backup is in %s, whose files would be replaced: name another directory", directory)
	}
	if p.Drill && p.oldOperator {
		return nil, errors.New("the operator in this backup cannot be kept from uploading: block the drill's way to the bucket, and leave out --drill")
	}
	next, err := p.nextRecord(directory, addresses[0], now)
	if err != nil {
		return nil, err
	}
	var endpoints []string
	for _, host := range next.Hosts {
		endpoints = append(endpoints, "https://"+net.JoinHostPort(host, "2379"))
		if !addresses[0].Equal(net.ParseIP(host)) {
			lost = append(lost, keyspace.Printable(host))
		}
	}
	archive, err := p.archive(endpoints, addresses, now)
	if err != nil {
		return nil, err
	}
	// The restore adds the margin.
	name, predecessor := "rebuild", backupfile.Predecessor{MaxRevision: next.Highest - restore.Margin, Clusters: next.Clusters}
	predecessor.ClusterID, _ = strconv.ParseUint(p.latestCluster, 16, 64)
	if m := p.backup.Manifest; m != nil {
		if name = m.Time.UTC().Format("2006-01-02_150405"); m.Doubt == "" {
			predecessor.Time = m.Time
		}
	}
	files := map[string][]byte{
		"host/rebuild.sh": script, "host/" + backupfile.ArchiveFile(name): archive,
		"host/" + backupfile.PredecessorFile: asJSON(predecessor), "host/address": []byte(addresses[0].String() + "\n"),
		"ignition.sh": ignitionScript, "restore.sh": restoreScript, "lost": []byte(strings.Join(lost, ",") + "\n"),
	}
	for name, content := range p.ignition {
		files["ignition/"+name] = content
	}
	if p.Drill {
		files["host/drill"] = nil
	}
	if p.kubeconfig != nil {
		files["kubeconfig"] = p.kubeconfig
	}
	// The record comes first, so that a directory which is half written is known as ours.
	err = errors.Join(next.save(directory),
		os.RemoveAll(filepath.Join(directory, "host")), os.RemoveAll(filepath.Join(directory, "ignition")))
	if err != nil {
		return nil, err
	}
	snapshot, err := os.Open(p.backup.Database)
	if err != nil {
		return nil, err
	}
	defer snapshot.Close()
	err = write(directory, "host/"+backupfile.SnapshotFile(name), snapshot)
	for name, content := range files {
		err = errors.Join(err, write(directory, name, bytes.NewReader(content)))
	}
	return lost, err
}

// archive packs all that goes below /etc/kubernetes. It takes the place of the backup's own archive, whose files it has.
// The JSON files are those of host files, version 1.
func (p *Parts) archive(endpoints []string, addresses []net.IP, now time.Time) ([]byte, error) {
	files := maps.Clone(p.files)
	revision := strings.TrimPrefix(path.Base(p.revisions["etcd"]), "etcd-pod-")
	cluster := map[string]any{"endpoints": endpoints}
	if m := p.backup.Manifest; m != nil {
		cluster["id"] = m.Cluster
	}
	files[resources+"/etcd-host/started.json"] = asJSON(map[string]string{"address": addresses[0].String()})
	files[work+"/pod.yaml"] = []byte(strings.NewReplacer("OPERATOR_IMAGE", strconv.Quote(p.image), "REVISION", revision).Replace(installerPod))
	files[work+"/input/host/cluster/cluster.json"] = asJSON(cluster)
	files[work+"/input/revision/etcd-pod/pod.yaml"] = p.file("etcd", "configmaps/etcd-pod/pod.yaml")
	destination := p.Offsite.Destination()
	if p.Drill {
		destination = offsite.Drill
	}
	if destination != offsite.Off {
		// The restore records it, so that copies stop if the backup's Secret has other recipients (R16.7).
		files[work+"/input/offsite/"+offsite.RolledBack] = []byte(destination)
	}
	for bundle := range signerSecrets {
		files[work+"/input/revision/etcd-all-bundles/"+bundle] = p.bundle(bundle)
		files[work+"/input/host/configmaps/etcd-all-bundles/"+bundle] = p.bundle(bundle)
	}
	for kind, bundle := range map[string]string{"etcd-peer": serverBundle, "etcd-serving": serverBundle, "etcd-serving-metrics": metricsBundle} {
		certificate, key, err := issue(p.signers[bundle], addresses, now)
		if err != nil {
			return nil, err
		}
		files[work+"/input/host/secrets/"+kind+"/tls.crt"], files[work+"/input/host/secrets/"+kind+"/tls.key"] = certificate, key
	}
	var packed bytes.Buffer
	zipped := gzip.NewWriter(&packed)
	archive := tar.NewWriter(zipped)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		err := archive.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(files[name])), ModTime: now.Add(-backdate)})
		if err == nil {
			_, err = archive.Write(files[name])
		}
		if err != nil {
			return nil, err
		}
	}
	err := errors.Join(archive.Close(), zipped.Close())
	return packed.Bytes(), err
}

// asJSON is for values that always encode.
func asJSON(value any) []byte {
	text, _ := json.Marshal(value)
	return text
}

// write makes a file that only its owner can read.
func write(directory, name string, content io.Reader) error {
	target := filepath.Join(directory, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(target), 0o700); err != nil {
		return err
	}
	file, err := os.OpenFile(target, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Close())
}
