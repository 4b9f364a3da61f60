package objects

import (
	"testing"

	"go.yaml.in/yaml/v2"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// Whatever is stored, reading it gives an error or an object that can be cleaned and printed.
func FuzzStoredObject(f *testing.F) {
	keys := keyring{}
	for path, seed := range map[string][2]string{
		"services/specs/shop/a":         {"v1 Service", "spec: {clusterIP: None, ports: [{port: 1, nodePort: 2}]}"},
		"serviceaccounts/shop/a":        {"v1 ServiceAccount", "secrets: [{name: a-token-x2x2x}]"},
		"jobs/shop/a":                   {"batch/v1 Job", "spec: {template: {spec: {containers: [{resources: {limits: {cpu: 1m}}}]}}}"},
		"persistentvolumeclaims/shop/a": {"v1 PersistentVolumeClaim", "spec: {volumeName: a}"},
		"ingress/shop/a":                {"extensions/v1beta1 Ingress", "spec: {backend: {serviceName: a}, rules: [{http: {paths: [{}]}}]}"},
		"imagestreams/shop/a":           {"image.openshift.io/v1 ImageStream", "spec: {tags: [{from: {kind: ImageStreamImage}}]}"},
		"a.b/restores/shop/a":           {"a.b/v1 Restore", "spec: {cron: []}, status: {state: {phase: a}, conditions: [{}]}"},
		"templates/shop/a":              {"template.openshift.io/v1 Template", "objects: [{kind: A}]"},
		"pods/shop/a":                   {"example.com/v1 Widget", "spec: {imagePullSecrets: [1]}, status: {phase: 9007199254740993}"},
		"apiextensions.k8s.io/customresourcedefinitions/a": {
			"apiextensions.k8s.io/v1beta1 CustomResourceDefinition", "spec: {version: v1, validation: {openAPIV3Schema: {type: object}}}",
		},
	} {
		key, plain := "/registry/"+path, stored(f, describe(path, seed[0], ownedBy("A", "a"), seed[1]))
		f.Add(key, []byte(plain))
		for _, provider := range []string{"aescbc", "aesgcm", "secretbox"} {
			keys.Add(keysIn(f, []byte(configOf(provider, 1))))
			f.Add(key, []byte(encrypt(f, provider, 1, key, plain)))
		}
	}
	f.Add("", []byte("k8s:enc:aescbc:v1:1:sixteen bytes..."))
	f.Fuzz(func(t *testing.T, key string, value []byte) {
		o, err := keys.read([]byte(key), value)
		if err != nil {
			return
		}
		r := &recovery{notes: map[string][]byte{}}
		name, k := o.GetName(), keyspace.Parse(key)
		r.omit(k, o)
		r.clean(k, o)
		text, err := o.toYAML()
		must(t, err)
		var printed struct {
			Metadata struct {
				Name string
				UID  any
			}
		}
		if err := yaml.Unmarshal(text, &printed); err != nil || printed.Metadata.Name != name || printed.Metadata.UID != nil {
			t.Errorf("%v: %q is printed as\n%s", err, name, text)
		}
	})
}
