//go:build integration

package recover

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"
)

// oldVersions are as earlier releases stored them. The API server still reads them, and its own conversion is the reference.
var oldVersions = []struct{ key, version, kind, spec string }{
	{"ingress/default/old", "networking.k8s.io/v1beta1", "Ingress", `{backend: {serviceName: a, servicePort: 80},
		rules: [{http: {paths: [{path: /, backend: {serviceName: b, servicePort: http}}]}}]}`},
	{"poddisruptionbudgets/default/old", "policy/v1beta1", "PodDisruptionBudget", "{minAvailable: 1, selector: {matchLabels: {a: b}}}"},
	{"poddisruptionbudgets/default/none", "policy/v1beta1", "PodDisruptionBudget", "{minAvailable: 1, selector: {}}"},
	{"cronjobs/default/old", "batch/v1beta1", "CronJob", `{schedule: '@daily',
		jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}`},
}

func TestConvertedObjectsCanBeReplacedAndCreated(t *testing.T) {
	t.Parallel()
	c := startJournaled(t)
	c.oc("", "create -f testdata/definition.yaml -f testdata/imagestreams.yaml")
	c.oc("", "wait --for=condition=Established -f testdata/definition.yaml -f testdata/imagestreams.yaml")
	t.Run("versions", func(t *testing.T) { c.t = t; c.checkVersions() })
	t.Run("image stream", func(t *testing.T) { c.t = t; c.checkImageStream() })
}

func (c *journaled) wants(line, want string) {
	c.t.Helper()
	if got := c.oc("", line); got != want {
		c.t.Errorf("%s:\ngot  %s\nwant %s", line, got, want)
	}
}

func (c *journaled) checkVersions() {
	stored := map[string]string{}
	for i, o := range oldVersions {
		value, err := yaml.YAMLToJSON(fmt.Appendf(nil, "{apiVersion: %s, kind: %s, metadata: {namespace: default, name: %s, uid: u%d}, spec: %s}",
			o.version, o.kind, strings.Split(o.key, "/")[2], i, o.spec))
		must(c.t, err)
		stored["/kubernetes.io/"+o.key] = string(value)
		run(c.t, c.Command(c.t.Context(), "etcdctl", "put", "/kubernetes.io/"+o.key, string(value)))
	}
	c.oc("apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: old}\nspec: {size: 1}", "create -n default -f -")
	c.oc("apiVersion: apiregistration.k8s.io/v1\nkind: APIService\nmetadata: {name: v1.example.org}\n"+
		"spec: {group: example.org, version: v1, groupPriorityMinimum: 1, versionPriority: 1}", "create -f -")
	// A controller may have written a status since, and so the new version.
	c.record()
	for key, value := range stored {
		c.host.Put(key, value)
	}
	good := c.host.Pass(2).Format(time.RFC3339)
	c.oc(c.recoverAt(good, "", "apiservice/v1.example.org"), "replace -f -")
	c.oc("", "delete apiservice/v1.example.org")
	c.oc(c.recoverAt(good, "", "apiservice/v1.example.org"), "create --dry-run=server -f -")

	const builtIn, specs = "ingress/old pdb/old cronjob/old", "get -n default -o jsonpath={.items[*].spec}{..labels} "
	before := c.oc("", specs+builtIn+" widget/old")
	c.oc("", "label -n default "+builtIn+" widget/old mistake=yes")
	// An upgrade of its operator stops serving the version that the Widget is stored in.
	c.oc("", `patch crd/widgets.example.com --type=json -p [{"op":"copy","from":"/spec/versions/0","path":"/spec/versions/1"},`+
		`{"op":"add","path":"/spec/versions/1/name","value":"v2"},{"op":"add","path":"/spec/versions/0/served","value":false},`+
		`{"op":"add","path":"/spec/versions/0/storage","value":false}]`)
	for _, verb := range []string{"replace", "create"} {
		c.oc(c.recoverAt(good, "default", builtIn+" widget/old pdb/none"), verb+" -f -")
		c.wants(specs+builtIn+" widgets.v2.example.com/old", before)
		// In policy/v1, an empty selector would match every pod.
		c.wants("get -n default pdb/none -o jsonpath={.spec}", `{"minAvailable":1}`)
		c.oc("", "delete -n default "+builtIn+" widgets.v2.example.com/old pdb/none")
	}
}

func (c *journaled) checkImageStream() {
	const empty = "apiVersion: image.openshift.io/v1\nkind: ImageStream\nmetadata: {name: web, namespace: default}\nspec: {}"
	const patch, source = "patch -n default imagestream/web --type=merge -p ", "get -n default imagestream/web -o jsonpath={.spec.tags[0].from.name}"
	c.oc(empty, "create -f -")
	c.oc("", patch+`{"status":{"tags":[{"tag":"prod","items":[{"image":"sha256:1","dockerImageReference":"example.com/web@sha256:1"}]}]}} --subresource=status`)
	c.oc("", patch+`{"spec":{"tags":[{"name":"prod","from":{"kind":"ImageStreamImage","name":"web@sha256:1"}}]}}`)
	good := c.record()
	c.oc(empty, "replace -f -")
	c.oc(c.recoverAt(good, "default", "is/web"), "replace -f -")
	c.wants(source, "web@sha256:1")
	// A new stream lacks the image, also if a deployment tool has already made it again.
	for _, verb := range []string{"create", "replace"} {
		if c.oc(empty, "delete -f -"); verb == "replace" {
			c.oc(empty, "create -f -")
		}
		c.oc(c.recoverAt(good, "default", "is/web"), verb+" -f -")
		c.wants(source, "example.com/web@sha256:1")
	}
}
