package objects

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

func hasPrivateKey(k keyspace.Key, o *object) bool {
	return k.Type == "routes" && o.text("spec", "tls", "key") != ""
}

// isConfidential reports whether an object holds a credential, or the cluster has encrypted it at rest.
func isConfidential(k keyspace.Key, o *object) bool {
	return o.encrypted || hasPrivateKey(k, o) || slices.Contains([]string{"secrets", "oauthaccesstokens", "oauthauthorizetokens", "oauthclients"}, k.Type)
}

// hider numbers values, so that a diff shows when one changes and when it returns. A hash would let it be guessed.
type hider map[[sha256.Size]byte]int

// maxHidden is how many values are remembered. Further ones all get the number 0.
const maxHidden = 200_000

// hideIn replaces the confidential values of an object.
func (h hider) hideIn(k keyspace.Key, o *object) {
	annotations := o.section("metadata", "annotations")
	if k.Type == "routes" {
		h.hide(o.section("spec", "tls"), "key")
		h.hide(annotations, lastApplied)
	}
	if !isConfidential(k, o) {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(o.Object)) {
		switch section := o.section(name); {
		case k.Type == "routes", slices.Contains([]string{"apiVersion", "kind", "metadata", "type", "immutable"}, name):
		case section != nil:
			h.hide(section, slices.Sorted(maps.Keys(section))...)
		default:
			h.hide(o.Object, name)
		}
	}
	// Annotations can have the values too: that of a client-side apply, or a token.
	h.hide(annotations, slices.Sorted(maps.Keys(annotations))...)
}

func (h hider) hide(section map[string]any, names ...string) {
	for _, name := range names {
		if section[name] == nil {
			continue
		}
		sum := sha256.Sum256(fmt.Append(nil, name, "=", section[name]))
		if h[sum] == 0 && len(h) < maxHidden {
			h[sum] = len(h) + 1
		}
		section[name] = fmt.Sprintf("(hidden value %d)", h[sum])
	}
}
