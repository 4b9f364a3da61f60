package main

import (
	"fmt"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"
)

const (
	widgets     = "apiextensions.k8s.io/customresourcedefinitions/widgets.example.com"
	widgetsSpec = "spec: {names: {shortNames: [wd]}, versions: [{name: v1, served: true}]}"
	terminating = "deletionTimestamp: '2026-03-01T12:00:00Z'"
)

// add writes an object, with more metadata and fields in YAML.
func (s shop) add(key, kind, metadata, fields string) {
	value, err := yaml.YAMLToJSON(fmt.Appendf(nil, "{apiVersion: v1, kind: %s, metadata: {name: %s, %s}, %s}", kind, path.Base(key), metadata, fields))
	check(s.t, err)
	s.Put("/kubernetes.io/"+key, string(value))
}

// remove deletes objects, and lets some seconds pass.
func (s shop) remove(seconds int, keys ...string) {
	for _, key := range keys {
		s.Put("/kubernetes.io/"+key, "")
	}
	s.Pass(seconds)
}

func ownedBy(kind, name string) string {
	return fmt.Sprintf("ownerReferences: [{kind: %s, name: %s, controller: true}]", kind, name)
}

// commands returns those that a command advises.
func (s shop) commands(arguments string) []string {
	_, out, log := runAmong(s.t, nil, append(strings.Fields(arguments), "--from", s.Directory)...)
	return regexp.MustCompile(`recover --deletion .*`).FindAllString(out+log, -1)
}

func TestDeletedGroupsWhatOneCommandTookAndItAllComesBack(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	s.add("namespaces/tenant", "Namespace", "", "")
	s.add(widgets, "CustomResourceDefinition", "", widgetsSpec)
	s.add("example.com/widgets/tenant/blue", "Widget", "", "")
	s.add("clusterroles/reader", "ClusterRole", "", "")
	s.add("validatingwebhookconfigurations/hook", "ValidatingWebhookConfiguration", "", "")
	s.add("deployments/tenant/web", "Deployment", "", "")
	s.add("replicasets/tenant/web-1", "ReplicaSet", ownedBy("Deployment", "web"), "")
	s.add("pods/tenant/web-1-a", "Pod", ownedBy("ReplicaSet", "web-1"), "")
	s.add("configmaps/tenant/of-web", "ConfigMap", ownedBy("Deployment", "web"), "")
	s.add("secrets/tenant/unrelated", "Secret", "", "")
	s.prices("one")
	s.BackUp()
	s.Pass(100)
	s.prices("two")
	s.remove(10, "pods/tenant/web-1-a", "events/tenant/e", "leases/tenant/l")
	s.namespace(dying)
	s.add(widgets, "CustomResourceDefinition", terminating, widgetsSpec)
	s.remove(1, "example.com/widgets/tenant/blue", widgets)
	s.remove(6, "clusterroles/reader", "validatingwebhookconfigurations/hook", "deployments/tenant/web")
	s.remove(1, "secrets/tenant/unrelated")
	s.prices("torn-down")
	s.remove(9, "configmaps/shop/prices", "namespaces/shop", "replicasets/tenant/web-1", "configmaps/tenant/of-web")
	s.wants("deleted", 0, "12:01:55Z  8 objects: 2 configmaps", "namespaces/shop", "blue in tenant", "--deletion", "1 object: 1 secrets",
		"Routine.*: 1 events, 1 leases, 1 pods, 1 replicasets", "!web-1", "!WARNING")
	s.wants("deleted -n shop", 0, "8 objects", "!unrelated")
	s.wants("deleted --until 2026-03-01T12:01:50Z", 0, ": 0.", "1 events")
	s.wants("deleted --since 2026-03-01T12:02:08Z", 0, ": 0.", "none")
	s.wants("deleted --since 2026-03-01T11:00:00Z", 0, "WARNING: the journal does not reach back")
	all := s.commands("deleted")[0]
	s.wants(all, 0, "name: shop", "name: widgets", "name: reader", "tea: two", "name: of-web", "name: blue", "name: web\n", "name: hook",
		"printed: 8", "!unrelated", "!WARNING", "!deletionTimestamp")
	s.wants(all+" -n tenant", 0, "name: blue", "!tea:", "(?s)not printed.*clusterroles/reader")
	s.wants("recover --deletion 1-2", 1, "no deletion of revisions 1 to 2")
	s.wants("recover -n shop --before-deletion", 0, "printed: 2", "(?s)at the same time.*blue in tenant, clusterroles/reader")
	s.wants("recover --before-deletion crd/widgets.example.com", 0, "name: widgets", "name: blue", "printed: 2")
	s.wants("recover --before-deletion -n tenant wd/blue pod/web-1-a", 0, "name: blue", "name: web-1-a")
	s.wants("recover --before-deletion -n tenant secret/typo", 1, "secrets/unrelated")
	s.wants("recover --at 2026-03-01T12:01:00Z -n tenant secret/unrelatd", 1, "closest names are: unrelated")
}

func TestOnlyAPodThatNobodyReplacesIsListed(t *testing.T) {
	s := newShop(t)
	s.add("pods/shop/catalog-x", "Pod", "ownerReferences: [{kind: CatalogSource, name: catalog}]", "")
	s.add("pods/shop/guard", "Pod", "", "")
	s.add("pods/shop/by-hand", "Pod", "", "")
	s.BackUp()
	s.remove(10, "pods/shop/catalog-x")
	s.remove(10, "pods/shop/guard")
	s.add("pods/shop/guard", "Pod", "", "")
	s.remove(10, "pods/shop/by-hand")
	s.wants("deleted", 0, "pods/by-hand", "Routine.*: 2 pods", "!catalog", "!guard")
	s.wants("recover -n shop --before-deletion pod/guard pod/catalog-x", 0, "name: catalog-x", "name: guard")
}

func TestEachObjectGetsItsLastValueAndOtherDeletionsAreListed(t *testing.T) {
	s := newShop(t)
	login := func(password string) { s.add("secrets/shop/login", "Secret", "", "data: {p: "+password+"}") }
	s.namespace("")
	s.add("services/specs/shop/uninstalled", "Service", "", "")
	login("first")
	s.prices("one")
	s.remove(90, "services/specs/shop/uninstalled")
	s.namespace(dying)
	s.Pass(5)
	s.wants("recover -n shop --before-deletion secret/login", 0, "p: first", "!oc replace")
	s.remove(5, "secrets/shop/login", "configmaps/shop/prices", "namespaces/shop")
	s.wants("recover -n shop --before-deletion", 0, "(?s)more was deleted at 2026-03-01T12:00:04Z.*services/uninstalled")
	s.wants(s.commands("deleted")[0], 0, "name: uninstalled", "namespace of these no longer exists")
	s.namespace("")
	s.Pass(1)
	s.BackUp()
	login("second")
	login("third")
	s.remove(5, "secrets/shop/login")
	s.wants("recover -n shop --before-deletion cm/prices secret/login", 0, "p: third", "tea: one", `more than once.*12:01:34Z: secrets/login \(--revision 7\)`)
	s.wants("recover -n shop --revision 7 secret/login", 0, "p: first")
	s.wants("recover -n shop --before-deletion cm,secret", 0, "p: third", "(?s)not printed.*configmaps/prices", "!tea:")
	s.remove(1, "namespaces/shop")
	s.wants("recover -n shop --before-deletion", 0, "printed: 1", "more than once.*of 3 objects, was at 2026-03-01T12:01:34Z")
	s.wants(s.commands("recover -n shop --before-deletion")[1], 0, "p: first", "tea: one")
}

func TestWhatTheJournalLacksOfADeletionIsSaid(t *testing.T) {
	s := newShop(t)
	s.Stop()
	s.namespace("")
	s.prices("one")
	s.namespace(dying)
	s.Record()
	s.Pass(10)
	s.wants("deleted", 0, "changes since .* are not read")
	s.BackUp()
	s.remove(5, "configmaps/shop/prices", "namespaces/shop")
	s.wants("deleted", 0, "before 2026.* 2 objects", "objects may be missing", "has a gap")
	for _, command := range append(s.commands("deleted"), "recover -n shop --before-deletion") {
		s.wants(command, 0, "kind: Namespace", "tea: one", "objects may be missing")
	}
	s.Stop()
	s.Pass(100)
	s.namespace("")
	s.BackUp()
	s.wants("recover -n shop --at latest", 1, "later changes are not read. Backup")
}

func TestManyNamespacesComeBackTogether(t *testing.T) {
	s := newShop(t)
	for i := range 50 {
		namespace, role := fmt.Sprint("namespaces/n", i), fmt.Sprintf("roles/n%d/r", i)
		s.add(namespace, "Namespace", "", "")
		s.add(role, "Role", "", "")
		s.add(namespace, "Namespace", terminating, "")
		s.remove(1, role, namespace)
	}
	s.wants("deleted", 0, "100 objects", "and 88 more")
	s.wants("deleted --all", 0, "roles/r in n49")
	s.wants(s.commands("deleted")[0], 0, "printed: 100")
}

func TestVolumesAreJudgedAtTheJournalsEnd(t *testing.T) {
	s := newShop(t)
	volume := func(policy, claim string) string {
		s.add("persistentvolumes/disk", "PersistentVolume", "",
			"spec: {persistentVolumeReclaimPolicy: "+policy+", claimRef: {namespace: shop, name: "+claim+", uid: u1}}")
		return s.Pass(1).Format(time.RFC3339)
	}
	s.namespace("")
	s.add("persistentvolumeclaims/shop/data", "PersistentVolumeClaim", "uid: u1", "spec: {volumeName: disk}, status: {phase: Bound}")
	at := "recover --at " + volume("Delete", "data")
	s.wants(at+" pv/disk", 0, "uid: u1", "Policy: Retain", "oc replace", "may not be current")
	s.wants(at+" -n shop pvc/data", 0, "volumeName: disk", "!EMPTY")
	s.wants("recover pv/disk --from "+s.BackUp(), 0, "uid: u1", "Policy: Retain", "was Delete")
	s.namespace(dying)
	s.remove(1, "persistentvolumeclaims/shop/data", "namespaces/shop")
	both := func(texts ...string) {
		t.Helper()
		s.wants("recover -n shop --before-deletion", 0, texts...)
		s.wants(at+" -n shop pvc/data", 0, texts...)
	}
	both("EMPTY.*still exist", "!volumeName")
	volume("Retain", "data")
	both("volumeName: disk", "!uid: u1", "!EMPTY")
	s.wants(at+" pv/disk", 0, "Policy: Retain", "could delete the disk", "!uid: u1")
	volume("Retain", "other")
	both("EMPTY.*other claims", "!volumeName")
	volume("Retain", "data")
	s.remove(5, "persistentvolumes/disk")
	both("WARNING: the volumes of these claims no longer exist")
	volume("Delete", "data")
	s.remove(1, "persistentvolumes/disk")
	both("EMPTY.*no longer exist", "!volumeName")
	commands := s.commands("deleted")
	s.wants(commands[len(commands)-1], 1, "their disks were deleted", "!kind:")
}

func TestSharedUserIDsAndPrivateKeysAreNamed(t *testing.T) {
	s := newShop(t)
	const label = "annotations: {openshift.io/sa.scc.mcs: 's0:c26,c5'}"
	s.add("namespaces/shop", "Namespace", label, "")
	s.add("routes/shop/web", "Route", "annotations: {kubectl.kubernetes.io/last-applied-configuration: PRIVATE}", "spec: {host: a, tls: {key: PRIVATE}}")
	s.add("oauth/accesstokens/t", "OAuthAccessToken", "", "refreshToken: PRIVATE")
	s.delete()
	s.wants("history -n shop route/web --diff", 0, "host: a", "!PRIVATE")
	s.wants("history oauthaccesstoken/t --diff", 0, "refreshToken", "!PRIVATE")
	s.wants("recover -n shop --before-deletion", 0, "--secrets was not given: routes/web", "SELinux label, which OpenShift may", "!PRIVATE")
	s.add("namespaces/newcomer", "Namespace", label, "")
	s.Pass(1)
	s.wants("recover -n shop --before-deletion --all", 0, "key: PRIVATE", "confidential.*routes/web", "WARNING.*SELinux.*shared with newcomer")
	s.wants("recover ns/shop --revision 3", 0, "shared with newcomer")
}

func TestWhatWasMadeAgainIsNotHarmed(t *testing.T) {
	s := newShop(t)
	for _, uid := range []string{"old", "new"} {
		s.add("namespaces/shop", "Namespace", "uid: "+uid+", annotations: {openshift.io/sa.scc.mcs: "+uid+"}", "")
		s.add(widgets, "CustomResourceDefinition", "", widgetsSpec)
		s.prices(uid)
		s.remove(0, "configmaps/shop/prices", widgets)
	}
	s.add(widgets, "CustomResourceDefinition", "", widgetsSpec)
	s.add("persistentvolumeclaims/shop/data", "PersistentVolumeClaim", "uid: u1", "")
	s.add("persistentvolumes/disk", "PersistentVolume", "", "spec: {persistentVolumeReclaimPolicy: Delete, claimRef: {namespace: shop, name: data, uid: u1}}")
	s.add("deployments/shop/web", "Deployment", "", "")
	s.add("deployments/shop/web", "Deployment", terminating+", finalizers: [orphan]", "")
	s.Pass(1)
	s.wants("recover --revision 3 ns/shop", 0, "mcs: new")
	s.wantsOfHost(0, "", "pv/disk", "uid: u1", "Policy: Delete", "!WARNING")
	s.wants("recover --before-deletion crd/widgets.example.com", 0, "!oc replace")
	s.wants("recover --before-deletion -n shop deploy/web", 0, "- orphan")
	s.wants(s.commands("deleted")[0], 0, "tea: old", "first values.*prices in shop .a later one has --revision 10")
}

// The local clock decides nothing: it is months ahead of the host's, or agrees with it.
func TestOnlyACurrentJournalIsTrustedWithOwnersAndReplacing(t *testing.T) {
	for _, agrees := range []bool{false, true} {
		s := newShop(t)
		if agrees {
			s.Now = time.Now().Add(-10 * time.Second)
			s.Record()
		}
		s.namespace("")
		s.add("secrets/shop/login", "Secret", ownedBy("Widget", "blue"), "")
		s.add("serviceaccounts/shop/default", "ServiceAccount", "", "imagePullSecrets: [{name: mine}]")
		s.Pass(1)
		s.wantsOfHost(time.Second, "shop", "secret/login", "ownerReferences:", "name: blue", "!WARNING")
		s.wantsOfHost(time.Second, "shop", "", "load them with `oc replace`")
		s.wantsOfHost(2*time.Minute, "shop", "secret/login", "!ownerReferences:", "without their owners.*Widget/blue")
		s.wants("recover --at latest -n shop secret/login", 0, "!ownerReferences:", "without their owners.*Widget/blue")
		s.wants("recover --at latest -n shop", 0, "oc edit", "!oc replace")
		s.wants("recover -n shop --from "+s.BackUp(), 0, "oc edit", "!oc replace")
	}
}

func TestASecretThatWasMadeAgainAndDeletedAgainLeadsToItsFirstValue(t *testing.T) {
	for _, seconds := range []int{0, 20} {
		s := newShop(t)
		for _, password := range []string{"original", "regenerated"} {
			s.add("secrets/shop/login", "Secret", ownedBy("Database", "db"), "data: {p: "+password+"}")
			s.remove(seconds, "secrets/shop/login")
		}
		s.Pass(1)
		s.wants("recover -n shop --before-deletion secret/login", 0, "p: regenerated", `WARNING.*more than once.*\(--revision 3\)`)
		s.wants("recover -n shop --revision 3 secret/login", 0, "p: original")
	}
}

func TestClusterScopedResourcesComeBackByTheirCRDOrType(t *testing.T) {
	s := newShop(t)
	s.add(widgets, "CustomResourceDefinition", "", widgetsSpec)
	s.add("example.com/widgets/early", "Widget", "", "")
	s.add("example.com/widgets/late", "Widget", "", "")
	s.remove(70, "example.com/widgets/early")
	s.wants("recover --before-deletion wd", 0, "name: early", "printed: 1")
	s.add(widgets, "CustomResourceDefinition", terminating, widgetsSpec)
	s.Pass(20)
	s.remove(1, "example.com/widgets/late", widgets)
	s.wants("recover --before-deletion crd/widgets.example.com", 0, "name: late", "printed: 2", "(?s)not printed.*/early")
}

func TestANewClaimOfTheSameNameIsNotTakenForTheOldOne(t *testing.T) {
	s := newShop(t)
	const claim = "persistentvolumeclaims/shop/data"
	s.namespace("")
	s.add("persistentvolumes/disk", "PersistentVolume", "",
		"spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: shop, name: data, uid: u1}}")
	s.add(claim, "PersistentVolumeClaim", "uid: u1", "spec: {volumeName: disk}, status: {phase: Bound}")
	at := "recover -n shop --at " + s.Pass(1).Format(time.RFC3339)
	s.wants(at, 0, "!new ones")
	s.remove(1, claim)
	s.add(claim, "PersistentVolumeClaim", "uid: u2", "spec: {}")
	s.Pass(1)
	for _, command := range []string{at, at + " pvc/data", "recover -n shop --before-deletion pvc/data"} {
		s.wants(command, 0, "WARNING: new ones have these names")
	}
}

func TestARangeTakesTheGroupsOnBothSidesOfAGap(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	for _, role := range []string{"roles/shop/before", "roles/shop/after"} {
		s.add(role, "Role", "", "")
		s.remove(4, role)
		s.Stop()
		s.prices(role)
		s.Record()
		s.Pass(10)
		s.BackUp()
		s.Pass(1)
	}
	s.wants("recover --deletion 1-1000", 0, "name: after", "name: before")
}

func TestAllThatASlowScriptDeletedIsNamedAndComesBackInOneRange(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	for i := range 35 {
		role := fmt.Sprint("roles/shop/r", i)
		s.add(role, "Role", "", "")
		s.remove(4, role)
	}
	s.wants("recover -n shop --before-deletion", 1, "roles/r34", `roles/r0\b`)
	s.delete()
	for _, target := range []string{"-n shop", "-n shop roles", "ns/shop"} {
		_, out, log := runAmong(t, nil, strings.Fields("recover --before-deletion "+target+" --from "+s.Directory)...)
		for i := range 35 {
			if !hasInOrder(out+log, []string{fmt.Sprintf(`\br%d\b`, i)}) {
				t.Errorf("%s: r%d is neither printed nor named", target, i)
				break
			}
		}
	}
	s.wants("recover --deletion 5-74", 0, "kind: Namespace", "name: r0", "name: r34")
}

func TestAGeneratedNameNeedNotBeKnown(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	s.add("configmaps/shop/settings-7fk2m", "ConfigMap", "", "")
	s.add("jobs/shop/report-2961", "Job", ownedBy("CronJob", "report"), "")
	s.remove(1, "configmaps/shop/settings-7fk2m", "jobs/shop/report-2961")
	s.wants("history -n shop cm/settings", 1, "settings-7fk2m")
	s.wants("recover -n shop --before-deletion cm/settings", 1, "settings-7fk2m")
	s.wants("recover -n shop --before-deletion cm/settings-7fk2m cm/typo", 1, "no deletion of cm/typo in")
	s.wants("recover -n shop --before-deletion cm,secret", 0, "name: settings-7fk2m", "WARNING.*: secret")
	s.wants("recover -n shop --before-deletion jobs", 0, "name: report-2961")
}

func TestAVolumeWhoseClaimIsTerminatingStaysRetained(t *testing.T) {
	s := newShop(t)
	s.add("persistentvolumeclaims/shop/data", "PersistentVolumeClaim", "uid: u1, "+terminating, "")
	s.add("persistentvolumes/disk", "PersistentVolume", "", "spec: {persistentVolumeReclaimPolicy: Delete, claimRef: {namespace: shop, name: data, uid: u1}}")
	s.Pass(1)
	s.wantsOfHost(0, "", "pv/disk", "uid: u1", "Policy: Retain", "was Delete")
}

func TestAnUnreadableObjectIsNotTakenForAnAbsentOne(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	s.add("persistentvolumeclaims/shop/data", "PersistentVolumeClaim", "uid: u1", "")
	s.add("persistentvolumes/disk", "PersistentVolume", "", "spec: {persistentVolumeReclaimPolicy: Delete, claimRef: {namespace: shop, name: data, uid: u1}}")
	at := "recover --at " + s.prices("one")
	s.Put(pricesKey, "k8s:enc:kms:v2:vault:x")
	s.Put("/kubernetes.io/persistentvolumeclaims/shop/data", "k8s:enc:kms:v2:vault:x")
	s.Pass(1)
	s.wants(at+" -n shop cm/prices", 0, "tea: one", "WARNING: these exist, but cannot be read.*configmaps/prices")
	s.wants(at+" pv/disk", 0, "uid: u1", "Policy: Retain")
}

func TestAResourceGetsAVersionThatItsCRDServesNow(t *testing.T) {
	s := newShop(t)
	s.add(widgets, "CustomResourceDefinition", "", widgetsSpec)
	s.Put(awkwardWidget("blue", "1"))
	s.add(widgets, "CustomResourceDefinition", "", "spec: {versions: [{name: v1}, {name: v2, served: true}]}")
	s.Pass(1)
	s.wants("recover -n shop --revision 4 widget/blue", 0, "apiVersion: a/v2")
}

func TestDeletionsWithoutAPauseFormBoundedGroups(t *testing.T) {
	for _, c := range []struct{ tenants, deletions, groups int }{{18, 18, 3}, {1, 18, 1}, {2, 70, 2}} {
		s := newShop(t)
		for i := range c.deletions {
			role := fmt.Sprintf("roles/n%d/r%d", i%c.tenants, i)
			s.add(role, "Role", "", "")
			s.remove(2, role)
		}
		commands, printed := s.commands("deleted"), 0
		for _, command := range commands {
			_, out, _ := runAmong(t, nil, strings.Fields(command)...)
			printed += strings.Count(out, "kind: Role")
		}
		if len(commands) != c.groups || printed != c.deletions {
			t.Errorf("%+v: %d groups bring back %d objects", c, len(commands), printed)
		}
	}
}

// awkward returns specs of nearly the size that etcd accepts. Those of two versions differ throughout.
func awkward(version string) map[string]string {
	nest := func(depth int, inner string) string {
		return strings.Repeat(`{"":`, depth) + inner + strings.Repeat("}", depth)
	}
	list := func(item string) string {
		return "[" + strings.Repeat(item+",", 1_400_000/(len(item)+1)) + version + "]"
	}
	var lines, keys strings.Builder
	for i := range 90_000 {
		fmt.Fprintf(&lines, `%x\n%s%[1]x\n`, i, version)
		fmt.Fprintf(&keys, `"%x":%s,`, i, version)
	}
	return map[string]string{
		"deep": nest(5000, list(version)), "maps": list(nest(50, version)), "lists": list("[[[[[[[[]]]]]]]]"), "keys": "{" + keys.String() + `"":0}`,
		"lines": `"` + lines.String() + `"`, "same-lines": `"` + strings.Repeat(version+`\n`, 450_000) + `"`,
		"words": nest(500, `"`+strings.Repeat(version+" ", 700_000)+`."`),
	}
}

func awkwardWidget(name, spec string) (key, value string) {
	return "/kubernetes.io/example.com/widgets/shop/" + name, `{"apiVersion":"a/v1","kind":"Widget","metadata":{"name":"` + name + `"},"spec":` + spec + "}"
}

// BenchmarkAwkwardObjects measures their time and memory.
func TestNoObjectBlowsUpTheOutput(t *testing.T) {
	specs := awkward("1")
	for _, name := range []string{"deep", "maps", "words"} {
		s := newShop(t)
		s.Put(awkwardWidget(name, specs[name]))
		s.Pass(1)
		s.wants("history -n shop --diff widget/"+name, 0, "too large to compare")
		status, out, log := runAmong(t, nil, "recover", "-n", "shop", "--at", "latest", "--from", s.Directory)
		if status != 0 || len(out) > 2<<20 || !strings.Contains(out, specs[name]) {
			t.Errorf("%s: status %d, %d bytes\n%s", name, status, len(out), log)
		}
	}
}
