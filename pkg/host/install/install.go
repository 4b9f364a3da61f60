package install

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// Names on a host, as the operator that OpenShift ships today has them; only etcd-host is new.
const (
	podPrefix    = "etcd-pod-"
	certsFolder  = "etcd-certs"
	leavesFolder = "secrets/etcd-all-certs"
	hostFolder   = "etcd-host"
	bundles      = "etcd-all-bundles"
)

// Leaves are the kinds of certificates that a member has, each with the bundle that must trust it. The Secret of one is called
// KIND-NODE.
var Leaves = []struct{ Kind, Bundle string }{
	{"etcd-peer", "server-ca-bundle.crt"},
	{"etcd-serving", "server-ca-bundle.crt"},
	{"etcd-serving-metrics", "metrics-ca-bundle.crt"},
}

// Config says what is installed, and where.
type Config struct {
	// Revision is that of the pod. 0 brings what is not revisioned, and restarts the pod only if the node has moved.
	Revision int
	// Node is the name of this node, and Addresses are its own. Its certificates must have one of them; without any, that is
	// not checked.
	Node      string
	Addresses []string
	// KeepCertificates are kinds of Leaves that Input lacks. The host keeps its own, which must pass the same checks.
	KeepCertificates []string
	// Input has what is mounted: revision/CONFIGMAP, host/configmaps/etcd-all-bundles, host/secrets/KIND, host/cluster, offsite.
	Input string
	// Resources is the folder with what static pods need, and Manifests the one that the kubelet watches.
	Resources, Manifests string
	// Program is this program, which the pod runs from the host.
	Program string
	// SkipProgram leaves the binary that the host has in place: a new one comes only after a smoke test (rule R13.11).
	SkipProgram bool
	// KeepRunning: without a Revision, the pod is not restarted even if the node has moved (rule R5.5).
	KeepRunning bool
}

// folder is one on the host, below Resources, with all of its files.
type folder struct {
	path  string
	files map[string][]byte
}

// Run brings everything to the host. It replaces nothing if something is wrong with any of it.
func Run(ctx context.Context, c Config) error {
	if c.Node == "" || filepath.Base(c.Node) != c.Node {
		return fmt.Errorf("%q is not a valid node name", c.Node)
	}
	if err := os.MkdirAll(c.Resources, 0o755); err != nil {
		return fmt.Errorf("create the static pod directory: %w", err)
	}
	// Pods of two revisions may run at the same time.
	lock, err := files.Lock(c.Resources)
	if err != nil {
		return fmt.Errorf("wait for other installers: %w", err)
	}
	defer lock.Close()
	present, err := ReadRevision(c.manifest())
	if err == nil && c.Revision > 0 && present > c.Revision {
		return fmt.Errorf("this host has revision %d, which is newer than %d", present, c.Revision)
	}
	revisioned, err := c.revisioned()
	if err != nil {
		return fmt.Errorf("read revision %d: %w", c.Revision, err)
	}
	own, err := c.unrevisioned(present)
	if err != nil {
		return fmt.Errorf("read the files of node %s: %w", c.Node, err)
	}
	cluster, err := c.cluster()
	if err != nil {
		return err
	}
	for _, f := range append(revisioned, own...) {
		path := filepath.Join(c.Resources, f.path)
		if err := errors.Join(files.Make(c.Resources, filepath.Dir(path)), files.ReplaceFolder(ctx, path, f.files)); err != nil {
			return fmt.Errorf("replace %s: %w", path, err)
		}
	}
	if !c.SkipProgram || !files.Exists(filepath.Join(c.Resources, hostFolder, "bin", binaryFile)) {
		if err := c.installProgram(ctx); err != nil {
			return err
		}
	}
	if err := c.installOffsite(ctx); err != nil {
		return err
	}
	if cluster != nil {
		if err := files.WriteJSON(ctx, c.clusterFile(), cluster); err != nil {
			return err
		}
	}
	if c.Revision == 0 {
		return c.restartIfMoved(ctx, present)
	}
	// Everything that it names is on the disk. It is staged where no container of etcd's pod can write.
	staging := filepath.Join(c.Resources, podPrefix+strconv.Itoa(c.Revision))
	if err := files.ReplaceThrough(ctx, staging, c.manifest(), revisioned[0].files["pod.yaml"]); err != nil {
		return fmt.Errorf("replace the manifest: %w", err)
	}
	return c.removeOthersKeys()
}

// removeOthersKeys removes what the operator that OpenShift ships today left with each revision: the keys of all members. No pod
// reads them there (rule R12.6).
func (c Config) removeOthersKeys() error {
	former, err := filepath.Glob(filepath.Join(c.Resources, podPrefix+"*", "secrets"))
	for _, folder := range former {
		if _, strange := strconv.Atoi(strings.TrimPrefix(filepath.Base(filepath.Dir(folder)), podPrefix)); strange == nil {
			err = errors.Join(err, os.RemoveAll(folder))
		}
	}
	if err != nil {
		return fmt.Errorf("remove the keys of other members: %w", err)
	}
	return nil
}

func (c Config) manifest() string { return filepath.Join(c.Manifests, ManifestFile) }

func podFolder(revision int) string { return podPrefix + strconv.Itoa(revision) + "/configmaps" }

// revisioned returns the folders of the revision, the one with the manifest first.
func (c Config) revisioned() ([]folder, error) {
	if c.Revision == 0 {
		return nil, nil
	}
	var folders []folder
	for _, name := range []string{"etcd-pod", bundles} {
		content, err := readFolder(filepath.Join(c.Input, "revision", name))
		if err != nil {
			return nil, err
		}
		folders = append(folders, folder{path: filepath.Join(podFolder(c.Revision), name), files: content})
	}
	manifest := bytes.ReplaceAll(folders[0].files["pod.yaml"], []byte("REVISION"), []byte(strconv.Itoa(c.Revision)))
	folders[0].files["pod.yaml"] = manifest
	revision, err := RevisionOf(manifest)
	if err == nil && revision != c.Revision {
		err = fmt.Errorf("the manifest says that it is revision %d", revision)
	}
	return folders, err
}

// unrevisioned returns the folders that all revisions share: bundles before the certificates that they must trust.
func (c Config) unrevisioned(present int) ([]folder, error) {
	trusted, err := readFolder(filepath.Join(c.Input, "host", "configmaps", bundles))
	if err != nil {
		return nil, err
	}
	own, err := c.readLeaves(present)
	return []folder{
		{path: filepath.Join(certsFolder, "configmaps", bundles), files: trusted},
		// A node has the keys of its own member only (rule R12.6).
		{path: filepath.Join(certsFolder, leavesFolder), files: own},
	}, err
}

// readLeaves returns this node's certificates and keys. They must be trusted by the bundles that its member reads: the
// unrevisioned ones, and those of its revision. Those of the revision before are not asked: a host that was away while the CA
// changed could never catch up. Whoever issues certificates sees to it that the other members trust them (rule R14.3).
func (c Config) readLeaves(present int) (map[string][]byte, error) {
	trusting := []string{filepath.Join(c.Input, "host", "configmaps", bundles)}
	running := filepath.Join(c.Resources, podFolder(present), bundles)
	if c.Revision > 0 {
		trusting = append(trusting, filepath.Join(c.Input, "revision", bundles))
	} else if _, err := os.Stat(running); err == nil {
		trusting = append(trusting, running)
	}
	own := map[string][]byte{}
	for _, leaf := range Leaves {
		pair, err := c.readPair(leaf.Kind)
		if err != nil {
			return nil, err
		}
		for _, folder := range trusting {
			bundle, err := os.ReadFile(filepath.Join(folder, leaf.Bundle))
			if err == nil {
				err = checkPair(pair["tls.crt"], pair["tls.key"], c.Addresses, bundle)
			}
			if err != nil {
				return nil, fmt.Errorf("check %s: %w", leaf.Kind, err)
			}
		}
		own[leaf.Kind+"-"+c.Node+".crt"], own[leaf.Kind+"-"+c.Node+".key"] = pair["tls.crt"], pair["tls.key"]
	}
	return own, nil
}

// readPair returns a certificate and its key, named as in a Secret.
func (c Config) readPair(kind string) (map[string][]byte, error) {
	if !slices.Contains(c.KeepCertificates, kind) {
		return readFolder(filepath.Join(c.Input, "host", "secrets", kind))
	}
	name := kind + "-" + c.Node
	path := filepath.Join(c.Resources, certsFolder, leavesFolder, name)
	certificate, noCertificate := os.ReadFile(path + ".crt")
	key, noKey := os.ReadFile(path + ".key")
	if err := errors.Join(noCertificate, noKey); err != nil {
		return nil, fmt.Errorf("the Secret %s is missing, and this host has no copy; "+
			"see the EtcdCertSignerControllerDegraded condition: %w", name, err)
	}
	return map[string][]byte{"tls.crt": certificate, "tls.key": key}, nil
}

func (c Config) clusterFile() string {
	return filepath.Join(c.Resources, hostFolder, start.ClusterFile)
}

// cluster returns the list of members that the host gets. The host may know more of it than the operator that has just started.
// It is nil if the operator sent none, because it cannot reach etcd: the host keeps its own.
func (c Config) cluster() (*start.Cluster, error) {
	path := filepath.Join(c.Input, "host", "cluster", start.ClusterFile)
	if !files.Exists(path) {
		return nil, nil
	}
	var given start.Cluster
	if err := files.ReadJSON(path, &given); err != nil {
		return nil, err
	}
	if len(given.Endpoints) == 0 {
		return nil, fmt.Errorf("%s lists no etcd endpoint", path)
	}
	// One that is damaged is replaced.
	var known start.Cluster
	if err := files.ReadJSON(c.clusterFile(), &known); err == nil {
		given.ID, given.Former = cmp.Or(given.ID, known.ID), known.Former
	}
	return &given, nil
}

// readFolder reads a volume. Names with a dot belong to the kubelet, which replaces volumes through them.
func readFolder(folder string) (map[string][]byte, error) {
	paths, err := filepath.Glob(filepath.Join(folder, "[^.]*"))
	content := map[string][]byte{}
	for _, path := range paths {
		text, unread := os.ReadFile(path)
		content[filepath.Base(path)], err = text, errors.Join(err, unread)
	}
	return content, err
}
