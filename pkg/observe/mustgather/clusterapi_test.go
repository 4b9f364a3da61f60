package mustgather_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

const (
	entry           = `[{name: EtcdQuorumOperator, owner: clusteroperator/etcd}]`
	oneEntry        = `lifecycleHooks: {preDrain: ` + entry + `}`
	bothEntries     = `lifecycleHooks: {preDrain: ` + entry + `, preTerminate: ` + entry + `}`
	preDrain        = `pre-drain.delete.hook.machine.cluster.x-k8s.io/EtcdQuorumOperator: clusteroperator/etcd`
	preTerminate    = `pre-terminate.delete.hook.machine.cluster.x-k8s.io/EtcdQuorumOperator: clusteroperator/etcd`
	bothAnnotations = preDrain + ", " + preTerminate
	deleted         = `deletionTimestamp: "2026-01-01T00:00:00Z"`
	masterRole      = `labels: {node-role.kubernetes.io/master: ""}, `
)

func ofMachineAPI(authority, metadata, spec string) string {
	return fmt.Sprintf("kind: Machine\nmetadata: {name: m, uid: old, labels: {machine.openshift.io/cluster-api-machine-role: master}, %s}\n"+
		"spec: {%s}\nstatus: {authoritativeAPI: %q, nodeRef: {name: node}, addresses: [{type: InternalIP, address: 192.0.2.1}]}\n",
		metadata, spec, authority)
}

func ofClusterAPI(metadata, annotations string) string {
	return fmt.Sprintf("kind: Machine\nmetadata: {name: m, uid: new, annotations: {%s}, %s}\nspec: {failureDomain: west}\n"+
		"status: {phase: Running, nodeRef: {name: node}, addresses: [{type: InternalIP, address: 192.0.2.1}]}\n", annotations, metadata)
}

func describe(s *facts.Snapshot) string {
	if !s.MachineList.Holds() {
		return "unknown"
	}
	var words []string
	for _, m := range s.Machines {
		words = append(words, m.UID, []string{"unhooked", "hooked", "wrong-owner"}[m.Hook])
		for _, flag := range []struct {
			holds bool
			word  string
		}{
			{m.ClusterAPI, "ClusterAPI"}, {m.Migrating, "migrating"}, {m.Deleting, "deleting"}, {m.ExcludedFromDrain, "excluded"},
			{m.NodeRef != "node" || len(m.Addresses) != 1, "hostless"}, {m.Zone != "", m.Zone}, {len(m.OtherHooks) > 0, "held"},
		} {
			if flag.holds {
				words = append(words, flag.word)
			}
		}
	}
	return strings.Join(words, " ")
}

// R4.8, R4.9, R4.10
func TestTheAuthoritativeObjectCounts(t *testing.T) {
	const none = "kind: MachineList\nitems: []\n"
	for name, test := range map[string]struct{ old, twin, want string }{
		"the twin is gone, and the second hook is left": {
			ofMachineAPI("MachineAPI", deleted, "lifecycleHooks: {preTerminate: "+entry+"}"), none, "old hooked deleting"},
		"no Cluster API": {ofMachineAPI("", "", oneEntry), "", "old hooked"},
		"no twin":        {ofMachineAPI("MachineAPI", "", oneEntry), none, "old hooked"},
		"a request that is not granted": {ofMachineAPI("MachineAPI", "", oneEntry+", authoritativeAPI: ClusterAPI"), none,
			"old hooked"},
		"a twin asks for the second hook": {ofMachineAPI("MachineAPI", "", oneEntry), ofClusterAPI(masterRole, bothAnnotations), "old unhooked"},
		"the twin is a copy":              {ofMachineAPI("MachineAPI", "", bothEntries), ofClusterAPI(masterRole+deleted, ""), "old hooked"},
		"migrated":                        {ofMachineAPI("ClusterAPI", "", ""), ofClusterAPI(masterRole, bothAnnotations), "new hooked ClusterAPI west"},
		"migrated, without a role":        {ofMachineAPI("ClusterAPI", "", ""), ofClusterAPI("", bothAnnotations), "new hooked ClusterAPI west"},
		"migrated, without a status yet": {ofMachineAPI("ClusterAPI", "", bothEntries), "kind: Machine\nmetadata: {name: m, uid: new}\n",
			"new unhooked ClusterAPI"},
		"migrating":                {ofMachineAPI("Migrating", "", bothEntries), ofClusterAPI("", bothAnnotations), "old hooked migrating"},
		"migrating, twin unhooked": {ofMachineAPI("Migrating", "", bothEntries), ofClusterAPI(deleted, ""), "old unhooked migrating deleting"},
		"an unknown authority":     {ofMachineAPI("Other", "", oneEntry), none, "old hooked migrating"},
		"new, for Cluster API":     {ofMachineAPI("", "", "authoritativeAPI: ClusterAPI"), none, "old unhooked migrating"},
		"the twin is yet to come":  {ofMachineAPI("ClusterAPI", "", ""), none, "old unhooked migrating"},
		"the twin has gone":        {ofMachineAPI("ClusterAPI", deleted, bothEntries), none, "old unhooked deleting"},
		"the twin is not gathered": {ofMachineAPI("ClusterAPI", "", bothEntries), "", "unknown"},
		"a damaged file":           {ofMachineAPI("MachineAPI", "", bothEntries), "kind: Machine\nmetadata: 7\n", "unknown"},

		"only in Cluster API":  {"", ofClusterAPI(masterRole, bothAnnotations), "new hooked ClusterAPI west"},
		"with its own label":   {none, ofClusterAPI(`labels: {cluster.x-k8s.io/control-plane: ""}`, bothAnnotations), "new hooked ClusterAPI west"},
		"a worker":             {none, ofClusterAPI(`labels: {node-role.kubernetes.io/worker: ""}`, ""), ""},
		"one hook of two":      {none, ofClusterAPI(masterRole, preDrain), "new unhooked ClusterAPI west"},
		"one hook is left":     {none, ofClusterAPI(masterRole+deleted, preTerminate), "new hooked ClusterAPI deleting west"},
		"the escape hatch":     {none, ofClusterAPI(masterRole+deleted, ""), "new unhooked ClusterAPI deleting west"},
		"a wrong owner":        {none, ofClusterAPI(masterRole, bothAnnotations+"2"), "new wrong-owner ClusterAPI west"},
		"the hook of another":  {none, ofClusterAPI(masterRole, bothAnnotations+", pre-drain.delete.hook.machine.cluster.x-k8s.io/x: z"), "new hooked ClusterAPI west held"},
		"a copied drain label": {none, ofClusterAPI(masterRole, bothAnnotations+`, machine.openshift.io/exclude-node-draining: ""`), "new hooked ClusterAPI west"},
	} {
		files := tree{}
		for path, text := range map[string]string{
			"namespaces/openshift-machine-api/machine.openshift.io/machines/m.yaml": test.old,
			"namespaces/openshift-cluster-api/cluster.x-k8s.io/machines/m.yaml":     test.twin,
		} {
			if text != "" {
				files[path] = text
			}
		}
		g := must(mustgather.ReadFS(memory(files)))
		s, _ := observe.Snapshot(observe.Pass{Objects: g.Objects}, observe.ElapsedMemory())
		if got := describe(&s); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
		if warned := strings.Contains(fmt.Sprint(g.Warnings), "openshift-cluster-api"); warned != (test.want == "unknown") {
			t.Errorf("%s: warnings: %v", name, g.Warnings)
		}
	}
}
