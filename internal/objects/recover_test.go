package objects

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/protowire"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/openshift/cluster-etcd-operator/test/fipstest"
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
		"Pod/orphan Deployment/web StatefulSet/db ResourceQuota/quota"
	got := w.recover(shop)
	must(t, got.err)
	got.want(t, all, "content of volumes", finished+": pods/done, jobs/migrate", operated+": secrets/password",
		deleting+": configmaps/leaving", "pods/web-1-a, replicasets/web-1\n", "delete them: persistentvolumeclaims/data-db-0, pods/orphan",
		deleted+": configmaps/deleted\n", "pods that use them: serviceaccounts/default\n", "`oc create -f FILE`")
	if crd := got.objects["CustomResourceDefinition/widgets.example.com"]; crd.GetAPIVersion() != "apiextensions.k8s.io/v1" ||
		len(crd.items("spec", "versions")) != 1 || crd.field("spec", "version") != nil {
		t.Errorf("no API server takes %v", crd.Object)
	}
	w.recover(Request{Namespace: "shop"}).want(t, strings.Replace(all, " Secret/mine", "", 1),
		unasked+": secrets/builder-dockercfg-x2x2x, secrets/mine, secrets/password, secrets/tls\n")
	everything := w.recover(Request{Namespace: "shop", All: true})
	// Of all keys, only the unused CRD and the two objects outside the namespace are missing. One key was written twice.
	if len(everything.objects) != len(w.changes)-4 || strings.Contains(everything.log, "out, since") {
		t.Errorf("--all printed %s\n%s", everything.names, everything.log)
	}
	everything.want(t, everything.names, "will run again: pods/done, jobs/migrate\n")

	for arguments, want := range map[string]string{
		"svc": "Service/front Service/outside", "Deployment.apps": "Deployment/web", "wi": "Widget/blue",
		"widgets.example.com": "Widget/blue", "secrets": "Secret/mine", "secret/password": "Secret/password", "job migrate": "Job/migrate",
		"deploy,secret,deploy": "Secret/mine Deployment/web", "secret password mine": "Secret/mine Secret/password",
		"ev": "Event/event", "cm/deleted": "ConfigMap/deleted",
		"job/migrate secret/mine": "Secret/mine Job/migrate", "all": "Service/front Service/outside Pod/orphan Deployment/web StatefulSet/db",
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

func TestFIPSModeDoesNotDecryptSecretbox(t *testing.T) {
	if !fipstest.Enter(t) {
		return
	}
	const key = "/kubernetes.io/secrets/shop/db"
	w := newWorld(t)
	w.put(key, encrypt(t, "secretbox", 1, key, stored(t, describe(key, "v1 Secret", "", "data: {password: YQ==}"))))
	w.configs = [][]byte{[]byte(configOf("secretbox", 1))}
	w.recover(shop).want(t, "Namespace/shop", "not approved in FIPS mode")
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
		recover(shop)
	got.want(t, "Namespace/shop ConfigMap/newer W/cbor", "by a KMS", "configmaps/kms", `"configmaps/\x1b[2J"`,
		"kind Novelty of new.k8s.io/v1): novelties/a", "lost them: configmaps/newer\n",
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

// has compares a field of a printed object with some YAML.
func (r result) has(t *testing.T, name, path, want string) {
	t.Helper()
	if r.objects[name] == nil {
		t.Fatalf("%s is not among %s\n%s", name, r.names, r.log)
	}
	if diff := cmp.Diff(parse(t, "v: "+want).field("v"), r.objects[name].field(strings.Fields(path)...)); diff != "" {
		t.Errorf("%s, %s (-want +got):\n%s", name, path, diff)
	}
}

// notes reports whether one note has both texts.
func (r result) notes(sentence, name string) bool {
	return slices.ContainsFunc(strings.Split(r.log, "\n- "), func(note string) bool {
		return strings.Contains(note, sentence) && strings.Contains(note, name)
	})
}

func TestAHeldRolloutKeepsTheVersionThatRan(t *testing.T) {
	template := func(image, labels string) string {
		return "template: {metadata: {labels: {app: a, " + labels + "}}, spec: {containers: [{image: " + image + "}]}}"
	}
	w := newWorld(t).
		add("deployments/shop/paused", "apps/v1 Deployment", "", "spec: {paused: true, "+template("v2", "")+"}").
		add("deployments/shop/stuck", "apps/v1 Deployment", "", "spec: {"+template("v2", "")+"}, status: {replicas: 2, updatedReplicas: 1}").
		add("statefulsets/shop/db", "apps/v1 StatefulSet", "",
			"spec: {updateStrategy: {rollingUpdate: {partition: 1}}}, status: {currentRevision: db-v0, updateRevision: db-v1}").
		add("daemonsets/shop/agent", "apps/v1 DaemonSet", "", "spec: {updateStrategy: {type: OnDelete}}")
	for _, set := range []string{"paused v1 0", "paused v2 1", "stuck v1 1", "stuck v2 1"} {
		f := strings.Fields(set)
		w.add("replicasets/shop/"+f[0]+"-"+f[1], "apps/v1 ReplicaSet", ownedBy("Deployment", f[0]),
			"spec: {replicas: "+f[2]+", "+template(f[1], "pod-template-hash: h")+"}")
	}
	for _, i := range []string{"0", "1"} {
		w.add("controllerrevisions/shop/db-v"+i, "apps/v1 ControllerRevision", ownedBy("StatefulSet", "db"), "").
			add("pods/shop/db-"+i, "v1 Pod", ownedBy("StatefulSet", "db")+", labels: {controller-revision-hash: db-v"+i+"}", "")
	}
	w.recover(shop).want(t, "Namespace/shop ControllerRevision/db-v0 Pod/db-0 ReplicaSet/paused-v2 ReplicaSet/stuck-v1 "+
		"Deployment/paused Deployment/stuck StatefulSet/db DaemonSet/agent",
		"or pods: deployments/paused, deployments/stuck, statefulsets/db, daemonsets/agent\n", "for: statefulsets/db (db-v0)\n")
}

func TestAnOldBuiltInVersionIsConvertedOrNamed(t *testing.T) {
	w := newWorld(t).
		add("cronjobs/shop/a", "batch/v1beta1 CronJob", "", "spec: {schedule: daily}").
		add("poddisruptionbudgets/shop/none", "policy/v1beta1 PodDisruptionBudget", "", "spec: {selector: {}}").
		add("poddisruptionbudgets/shop/some", "policy/v1beta1 PodDisruptionBudget", "", `spec: {selector: {matchLabels: {a: ""}}}`).
		add("ingress/shop/a", "extensions/v1beta1 Ingress", "", "spec: {backend: {serviceName: a, servicePort: 80}, "+
			"rules: [{http: {paths: [{backend: {serviceName: b, servicePort: web}}]}}]}").
		add("daemonsets/shop/a", "extensions/v1beta1 DaemonSet", "", "spec: {templateGeneration: 3}")
	got := w.recover(shop)
	got.has(t, "CronJob/a", "apiVersion", "batch/v1")
	got.has(t, "PodDisruptionBudget/none", "spec", "{}")
	got.has(t, "PodDisruptionBudget/some", "spec", `{selector: {matchLabels: {a: ""}}}`)
	got.has(t, "Ingress/a", "apiVersion", "networking.k8s.io/v1")
	got.has(t, "Ingress/a", "spec", "{defaultBackend: {service: {name: a, port: {number: 80}}}, "+
		"rules: [{http: {paths: [{pathType: ImplementationSpecific, backend: {service: {name: b, port: {name: web}}}}]}}]}")
	got.want(t, got.names, "cronjobs/a (to batch/v1)", "convert them: daemonsets/a (extensions/v1beta1)\n")
}

func TestRawPrintsWhatIsStoredAndServerSideManagersAreNamed(t *testing.T) {
	w := newWorld(t).addCRD("widgets", "Widget", "", "subresources: {status: {}}").add("example.com/widgets/shop/a", "example.com/v1 Widget",
		"managedFields: [{manager: helm, operation: Apply}, {manager: b, operation: Apply, subresource: status}, {manager: c}]", "status: {id: 7}")
	got := w.recover(shop)
	got.want(t, got.names, "--force-conflicts: widgets.example.com/a (helm)\n")
	got = w.recover(Request{Namespace: "shop", Raw: true})
	got.has(t, "Widget/a", "status", "{id: 7}")
	got.has(t, "Widget/a", "metadata uid", "a")
	got.has(t, "CustomResourceDefinition/widgets.example.com", "apiVersion", "apiextensions.k8s.io/v1beta1")
}

func TestOnlyAnUnknownFieldWithContentIsALoss(t *testing.T) {
	// The stored form lacks the empty fields that this release writes, so it is shorter even with an unknown one.
	for unknown, want := range map[string]bool{
		"": false, "\x7a\x00": false, "\x80\x07\x00": false, "\x82\x07\x02\x0a\x00": false,
		"\x7a\x01x": true, "\x80\x07\x01": true, "\x82\x07\x03\x0a\x01x": true,
	} {
		metadata := "\x0a\x01a" + unknown
		o, err := decode([]byte(envelope(t, "v1", "ConfigMap", string([]byte{0x0a, byte(len(metadata))})+metadata)))
		if must(t, err); o.newer != want {
			t.Errorf("%q: got %v", unknown, o.newer)
		}
	}
}

func TestProtobufThatWouldFillTheMemoryIsNotDecoded(t *testing.T) {
	nest := func(content string, numbers ...protowire.Number) string {
		for _, number := range slices.Backward(numbers) {
			content = string(protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), content))
		}
		return content
	}
	many := func(count int, number protowire.Number) string { return strings.Repeat(nest("", number), count) }
	for name, test := range map[string]struct {
		version, kind, body string
		refused             bool
	}{
		"some containers":    {"v1", "Pod", nest(many(100, 2), 2), false},
		"empty containers":   {"v1", "Pod", nest(many(700_000, 2), 2), true},
		"in a template":      {"apps/v1", "Deployment", nest(many(700_000, 1), 2, 3, 2), true},
		"behind a pointer":   {"v1", "ReplicationController", nest(many(700_000, 2), 2, 3, 2), true},
		"in a map":           {"apiextensions.k8s.io/v1beta1", "CustomResourceDefinition", nest(many(700_000, 25), 2, 5, 1, 29, 2), true},
		"deeply nested":      {"apiextensions.k8s.io/v1beta1", "CustomResourceDefinition", nest(nest("", slices.Repeat([]protowire.Number{28}, 200)...), 2, 5, 1), true},
		"data that looks so": {"v1", "Secret", nest(many(700_000, 2), 2, 2), false},
	} {
		_, err := decode([]byte(envelope(t, test.version, test.kind, nest("a", 1, 1)+test.body)))
		if (err != nil) != test.refused || test.refused && !strings.Contains(err.Error(), "more parts") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestADeletedNamespaceComesFromTheHistory(t *testing.T) {
	const dying, root = "deletionTimestamp: 2026-01-01T00:00:00Z", "/kubernetes.io/"
	w := newWorld(t).
		add("configmaps/shop/earlier", "v1 ConfigMap", "", "").put(root+"configmaps/shop/earlier", "").
		add("configmaps/shop/prices", "v1 ConfigMap", "", "data: {a: b}").
		add("pods/shop/bare", "v1 Pod", "", "status: {phase: Running}").addClaim("data", "Delete", "").
		add("namespaces/shop", "v1 Namespace", dying, "").
		add("persistentvolumes/data", "v1 PersistentVolume", "", "spec: {persistentVolumeReclaimPolicy: Retain}").
		add("pods/shop/bare", "v1 Pod", dying, "status: {phase: Failed}").
		add("configmaps/shop/prices", "v1 ConfigMap", "", "").put(root+"configmaps/shop/prices", "")
	const all = "Namespace/shop PersistentVolume/data ConfigMap/prices PersistentVolumeClaim/data Pod/bare"
	for range 2 {
		got := w.recover(shop)
		must(t, got.err)
		got.want(t, all, deleted+": configmaps/earlier\n", "still has: configmaps/prices", "just before that")
		got.has(t, "ConfigMap/prices", "data", "{a: b}")
		w.put(root+"pods/shop/bare", "").put(root+"persistentvolumeclaims/shop/data", "").put(root+"namespaces/shop", "")
	}

	compacted := (&world{t: t}).add("namespaces/shop", "v1 Namespace", dying, "").put(root+"configmaps/shop/prices", "")
	compacted.recover(shop).want(t, "Namespace/shop", "prefer an earlier backup", "use an earlier one): configmaps/prices", "1 of the objects")

	w.add("namespaces/shop", "v1 Namespace", "", "").add("configmaps/shop/prices", "v1 ConfigMap", "", "data: {a: new}")
	got := w.recover(shop)
	got.want(t, "Namespace/shop ConfigMap/prices", deleted+": configmaps/earlier, persistentvolumeclaims/data, pods/bare\n")
	got.has(t, "ConfigMap/prices", "data", "{a: new}")
}

func TestTheAPIServiceOfACRDIsLeftToTheAPIServer(t *testing.T) {
	const path, kind = "apiregistration.k8s.io/apiservices/", "apiregistration.k8s.io/v1 APIService"
	newWorld(t).add(path+"of-a-crd", kind, `labels: {kube-aggregator.kubernetes.io/automanaged: "true"}`, "").add(path+"mine", kind, "", "").
		recover(asking(t, "", "apiservices")).want(t, "APIService/mine", remade)
}
