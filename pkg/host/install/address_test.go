package install

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// R5.5: the kubelet restarts a static pod if, and only if, its manifest changes.
func TestNewCertificatesRestartOnlyAnEtcdThatAdvertisesAnOldAddress(t *testing.T) {
	for started, restarts := range map[string]bool{here.String(): true, other.String(): false, "": false} {
		h := newHost(t)
		if err := Run(t.Context(), h.Config); err != nil {
			t.Fatal(err)
		}
		before, _ := os.ReadFile(h.manifest())
		h.write(filepath.Join(h.Resources, hostFolder, "started.json"), `{"address":"`+started+`"}`)
		h.Revision, h.Addresses = 0, []string{other.String()}
		h.certify(h.authority, other)
		kept := h.Config
		kept.KeepRunning = true
		err := Run(t.Context(), kept)
		if after, _ := os.ReadFile(h.manifest()); err != nil || string(after) != string(before) {
			t.Errorf("started at %q, and to be kept running: %v, with the manifest\n%s", started, err, after)
		}
		if err := Run(t.Context(), h.Config); err != nil {
			t.Fatal(err)
		}
		after, _ := os.ReadFile(h.manifest())
		revision, err := RevisionOf(after)
		if err != nil || revision != 1 || (string(before) != string(after)) != restarts || !strings.Contains(string(after), "etcd-pod-1") {
			t.Errorf("started at %q: %v, with the manifest\n%s", started, err, after)
		}
	}
}
