package objects

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime"
)

var shop = Request{Namespace: "shop", Secrets: true}

func ownedBy(kind, name string) string {
	return fmt.Sprintf("ownerReferences: [{apiVersion: v1, kind: %s, name: %s, uid: %s, controller: true}]", kind, name, name)
}

func (w *world) addCRD(plural, kind, metadata, more string) *world {
	return w.add("apiextensions.k8s.io/customresourcedefinitions/"+plural+".example.com",
		"apiextensions.k8s.io/v1beta1 CustomResourceDefinition", metadata, fmt.Sprintf(
			"spec: {group: example.com, version: v1, names: {plural: %s, kind: %s, shortNames: [%.2s]}, %s}", plural, kind, plural, more))
}

func (r result) want(t *testing.T, names string, notes ...string) {
	t.Helper()
	if r.names != names {
		t.Errorf("got  %s\nwant %s\n%v\n%s", r.names, names, r.err, r.log)
	}
	for _, note := range notes {
		if !strings.Contains(r.log+fmt.Sprint(r.err), note) {
			t.Errorf("%q is missing in:\n%s%v", note, r.log, r.err)
		}
	}
}

func TestANamespaceComesInOrderAndWithoutWhatControllersMake(t *testing.T) {
	w := newWorld(t).
		add("resourcequotas/shop/quota", "v1 ResourceQuota", "", "").
		add("deployments/shop/web", "apps/v1 Deployment", "", "").
		add("replicasets/shop/web-1", "apps/v1 ReplicaSet", ownedBy("Deployment", "web"), "").
		add("pods/shop/web-1-a", "v1 Pod", ownedBy("ReplicaSet", "web-1"), "").
		add("pods/shop/orphan", "v1 Pod", ownedBy("ReplicaSet", "gone"), "").
		add("pods/shop/done", "v1 Pod", "", "status: {phase: Succeeded}").
		add("jobs/shop/migrate", "batch/v1 Job", "", `status: {conditions: [{type: Complete, status: "True"}]}`).
		add("statefulsets/shop/db", "apps/v1 StatefulSet", "", "").
		add("persistentvolumeclaims/shop/data-db-0", "v1 PersistentVolumeClaim", ownedBy("StatefulSet", "db"), "").
		add("persistentvolumeclaims/shop/scratch", "v1 PersistentVolumeClaim", ownedBy("Pod", "web-1-a"), "").
		add("services/specs/shop/front", "v1 Service", "", "spec: {selector: {a: b}}").
		add("services/endpoints/shop/front", "v1 Endpoints", "", "").
		add("services/specs/shop/outside", "v1 Service", "", "").
		add("services/endpoints/shop/outside", "v1 Endpoints", "", "").
		add("configmaps/shop/kube-root-ca.crt", "v1 ConfigMap", "", "").
		add("configmaps/shop/leaving", "v1 ConfigMap", "deletionTimestamp: 2026-01-01T00:00:00Z", "").
		add("configmaps/shop/deleted", "v1 ConfigMap", "", "").put("/kubernetes.io/configmaps/shop/deleted", "").
		add("configmaps/shopping/other", "v1 ConfigMap", "", "").
		add("example.com/shop/cluster-scoped", "example.com/v1 Shop", "", "").
		add("events/shop/event", "v1 Event", "", "").
		add("leases/shop/lock", "coordination.k8s.io/v1 Lease", "", "").
		add("serviceaccounts/shop/builder", "v1 ServiceAccount", "", "imagePullSecrets: [{name: builder-dockercfg-x2x2x}]").
		add("serviceaccounts/shop/default", "v1 ServiceAccount", "", "imagePullSecrets: [{name: mine}]").
		add("rolebindings/shop/system:deployers", "rbac.authorization.k8s.io/v1 RoleBinding", "", "subjects: [{name: deployer}]").
		add("secrets/shop/builder-dockercfg-x2x2x", "v1 Secret", "annotations: {kubernetes.io/service-account.name: builder}", "").
		add("secrets/shop/tls", "v1 Secret", "annotations: {service.beta.openshift.io/originating-service-name: front}", "").
		add("secrets/shop/mine", "v1 Secret", "", "").
		add("secrets/shop/password", "v1 Secret", ownedBy("Widget", "blue"), "").
		addCRD("widgets", "Widget", "", "").add("example.com/widgets/shop/blue", "example.com/v1 Widget", "", "").
		addCRD("gadgets", "Gadget", `labels: {olm.managed: "true"}`, "").add("example.com/gadgets/shop/red", "example.com/v1 Gadget", "", "").
		addCRD("unused", "Unused", "", "")
	const all = "Namespace/shop CustomResourceDefinition/widgets.example.com ServiceAccount/default Secret/mine " +
		"PersistentVolumeClaim/data-db-0 Service/front Service/outside Endpoints/outside Gadget/red Widget/blue " +
		"Deployment/web StatefulSet/db Pod/orphan ResourceQuota/quota"
	got := w.recover(shop)
	must(t, got.err)
	got.want(t, all, "content of volumes", finished+": jobs/migrate, pods/done", ownedSecret+": secrets/password",
		deleting+": configmaps/leaving", "replicasets (1)", "delete them: persistentvolumeclaims/data-db-0, pods/orphan")
	if crd := got.objects["CustomResourceDefinition/widgets.example.com"]; crd.GetAPIVersion() != "apiextensions.k8s.io/v1" ||
		len(crd.items("spec", "versions")) != 1 || crd.field("spec", "version") != nil {
		t.Errorf("no API server takes %v", crd.Object)
	}
	w.recover(Request{Namespace: "shop"}).want(t, strings.Replace(all, " Secret/mine", "", 1), unasked+": secrets (4)")

	for arguments, want := range map[string]string{
		"svc": "Service/front Service/outside", "Deployment.apps": "Deployment/web", "wi": "Widget/blue",
		"widgets.example.com": "Widget/blue", "secrets": "Secret/mine", "secret/password": "Secret/password", "job migrate": "Job/migrate",
		"deploy,secret,deploy": "Secret/mine Deployment/web", "secret password mine": "Secret/mine Secret/password",
		"job/migrate secret/mine": "Secret/mine Job/migrate", "all": "Service/front Service/outside Deployment/web StatefulSet/db Pod/orphan",
	} {
		w.recover(asking(t, "shop", arguments)).want(t, want)
	}
	w.recover(asking(t, "", "crd/unused.example.com")).want(t, "CustomResourceDefinition/unused.example.com")
	w.recover(asking(t, "", "project/shop")).want(t, "Namespace/shop")
	w.recover(asking(t, "shop", "rs")).want(t, "", "all objects were left out")
}

func TestObjectsLoseOnlyWhatBelongedToTheOldOnes(t *testing.T) {
	const chosenPort = `managedFields: [{fieldsV1: {"f:spec": {"f:ports": {'k:{"port":80,"protocol":"TCP"}': {"f:nodePort": {}}}}}}]`
	const bound = `annotations: {pv.kubernetes.io/bind-completed: "yes"}`
	w := newWorld(t).addCRD("widgets", "Widget", "", "subresources: {status: {}}").addCRD("gadgets", "Gadget", "", "").
		add("persistentvolumes/lost", "v1 PersistentVolume", "", "spec: {persistentVolumeReclaimPolicy: Delete}")
	tests := []struct {
		path, kind, metadata, fields string
		// want maps paths to their values.
		want map[string]string
	}{
		{"namespaces/shop", "v1 Namespace", "deletionTimestamp: 2026-01-01T00:00:00Z, resourceVersion: '5', generation: 2, " +
			"finalizers: [orphan], annotations: {openshift.io/sa.scc.uid-range: 1000/10}", "status: {phase: Terminating}",
			map[string]string{"metadata": "{name: shop, annotations: {openshift.io/sa.scc.uid-range: 1000/10}}", "status": "null"}},
		{"services/specs/shop/headless", "v1 Service", "", "spec: {clusterIP: None, clusterIPs: [None]}",
			map[string]string{"spec": "{clusterIP: None, clusterIPs: [None]}"}},
		{"services/specs/shop/ports", "v1 Service", chosenPort, "spec: {clusterIP: 192.0.2.1, clusterIPs: [192.0.2.1], " +
			"healthCheckNodePort: 30002, ports: [{port: 80, protocol: TCP, nodePort: 30080}, {port: 80, protocol: UDP, nodePort: 30001}]}",
			map[string]string{"spec": "{ports: [{port: 80, protocol: TCP, nodePort: 30080, targetPort: 0}, {port: 80, protocol: UDP, targetPort: 0}]}"}},
		{"jobs/shop/generated", "batch/v1 Job", "", "spec: {selector: {matchLabels: {controller-uid: a}}, " +
			"template: {metadata: {labels: {controller-uid: a, batch.kubernetes.io/controller-uid: a, app: b}}}}",
			map[string]string{"spec selector": "null", "spec template metadata labels": "{app: b}"}},
		{"jobs/shop/manual", "batch/v1 Job", "", "spec: {manualSelector: true, selector: {matchLabels: {a: b}}}",
			map[string]string{"spec selector": "{matchLabels: {a: b}}"}},
		{"persistentvolumes/kept", "v1 PersistentVolume", "", "spec: {persistentVolumeReclaimPolicy: Retain, " +
			"claimRef: {namespace: shop, name: a, uid: a, resourceVersion: '3'}}", map[string]string{"spec claimRef": "{namespace: shop, name: a}"}},
		{"persistentvolumeclaims/shop/a", "v1 PersistentVolumeClaim", bound, "spec: {volumeName: kept}",
			map[string]string{"spec volumeName": "kept", "metadata annotations": "null"}},
		{"persistentvolumeclaims/shop/b", "v1 PersistentVolumeClaim", bound, "spec: {volumeName: lost}", map[string]string{"spec volumeName": "null"}},
		{"persistentvolumeclaims/shop/c", "v1 PersistentVolumeClaim", "", "spec: {volumeName: awaited}", map[string]string{"spec volumeName": "awaited"}},
		{"pods/shop/bare", "v1 Pod", "", "spec: {nodeName: a, ephemeralContainers: [{name: b}]}",
			map[string]string{"spec nodeName": "null", "spec ephemeralContainers": "null"}},
		{"serviceaccounts/shop/ci", "v1 ServiceAccount", "", "secrets: [{name: ci-token-x2x2x}], " +
			"imagePullSecrets: [{name: ci-dockercfg-x2x2x}, {name: ci-token-admin}]",
			map[string]string{"secrets": "null", "imagePullSecrets": "[{name: ci-token-admin}]"}},
		{"secrets/shop/token", "v1 Secret", "annotations: {kubernetes.io/service-account.name: ci, kubernetes.io/service-account.uid: a}",
			"type: kubernetes.io/service-account-token, data: {token: YQ==}",
			map[string]string{"data": "null", "metadata annotations": "{kubernetes.io/service-account.name: ci}"}},
		{"configmaps/shop/ca", "v1 ConfigMap", `annotations: {service.beta.openshift.io/inject-cabundle: "true"}`,
			`data: {service-ca.crt: a, b: "no", c: "1e3", d: "x\n---\n\e\N\x7f", e: "010"}`,
			map[string]string{"data": `{b: "no", c: "1e3", d: "x\n---\n\e\N\x7f", e: "010"}`}},
		{"example.com/widgets/shop/big", "example.com/v1 Widget", "", "spec: {id: 9007199254740993, share: 0.1234567890123}, status: {a: b}",
			map[string]string{"spec": "{id: 9007199254740993, share: 0.1234567890123}", "status": "null"}},
		{"example.com/widgets/shop/merge", "example.com/v1 Widget", "", `spec: [{"<<": {a: b}}]`, map[string]string{"spec": `[{"<<": {a: b}}]`}},
		{"example.com/gadgets/shop/plain", "example.com/v1 Gadget", "", "status: {a: b}", map[string]string{"status": "{a: b}"}},
	}
	for _, test := range tests {
		w.add(test.path, test.kind, test.metadata, test.fields)
	}
	got := w.recover(shop)
	must(t, got.err)
	for _, test := range tests {
		o := got.objects[strings.Fields(test.kind)[1]+test.path[strings.LastIndex(test.path, "/"):]]
		if o == nil {
			t.Fatalf("%s is not among %s", test.path, got.names)
		}
		for path, want := range test.want {
			if diff := cmp.Diff(parse(t, "v: "+want).field("v"), o.field(strings.Fields(path)...)); diff != "" {
				t.Errorf("%s, %s (-want +got):\n%s", test.path, path, diff)
			}
		}
	}
	got.want(t, strings.Replace(got.names, "PersistentVolume/lost", "", 1), "already being deleted", "services/ports (was 30001)",
		"retained: persistentvolumeclaims/b (was persistentvolumes/lost)", "oc patch pv")
}

func TestEachAPIServersKeysAreFound(t *testing.T) {
	for _, provider := range []string{"aescbc", "aesgcm", "secretbox"} {
		w := newWorld(t)
		add := func(seed byte, key, kind, fields string) {
			w.put(key, encrypt(t, provider, seed, key, stored(t, describe(key, kind, "", fields))))
		}
		// All three keys are named 1.
		add(2, "/openshift.io/routes/shop/web", "route.openshift.io/v1 Route", "spec: {host: shop.example.com}")
		add(3, "/openshift.io/oauth/accesstokens/a", "oauth.openshift.io/v1 OAuthAccessToken", "")
		add(1, "/kubernetes.io/secrets/shop/db", "v1 Secret", "data: {password: YQ==}")
		for seed, name := range map[byte]string{2: "openshift-apiserver", 3: "openshift-oauth-apiserver"} {
			add(1, "/kubernetes.io/secrets/openshift-config-managed/encryption-config-"+name, "v1 Secret",
				"data: {encryption-config: "+base64.StdEncoding.EncodeToString([]byte(configOf(provider, seed)))+"}")
		}
		var log strings.Builder
		for _, w.configs = range [][][]byte{nil, {[]byte(configOf(provider, 9))}} {
			w.recover(shop).want(t, "Namespace/shop", "key "+provider+":1, which was not found", "2 of the objects cannot be read")
			if found, err := Verify(t.Context(), w.source(&log)); err != nil || len(found.Locked) != 3 || found.Encrypted != 0 {
				t.Errorf("%s, without keys: %+v, %v", provider, found, err)
			}
		}
		w.configs = [][]byte{[]byte(configOf(provider, 1))}
		got := w.recover(shop)
		got.want(t, "Namespace/shop Secret/db Route/web")
		if got.err != nil || got.objects["Secret/db"].text("data", "password") != "YQ==" {
			t.Errorf("%s: %v", provider, got.err)
		}
		w.recover(asking(t, "", "oauthaccesstoken")).want(t, "OAuthAccessToken/a")

		w.put("/kubernetes.io/secrets/shop/kms", "k8s:enc:kms:v2:vault:x")
		w.put("/kubernetes.io/secrets/shop/old", "k8s:enc:aescbc:v1:retired:x").put("/kubernetes.io/secrets/shop/old", "")
		found, err := Verify(t.Context(), w.source(&log))
		if diff := cmp.Diff(Summary{Revision: 10, Keys: 7, Encrypted: 5, KMS: 1}, found); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got):\n%s", provider, err, diff)
		}
	}
}

func envelope(t testing.TB, version, kind, raw string) string {
	encoded, err := (&runtime.Unknown{TypeMeta: runtime.TypeMeta{APIVersion: version, Kind: kind}, Raw: []byte(raw)}).Marshal()
	must(t, err)
	return "k8s\x00" + string(encoded)
}

func TestNothingIsDroppedWithoutAWord(t *testing.T) {
	var known runtime.Unknown
	must(t, known.Unmarshal([]byte(stored(t, describe("/shop/newer", "v1 ConfigMap", "", ""))[4:])))
	got := newWorld(t).
		put("/kubernetes.io/configmaps/shop/kms", "k8s:enc:kms:v2:vault:x").
		put("/kubernetes.io/configmaps/shop/\x1b[2J", "rubbish").
		put("/kubernetes.io/novelties/shop/a", envelope(t, "new.k8s.io/v1", "Novelty", "")).
		put("/kubernetes.io/configmaps/shop/newer", envelope(t, "v1", "ConfigMap", string(known.Raw)+"\x7a\x01x")).
		put("/kubernetes.io/example.com/widgets/shop/cbor", "\xd9\xd9\xf7\xa3\x4aapiVersion\x43a/b\x44kind\x41W\x48metadata\xa1\x44name\x44cbor").
		add("configmaps/shop/large", "v1 ConfigMap", "", "data: {a: "+strings.Repeat("a", maxAnnotations)+"}").
		recover(shop)
	got.want(t, "Namespace/shop ConfigMap/large ConfigMap/newer W/cbor", "by a KMS", "configmaps/kms", `"configmaps/\x1b[2J"`,
		"kind Novelty of new.k8s.io/v1): novelties/a", "lost them: configmaps/newer\n", "--server-side`: configmaps/large\n",
		"3 of the objects cannot be read")
}

func TestAWrongNameListsNearOnes(t *testing.T) {
	w := newWorld(t).add("configmaps/shop/settings", "v1 ConfigMap", "", "").add("configmaps/shop/a", "v1 ConfigMap", "", "").
		add("a.example.com/widgets/shop/a", "a.example.com/v1 Widget", "", "").add("b.example.com/widgets/shop/a", "b.example.com/v1 Widget", "", "")
	for _, name := range []string{"a", "b", "c", "d", "default", "openshift", "gone"} {
		w.add("namespaces/"+name, "v1 Namespace", "", "")
	}
	w.put("/kubernetes.io/namespaces/gone", "")
	for request, want := range map[[2]string]string{
		{"shpo"}:                 "closest names are: shop,",
		{"gone"}:                 "was deleted before this backup was taken",
		{"shop", "cm,confgmap"}:  "closest types are: configmaps,",
		{"shop", "cm a setings"}: "closest names are: settings,",
		{"shop", "widget"}:       "name one of widgets.a.example.com, widgets.b.example.com",
		{"", "configmaps"}:       "is --namespace missing?",
	} {
		w.recover(asking(t, request[0], request[1])).want(t, "", want)
	}
}

func TestTextSurvivesBesideAMergeKey(t *testing.T) {
	const text = "a\u0085b\u007f\u009f\u2028\ufeff\uffff \U0001f600"
	got := newWorld(t).put("/kubernetes.io/example.com/widgets/shop/a",
		`{"apiVersion":"a/b","kind":"W","metadata":{"name":"a"},"spec":{"<<":"`+text+`"}}`).recover(shop)
	if got := got.objects["W/a"].text("spec", "<<"); got != text {
		t.Errorf("got %+q", got)
	}
}
