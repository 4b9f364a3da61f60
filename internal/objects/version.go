package objects

import (
	"bytes"
	"encoding/json"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// convertBuiltIn deals with an object that an older release wrote in an alpha or beta version. The API server still reads
// those, but no longer serves them. It gets the stable version of its kind if that has all of its fields.
func (r *recovery) convertBuiltIn(k keyspace.Key, o *object) {
	stored := o.GroupVersionKind()
	if isCustom(k) || o.bulky || !strings.Contains(stored.Version, "alpha") && !strings.Contains(stored.Version, "beta") {
		return
	}
	converted := wrap(o.DeepCopy().Object)
	switch k.Type {
	case "ingresses":
		convertIngress(converted)
	case "poddisruptionbudgets":
		// An empty selector matched no pod, and now matches all.
		if isEmpty(o.field("spec", "selector")) && len(o.section("spec", "selector", "matchLabels")) == 0 {
			delete(converted.section("spec"), "selector")
		}
	}
	// The kinds of the group "extensions" went to the last two.
	for _, version := range []string{stored.Group + "/v2", stored.Group + "/v1", "apps/v1", "networking.k8s.io/v1"} {
		typed, err := scheme().New(schema.FromAPIVersionAndKind(version, stored.Kind))
		if err != nil {
			continue
		}
		converted.SetAPIVersion(version)
		text, _ := json.Marshal(converted.Object)
		decoder := json.NewDecoder(bytes.NewReader(text))
		if decoder.DisallowUnknownFields(); decoder.Decode(typed) == nil {
			o.Object = converted.Object
			r.noteWith("These were stored in an old version, and are converted", k, "to "+version)
			return
		}
	}
	r.noteWith("WARNING: if the cluster no longer serves their version, it refuses these until you convert them", k, o.GetAPIVersion())
}

func convertIngress(o *object) {
	spec := o.section("spec")
	backends := []map[string]any{o.section("spec", "backend")}
	if backends[0] != nil {
		spec["defaultBackend"] = backends[0]
		delete(spec, "backend")
	}
	for _, rule := range o.items("spec", "rules") {
		for _, path := range wrap(rule).items("http", "paths") {
			if backends = append(backends, wrap(path).section("backend")); path["pathType"] == nil {
				path["pathType"] = "ImplementationSpecific"
			}
		}
	}
	for _, backend := range backends {
		port := map[string]any{"number": backend["servicePort"]}
		if name, ok := backend["servicePort"].(string); ok {
			port = map[string]any{"name": name}
		}
		if backend["serviceName"] != nil {
			backend["service"] = map[string]any{"name": backend["serviceName"], "port": port}
		}
		drop(backend, "serviceName", "servicePort")
	}
}
