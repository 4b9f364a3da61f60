package keyspace

import (
	"io"
	"path/filepath"
	"testing"

	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

func TestStoredBytesCountForTheTypeThatOcKnows(t *testing.T) {
	for key, want := range map[string]string{
		"/kubernetes.io/events/default/a": "events", "/kubernetes.io/namespaces/default": "namespaces",
		"/kubernetes.io/machine.openshift.io/machines/openshift-machine-api/a": "machines.machine.openshift.io",
		"/openshift.io/images/sha256:ab":                                       "images", "compact_rev_key": "others", "/openshift.io/useridentities/a": "identities",
		"/kubernetes.io/minions/a": "nodes", "/kubernetes.io/controllers/default/a": "replicationcontrollers",
		"/kubernetes.io/services/specs/default/a": "services", "/kubernetes.io/services/endpoints/default/a": "endpoints",
		"/openshift.io/oauth/accesstokens/sha256~a": "oauthaccesstokens",
	} {
		path := filepath.Join(t.TempDir(), "db")
		snapshottest.Write(t, path, func(put func(key, value string)) { put(key, "value") })
		if got, err := Walk(t.Context(), path, io.Discard, nil); err != nil || got.Stored[want] == 0 {
			t.Errorf("%q: got %v, %v; want %s", key, got.Stored, err, want)
		}
	}
}
