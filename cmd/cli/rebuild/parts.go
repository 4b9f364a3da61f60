package rebuild

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/objects"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
)

const (
	resources = "static-pod-resources"
	apiServer = "kube-apiserver"
	// maxArchive is many times what the files of four static pods take.
	maxArchive = 64 << 20
)

var (
	// otherPods run in the namespace openshift-NAME, and have the directories NAME-pod-REVISION and NAME-certs on a host.
	otherPods = []string{apiServer, "kube-controller-manager", "kube-scheduler"}
	// revisionFile is a file in the directory of a revision, wherever the archive has that.
	revisionFile = regexp.MustCompile(`(?:^|/)` + resources + `/(([a-z-]+)-pod-[0-9]+)/(.+)$`)
	revisioned   = regexp.MustCompile(`-[1-9][0-9]*$`)

	operator     = keyspace.Key{Type: "deployments", Namespace: "openshift-etcd-operator", Name: "etcd-operator"}
	etcdResource = keyspace.Key{Type: "etcds.operator.openshift.io", Name: "cluster"}
)

// Parts are what a new host needs of a backup.
type Parts struct {
	// Lacks is what no rebuild can do without. The rest of a rebuild works without LacksToo, if it is supplied by hand.
	Lacks, LacksToo []string
	// Until is when the first certificate expires that the new host would use, and Expires names it.
	Until   time.Time
	Expires string
	// Offsite are the settings that the administrator has kept; nil if there are none.
	Offsite offsite.Settings
	// Location is what the backup was unpacked or replayed from.
	Location string
	// Drill keeps the rebuilt cluster from uploading to the bucket.
	Drill bool

	backup   *backupfile.Backup
	contents keyspace.Contents
	// files go below /etc/kubernetes, and revisions has the directory of each static pod there.
	files     map[string][]byte
	revisions map[string]string
	// image is the operator's, and signers are etcd's, by the name of their bundle.
	image   string
	signers map[string]signer
	// ignition is the input of the machine config server, and kubeconfig an administrator's.
	ignition   map[string][]byte
	kubeconfig []byte
	// nodes are those of the control plane.
	nodes    map[string]types.UID
	arbiters []string
	// ofArbiter: the backup has no API server's files. oldOperator: its operator is of release 7cec858d or before.
	ofArbiter, oldOperator bool
	// hosts and clusters are the addresses and IDs that the old cluster may have had, and highest its last revision.
	hosts, clusters []string
	latestCluster   string
	highest         int64
	// addLater completes them. Only Write needs that, and it can take a download.
	addLater func(now time.Time)
}

// Read checks a backup as `oc etcd verify` does, and takes the parts on the way.
func Read(ctx context.Context, b *backupfile.Backup, log io.Writer) (objects.Summary, *Parts, error) {
	return ReadWith(ctx, b, b, log)
}

// ReadWith takes the encryption keys, and all static pods but etcd, from a master's backup. An arbiter's has neither.
func ReadWith(ctx context.Context, b, master *backupfile.Backup, log io.Writer) (objects.Summary, *Parts, error) {
	scratch, err := b.Scratch()
	if err != nil {
		return objects.Summary{}, nil, err
	}
	p := &Parts{backup: b, files: map[string][]byte{}, revisions: map[string]string{}, nodes: map[string]types.UID{}}
	p.addLater = func(now time.Time) { p.findLater(ctx, now) }
	check := func(ctx context.Context, visit keyspace.Visitor) (_ keyspace.Contents, err error) {
		p.contents, err = b.Check(ctx, func(c database.Change) error {
			p.noteRestore(c)
			return visit(c)
		})
		return p.contents, err
	}
	// Check reports a damaged archive, and Verify the keys that are missing.
	encryption, _ := master.Encryption()
	p.readArchive(b, func(pod string) bool { return master == b || pod == "etcd" })
	if p.ofArbiter = p.revisions[apiServer] == ""; master != b {
		p.readArchive(master, func(pod string) bool { return pod != "etcd" })
	}
	found, err := objects.Verify(ctx, objects.Source{Read: check, Scratch: scratch, Keys: encryption.Keys(), Log: log},
		objects.Taker{Wants: wanted, Take: p.take})
	if err == nil && master != b {
		var other keyspace.Contents
		if other, err = master.Check(ctx, nil); err == nil && other.SystemUID != p.contents.SystemUID {
			err = fmt.Errorf("%s is of another cluster than %s: name a backup of one of its own masters", master.Name(), b.Name())
		}
	}
	return found, p, err
}

// Report says whether the backup is enough for a rebuild, and until when.
func (p *Parts) Report(now time.Time) string {
	if len(p.Lacks) > 0 {
		return "It cannot be restored on new hosts: it lacks " + keyspace.Some(p.Lacks, 3) + ".\n"
	}
	until := p.Until.UTC().Format("2006-01-02 15:04 UTC")
	report := fmt.Sprintf("It can be restored on new hosts until %s, when %s expires.\n", until, p.Expires)
	if !now.Before(p.Until) {
		report = fmt.Sprintf("WARNING: %s expired at %s. On new hosts, OpenShift must renew it before the API works.\n", p.Expires, until)
	}
	if len(p.LacksToo) > 0 {
		report += "WARNING: for new hosts, it lacks " + strings.Join(p.LacksToo, ", ") + ".\n"
	}
	return report
}

func (p *Parts) readArchive(b *backupfile.Backup, wants func(pod string) bool) {
	size := 0
	err := b.EachArchived(func(name string, read func() ([]byte, error)) error {
		found := revisionFile.FindStringSubmatch(name)
		if found == nil || !wants(found[2]) || !filepath.IsLocal(found[3]) {
			return nil
		}
		content, err := read()
		if size += len(content) + len(name); size > maxArchive {
			return fmt.Errorf("it has more than %d MiB", maxArchive>>20)
		}
		p.revisions[found[2]] = path.Join(resources, found[1])
		p.files[path.Join(resources, found[1], found[3])] = content
		return err
	})
	if err != nil {
		p.Lacks = append(p.Lacks, fmt.Sprintf("a readable archive (%v)", err))
	}
}

// file returns a file of a static pod's revision.
func (p *Parts) file(pod, name string) []byte { return p.files[path.Join(p.revisions[pod], name)] }

func wanted(k keyspace.Key) bool {
	_, ofStaticPod := staticPodOf(k)
	return ofStaticPod || k == endpointsConfigMap || k == operator || k == etcdResource || k.Type == "nodes" || isSigner(k) || isForIgnition(k)
}

// certificateOf returns the static pod whose -certs directory may need an object. No backup has that directory. It
// gets all that has no revision, because which of them a pod mounts is known only to its operator.
func certificateOf(k keyspace.Key) (pod string, is bool) {
	pod, is = staticPodOf(k)
	return pod, is && !revisioned.MatchString(k.Name)
}

// staticPodOf returns the static pod in whose namespace a Secret or a ConfigMap is.
func staticPodOf(k keyspace.Key) (pod string, is bool) {
	if pod, is = strings.CutPrefix(k.Namespace, "openshift-"); is && slices.Contains(otherPods, pod) && (k.Type == "secrets" || k.Type == "configmaps") {
		return pod, true
	}
	return "", false
}

// snapshot gives the objects that were wanted.
type snapshot struct {
	get func(keyspace.Key) (*unstructured.Unstructured, error)
}

// object returns nil for what is missing or unreadable.
func (s snapshot) object(k keyspace.Key) map[string]any {
	if o, err := s.get(k); err == nil {
		return o.Object
	}
	return nil
}

func (s snapshot) text(k keyspace.Key, fields ...string) string {
	text, _, _ := unstructured.NestedString(s.object(k), fields...)
	return text
}

// image returns that of the first container of a workload.
func (s snapshot) image(k keyspace.Key) (image string) {
	if containers, _, _ := unstructured.NestedSlice(s.object(k), "spec", "template", "spec", "containers"); len(containers) > 0 {
		first, _ := containers[0].(map[string]any)
		image, _ = first["image"].(string)
	}
	return image
}

// data returns the files of a Secret or a ConfigMap.
func (s snapshot) data(k keyspace.Key) map[string][]byte {
	files := map[string][]byte{}
	stored, _, _ := unstructured.NestedMap(s.object(k), "data")
	for name, value := range stored {
		// An empty value may be null.
		text, _ := value.(string)
		if files[name] = []byte(text); k.Type == "secrets" {
			files[name], _ = base64.StdEncoding.DecodeString(text)
		}
	}
	return files
}

func (p *Parts) take(keys []keyspace.Key, get func(keyspace.Key) (*unstructured.Unstructured, error)) {
	s := snapshot{get}
	p.takeHosts(s, keys)
	if len(p.revisions) == 0 {
		p.Lacks = append(p.Lacks, "the files of the static pods")
		return
	}
	for _, pod := range otherPods {
		if p.revisions[pod] == "" {
			p.takeRevision(s, keys, pod)
		}
		switch {
		case p.file(pod, pod+"-pod.yaml") != nil:
			p.takeCertificates(s, keys, pod)
		case pod == apiServer:
			p.Lacks = append(p.Lacks, "the files of an API server (use a master's backup, or name one with --keys-from)")
		default:
			p.LacksToo = append(p.LacksToo, "the files of "+pod)
		}
	}
	if !strings.Contains(string(p.file("etcd", "configmaps/etcd-pod/pod.yaml")), "etcd-host/bin/etcd-member") {
		p.Lacks = append(p.Lacks, "an etcd pod of this operator")
	}
	if p.image = s.image(operator); p.image == "" {
		p.Lacks = append(p.Lacks, "the operator's Deployment")
	}
	if len(p.contents.Members) == 0 {
		p.Lacks = append(p.Lacks, "the list of members")
	}
	p.takeSigners(s)
	p.takeIgnition(s)
	p.kubeconfig = s.data(keyspace.Key{Type: "secrets", Namespace: "openshift-" + apiServer, Name: "node-kubeconfigs"})["lb-ext.kubeconfig"]
	if p.kubeconfig == nil {
		p.LacksToo = append(p.LacksToo, "an administrator's kubeconfig")
	}
	p.kubeconfig = withServerName(p.kubeconfig, s.text(infrastructure, "status", "apiServerInternalURI"))
	// The backup's operator runs after the rebuild. One that looks for a split brain always has the condition.
	conditions, _, _ := unstructured.NestedSlice(s.object(etcdResource), "status", "conditions")
	if !slices.ContainsFunc(conditions, func(c any) bool {
		fields, _ := c.(map[string]any)
		return fields["type"] == "EtcdFormerClusterDegraded"
	}) {
		p.oldOperator, p.LacksToo = true, append(p.LacksToo, "an operator that notices if the old hosts start again")
	}
}

// takeCertificates makes the -certs directory of a static pod.
func (p *Parts) takeCertificates(s snapshot, keys []keyspace.Key, pod string) {
	var revision strings.Builder
	for _, name := range slices.Sorted(maps.Keys(p.files)) {
		if file, is := strings.CutPrefix(name, p.revisions[pod]+"/"); is {
			revision.Write(p.files[name])
			p.noteExpiry(pod, file, p.files[name])
		}
	}
	used := false
	for _, k := range keys {
		if of, is := certificateOf(k); !is || of != pod {
			continue
		}
		// The namespace has certificates that no host uses, and their end says nothing.
		named := strings.Contains(revision.String(), "static-pod-certs/"+k.Type+"/"+k.Name+"/")
		for name, content := range s.data(k) {
			file := path.Join(k.Type, k.Name, name)
			if !filepath.IsLocal(file) {
				continue
			}
			p.files[path.Join(resources, pod+"-certs", file)] = content
			if used = used || named && k.Type == "secrets"; named {
				p.noteExpiry(pod, file, content)
			}
		}
	}
	if pod == apiServer && !used {
		p.Lacks = append(p.Lacks, "readable Secrets with the API server's certificates")
	}
}
