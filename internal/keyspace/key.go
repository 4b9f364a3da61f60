package keyspace

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Other is the Type of a key that no API server wrote. Its Name is the whole key.
const Other = "(other keys)"

// CRDs is the Type of CustomResourceDefinitions.
const CRDs = "customresourcedefinitions.apiextensions.k8s.io"

// CompactionKey is where API servers announce the revision that they compact etcd to.
const CompactionKey = "compact_rev_key"

// Key names an object. Type is a plural; that of a custom resource is followed by its group.
type Key struct{ Type, Namespace, Name string }

// renamed has the types that are stored under another name than that of the API.
var renamed = map[string]string{
	"minions": "nodes", "controllers": "replicationcontrollers", "ingress": "ingresses", "useridentities": "identities",
	"services/specs": "services", "services/endpoints": "endpoints",
}

// Parse splits a key of the form /PREFIX/[GROUP/]TYPE/[NAMESPACE/]NAME.
func Parse(key string) Key {
	other := Key{Type: Other, Name: key}
	parts := strings.Split(key, "/")
	if len(parts) < 4 || parts[0] != "" ||
		parts[1] != "kubernetes.io" && parts[1] != "openshift.io" && parts[1] != "registry" {
		return other
	}
	var k Key
	switch first, second := parts[2], parts[3]; {
	case first == "services":
		k.Type, parts = first+"/"+second, parts[4:]
	case first == "oauth":
		k.Type, parts = first+second, parts[4:]
	case strings.Contains(first, "."):
		k.Type, parts = second+"."+first, parts[4:]
	default:
		k.Type, parts = first, parts[3:]
	}
	k.Type = cmp.Or(renamed[k.Type], k.Type)
	switch len(parts) {
	case 1:
		k.Name = parts[0]
	case 2:
		k.Namespace, k.Name = parts[0], parts[1]
	default:
		return other
	}
	return k
}

// String returns TYPE/NAME, safe for a terminal.
func (k Key) String() string { return Printable(k.Type + "/" + k.Name) }

// HasEncryptionConfig reports whether an object is a Secret with the keys of one of OpenShift's API servers. Those of
// openshift-apiserver and oauth-apiserver are nowhere else in a backup.
func (k Key) HasEncryptionConfig() bool {
	return k.Type == "secrets" && strings.HasPrefix(k.Name, "encryption-config") && slices.Contains([]string{
		"openshift-config-managed", "openshift-apiserver", "openshift-oauth-apiserver", "openshift-kube-apiserver",
	}, k.Namespace)
}

// Printable quotes text from a database if a terminal would not show it as it is.
func Printable(text string) string {
	if quoted := strconv.Quote(text); quoted[1:len(quoted)-1] != text {
		return quoted
	}
	return text
}

// Some joins the first few of a list of names, and counts the rest.
func Some(names []string, limit int) string {
	if len(names) <= limit {
		return strings.Join(names, ", ")
	}
	return strings.Join(names[:limit], ", ") + " and " + strconv.Itoa(len(names)-limit) + " more"
}
