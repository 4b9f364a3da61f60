//go:build integration

package recover

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/objects"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/test/integration/kube"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

// journaled is a cluster whose history is copied into a journal.
type journaled struct {
	*kube.Cluster
	t      *testing.T
	host   *snapshottest.Host
	copied int64
}

func (c *journaled) oc(input, line string) string {
	c.t.Helper()
	command := c.Command(c.t.Context(), "kubernetes", strings.Fields("kubectl "+line)...)
	command.Stdin = strings.NewReader(input)
	return run(c.t, command)
}

// record returns a time that has all changes so far.
func (c *journaled) record() string {
	snapshot := filepath.Join(c.t.TempDir(), "db")
	must(c.t, c.Command(c.t.Context(), "etcdctl", "snapshot", "save", snapshot).Run())
	contents, err := keyspace.Walk(c.t.Context(), snapshot, io.Discard, func(change database.Change) error {
		if change.Revision > c.copied {
			// A CRD stands in for openshift-apiserver, which stores image streams under another prefix.
			c.host.Put(strings.Replace(string(change.Key), "/kubernetes.io/image.openshift.io/", "/openshift.io/", 1), string(change.Value))
		}
		return nil
	})
	must(c.t, err)
	c.copied = contents.Revision
	return c.host.Pass(10).Add(-2 * time.Second).Format(time.RFC3339)
}

func (c *journaled) plugin(line string) string {
	c.t.Helper()
	c.record()
	return run(c.t, exec.CommandContext(c.t.Context(), plugin, append(strings.Fields(line), "--from", c.host.Directory)...))
}

func (c *journaled) List(context.Context, time.Time, time.Time) (backupfile.List, error) {
	l := backup.List(backup.Config{Node: c.host.Node}, c.host.Directory)
	l.Time = c.host.Now
	return l, nil
}

func (c *journaled) Fetch(_ context.Context, _ string, locations []string, directory string) error {
	var sent bytes.Buffer
	return errors.Join(backupfile.Send(&sent, c.host.Directory, locations), backupfile.Receive(&sent, directory, io.Discard))
}

// recoverAt is `recover --at` without --from, so the journal counts as current.
func (c *journaled) recoverAt(moment, namespace, targets string) string {
	c.t.Helper()
	c.record()
	past, err := backupfile.OpenPast(c.t.Context(), "", backupfile.Options{Hosts: c})
	must(c.t, err)
	defer past.Close()
	at, err := time.Parse(time.RFC3339, moment)
	must(c.t, err)
	request := objects.Request{Namespace: namespace}
	request.Targets, err = objects.ParseTargets(strings.Fields(targets))
	must(c.t, err)
	var out strings.Builder
	must(c.t, objects.RecoverAt(c.t.Context(), objects.Journal{Past: past, Log: c.t.Output()}, journal.Target{Time: at}, request, &out))
	return out.String()
}

func (c *journaled) define(group, kind, scope string) {
	c.oc(fmt.Sprintf(`{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
		"metadata": {"name": "%[1]ss.%[2]s", "annotations": {"api-approved.kubernetes.io": "unapproved"}},
		"spec": {"group": %[2]q, "scope": %[4]q, "names": {"plural": "%[1]ss", "kind": %[3]q}, "versions": [{"name": "v1", "served": true,
		"storage": true, "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}`,
		strings.ToLower(kind), group, kind, scope), "create -f -")
}

func startJournaled(t *testing.T) *journaled {
	cluster, err := kube.StartWith(t.Context(), kube.Options{
		APIServerFlags: []string{"--etcd-prefix=kubernetes.io", "--etcd-compaction-interval=0"},
		Controllers: []string{
			"namespace", "garbagecollector", "deployment", "replicaset", "statefulset", "job", "endpoint", "endpointslice",
			"persistentvolume-binder", "pvc-protection", "pv-protection",
		},
	})
	if cluster != nil {
		t.Cleanup(func() { cluster.Stop() })
	}
	must(t, err)
	c := &journaled{Cluster: cluster, t: t, host: snapshottest.NewHost(t, t.TempDir(), time.Now().Add(-time.Hour))}
	c.host.BackUp()
	return c
}

func TestNoDocumentedCommandHarmsALiveObject(t *testing.T) {
	t.Parallel()
	c := startJournaled(t)
	c.define("operators.coreos.com", "Subscription", "Namespaced")
	c.define("cdi.kubevirt.io", "DataVolume", "Namespaced")
	c.define("snapshot.storage.k8s.io", "VolumeSnapshot", "Namespaced")
	c.define("snapshot.storage.k8s.io", "VolumeSnapshotContent", "Cluster")
	c.oc("", "apply -f testdata/definition.yaml")
	c.oc("", "wait --for=condition=Established -f testdata/definition.yaml")
	const files, wait = " -f testdata/shop.yaml -f testdata/live.yaml", "wait --timeout=2m -n shop --for=jsonpath="
	c.oc("", "apply"+files)
	c.oc("", wait+"{.status.phase}=Bound pvc/data-db-0 pv/disk")
	c.oc("", wait+"{.metadata.ownerReferences[0].name}=db pvc/data-db-0")
	c.oc("", wait+"{.status.replicas}=1 deployment/checkout deployment/web statefulset/db")
	good := c.record()

	// What the cluster has done since must stay.
	c.oc(`{"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "bare"}, "target": {"name": "a"}}`, "create -n shop -f -")
	c.oc("", `patch -n shop cm/ca -p {"data":{"service-ca.crt":"new"}}`)
	c.oc("", `patch -n shop secret/token -p {"data":{"token":"Yg=="}}`)
	c.oc("", `patch -n shop sa/ci -p {"imagePullSecrets":[{"name":"registry"},{"name":"ci-dockercfg-z4z4z"}]}`)
	c.oc("", "annotate namespace shop openshift.io/sa.scc.uid-range=1000680000/10000")
	state := func() []unstructured.Unstructured {
		var list unstructured.UnstructuredList
		must(t, list.UnmarshalJSON([]byte(c.oc("", "get -o json -f testdata/definition.yaml"+files))))
		for _, o := range list.Items {
			for _, path := range []string{"status", "metadata resourceVersion", "metadata generation", "spec claimRef resourceVersion"} {
				unstructured.RemoveNestedField(o.Object, strings.Fields(path)...)
			}
			unstructured.RemoveNestedField(o.Object, "metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration")
			if len(o.GetAnnotations()) == 0 {
				o.SetAnnotations(nil)
			}
		}
		return list.Items
	}
	before, names := state(), map[string]string{}
	for _, o := range before {
		names[o.GetNamespace()] += " " + o.GetKind() + "/" + o.GetName()
	}
	c.oc("", "label mistake=yes"+files)
	c.oc("", `patch pv/disk -p {"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`)
	for namespace, targets := range names {
		c.oc(c.recoverAt(good, namespace, targets), "replace -f -")
	}
	if diff := cmp.Diff(before, state()); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}

	c.oc("", "apply -f testdata/shop.yaml")
	if diff := cmp.Diff(before, state()); diff != "" {
		t.Errorf("after the next deployment (-before +after):\n%s", diff)
	}

	// A volume that hangs in Terminating keeps its claim and its protection. Once it is gone, it comes back to that claim.
	c.oc("", "delete pv/disk --wait=false")
	for _, command := range []string{"recover --at " + good, "recover --before-deletion"} {
		got := c.oc(c.plugin(command+" pv/disk"), "replace -f - -o jsonpath={.spec.claimRef.uid},{.metadata.finalizers[0]}")
		if want := c.oc("", "get -n shop pvc/data-db-0 -o jsonpath={.metadata.uid}") + ",kubernetes.io/pv-protection"; got != want {
			t.Errorf("%s: got %s, want %s", command, got, want)
		}
	}
	c.oc("", `patch pv/disk -p {"metadata":{"finalizers":null}}`)
	c.oc("", wait+"{.status.phase}=Lost pvc/data-db-0")
	c.oc(c.plugin("recover --before-deletion pv/disk"), "create -f -")
	c.oc("", wait+"{.status.phase}=Bound pvc/data-db-0 pv/disk")

	// All of them can be created too. No kubelet is there to end the pod.
	c.record()
	c.oc("", "delete --wait=false"+files)
	c.oc("", "delete -n shop pod/bare --force")
	c.oc("", "wait --timeout=3m --for=delete namespace/shop pv/disk")
	listed := c.plugin("deleted --all")
	if t.Log(listed); strings.Contains(listed, "replicasets/") || strings.Contains(listed, "pods/web") {
		t.Error("routine deletions are listed")
	}
	commands := regexp.MustCompile(`recover --deletion .*`).FindAllString(listed, -1)
	c.oc(c.plugin(commands[len(commands)-1]), "create -f -")
	c.oc("", wait+"{.status.phase}=Bound pvc/data-db-0 pv/disk")
	c.oc("", "get volumesnapshotcontent/content-recovered")
	c.oc("", "get -n shop"+names["shop"])
}

// It follows docs/recover.md, and names nothing.
func TestAnApplicationThatWasDeletedByItsManifestComesBack(t *testing.T) {
	t.Parallel()
	c := startJournaled(t)
	const manifests = " -f testdata/application.yaml -f testdata/definition.yaml"
	c.oc("", "apply"+manifests)
	c.oc("", "wait --for=condition=Established -f testdata/definition.yaml")
	c.oc("apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: blue}\nspec: {size: 1}", "create -n default -f -")
	c.oc("", "create configmap uploads -n back --from-literal=a=b")
	before := withoutIdentity(t, c.oc("", "get -o json"+manifests))
	c.record()
	c.oc("", "delete --timeout=3m"+manifests)
	// The journal's clock is an hour behind.
	undo := c.plugin(regexp.MustCompile(`recover --deletion .*`).FindString(c.plugin("deleted --since 2h")))
	for range 2 {
		create := c.Command(t.Context(), "kubernetes", "kubectl", "create", "-f", "-")
		create.Stdin = strings.NewReader(undo)
		// The first run lacks the CRD, and the second finds the other objects.
		said, _ := create.CombinedOutput()
		t.Logf("%s", said)
		c.oc("", "wait --for=condition=Established -f testdata/definition.yaml")
	}
	if diff := cmp.Diff(before, withoutIdentity(t, c.oc("", "get -o json"+manifests))); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}
	c.wants("get -n default widget/blue -o jsonpath={.spec.size}", "1")
	c.wants("get -n back configmap/uploads -o jsonpath={.data.a}", "b")
}
