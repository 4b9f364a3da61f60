package restore

import (
	"slices"
	"strings"
	"testing"
)

// withClusterAPI adds the stored objects of a Cluster API Machine on the node of the same name, and those of a worker.
func withClusterAPI(c controlPlane, name string, created int64) controlPlane {
	infrastructure := map[string]hostObject{}
	for name, role := range map[string]string{name: "master", "worker": "worker"} {
		key := "/kubernetes.io/cluster.x-k8s.io/machines/openshift-cluster-api/" + name
		if o, ok := parseHostObject(key, []byte(`{"metadata":{"labels":{"node-role.kubernetes.io/`+role+`":""}},`+
			`"spec":{"infrastructureRef":{"kind":"AWSMachine","name":"`+name+`"}},"status":{"nodeRef":{"name":"`+name+`"}}}`), "a"); ok {
			o.created = created
			c.objects[key] = o
		}
		noteInfrastructure(infrastructure, "/kubernetes.io/infrastructure.cluster.x-k8s.io/awsmachines/openshift-cluster-api/"+name,
			[]byte(`{"metadata":{"deletionTimestamp":"2030-01-01T00:00:00Z"}}`), created)
	}
	c.addInfrastructure(infrastructure, "a")
	return c
}

// R17.8
func TestARestoreKeepsTheClusterAPIObjectsOfPresentHosts(t *testing.T) {
	const self = "Node a 1"
	for name, test := range map[string]struct {
		restored, present controlPlane
		want              string
	}{
		"replaced": {withClusterAPI(plane(10, "a b", self), "b", 3), withClusterAPI(plane(20, "a c", self), "c", 11),
			"+Cluster API Machine c, +Infrastructure machine c, -Cluster API Machine b, -Infrastructure machine b"},
		"replaced across the APIs": {plane(10, "a b", self, "Machine b 3 b"), withClusterAPI(plane(20, "a c", self, "Machine c 11 c"), "c", 12),
			"+Cluster API Machine c, +Infrastructure machine c, +Machine c, -Machine b"},
		"deleted, but a member": {withClusterAPI(plane(10, "a b", self), "b", 3), plane(20, "a b", self), ""},
		"migrated since": {plane(10, "a b", self, "Machine b 3 b"), withClusterAPI(plane(20, "a b", self, "Machine b 3 b"), "b", 11),
			""},
	} {
		changes, err := hostChanges(test.restored, test.present, "a")
		var got []string
		for _, o := range changes {
			got = append(got, map[bool]string{true: "+", false: "-"}[len(o.value) > 0]+o.kind+" "+o.name)
		}
		if slices.Sort(got); err != nil || strings.Join(got, ", ") != test.want {
			t.Errorf("%s: %q, %v; want %s", name, got, err, test.want)
		}
	}
}

func TestOnlyTheRestoringHostIsNoLongerDestroyed(t *testing.T) {
	for name, want := range map[string]bool{"a": false, "b": true} {
		key := "/kubernetes.io/infrastructure.cluster.x-k8s.io/awsmachines/openshift-cluster-api/" + name
		value := string(withClusterAPI(plane(10, "a b"), name, 3).objects[key].value)
		if value == "" || strings.Contains(value, "deletionTimestamp") != want {
			t.Errorf("host %s: %q", name, value)
		}
	}
}
