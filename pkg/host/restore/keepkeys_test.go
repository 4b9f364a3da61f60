package restore

import (
	"crypto/fips140"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/test/fipstest"
)

func TestOnlyFIPSModeWarnsOfSecretbox(t *testing.T) {
	fipstest.Enter(t)
	for provider, want := range map[string]bool{"secretbox": fips140.Enabled(), "aesgcm": false} {
		var out strings.Builder
		r := restoring{Config: Config{HostFolder: filepath.Join(t.TempDir(), "etcd-host"), Out: &out, Now: time.Now}}
		file := filepath.Join(r.resources(), "kube-apiserver-pod-1", backupfile.EncryptionFile)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(`resources: [providers: [`+provider+`: {keys: [{name: "1", secret: YQ==}]}]]`), 0o600); err != nil {
			t.Fatal(err)
		}
		// There is no snapshot: the warning comes before it is read.
		err := r.keepKeys(t.Context())
		if got := strings.Contains(out.String(), "not approved in FIPS mode"); got != want {
			t.Errorf("%s: printed %q and ended with %v", provider, out.String(), err)
		}
	}
}
