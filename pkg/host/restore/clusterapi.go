package restore

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

const (
	kindClusterAPIMachine = "Cluster API Machine"
	kindInfrastructure    = "Infrastructure machine"
)

var (
	clusterAPIKey = regexp.MustCompile(
		`^/(?:kubernetes\.io|registry)/cluster\.x-k8s\.io/machines/openshift-cluster-api/([^/]+)$`)
	infrastructureKey = regexp.MustCompile(
		`^/(?:kubernetes\.io|registry)/infrastructure\.cluster\.x-k8s\.io/([^/]+machine)s/openshift-cluster-api/([^/]+)$`)
)

// parseClusterAPIMachine reports whether a key and its value are a control-plane Machine of Cluster API.
func parseClusterAPIMachine(key string, value []byte, self string) (hostObject, bool) {
	found := clusterAPIKey.FindStringSubmatch(key)
	var machine struct {
		Metadata struct{ Labels map[string]string }
		Spec     struct{ InfrastructureRef struct{ Kind, Name string } }
		Status   struct{ NodeRef struct{ Name string } }
	}
	if found == nil || json.Unmarshal(value, &machine) != nil {
		return hostObject{}, false
	}
	// As in pkg/observe/clusterapi, which a host's binary cannot import because of its Kubernetes types.
	isMaster := slices.ContainsFunc([]string{
		"node-role.kubernetes.io/master", "node-role.kubernetes.io/arbiter", "node-role.kubernetes.io/control-plane",
		"cluster.x-k8s.io/control-plane",
	}, func(label string) bool {
		_, has := machine.Metadata.Labels[label]
		return has
	})
	node, ref := machine.Status.NodeRef.Name, machine.Spec.InfrastructureRef
	value, err := keptMachine(value, node == self)
	return hostObject{
		kind: kindClusterAPIMachine, name: found[1], node: node, value: value,
		infrastructure: strings.ToLower(ref.Kind) + "/" + ref.Name,
	}, isMaster && err == nil
}

// noteInfrastructure follows the objects of infrastructure providers. Whose they are is known once all Machines are read.
func noteInfrastructure(all map[string]hostObject, key string, value []byte, created int64) {
	found := infrastructureKey.FindStringSubmatch(key)
	if found == nil {
		return
	}
	if delete(all, key); len(value) > 0 {
		all[key] = hostObject{
			kind: kindInfrastructure, name: found[2], infrastructure: found[1] + "/" + found[2],
			created: created, value: bytes.Clone(value),
		}
	}
}

// addInfrastructure adds those of control-plane Machines. Cluster API cannot manage a Machine without its own.
func (c *controlPlane) addInfrastructure(all map[string]hostObject, self string) {
	nodes := map[string]string{}
	for _, o := range c.objects {
		if o.kind == kindClusterAPIMachine {
			nodes[o.infrastructure] = o.node
		}
	}
	for key, o := range all {
		if node, found := nodes[o.infrastructure]; found {
			o.node = node
			// As for its Machine: the provider must not destroy the host of the only member.
			if kept, err := withoutMetadata(o.value, deletionFields); err == nil && node == self {
				o.value = kept
			}
			c.objects[key] = o
		}
	}
}

// twinIsRestored reports whether an object of Cluster API belongs to a Machine of the Machine API that the backup has.
// The restore undoes that Machine's migration, so a twin that was kept would be in charge of the same host.
func twinIsRestored(restored, present controlPlane, o hostObject) bool {
	if o.kind != kindClusterAPIMachine && o.kind != kindInfrastructure {
		return false
	}
	for key, m := range present.objects {
		if m.kind == "Machine" && m.name == o.name {
			return restored.objects[key].created == m.created
		}
	}
	return false
}
