package restore

import (
	"context"
	"crypto/fips140"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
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

// R17.12
func TestKeysThatCannotBeListedAreNotTakenForAbsent(t *testing.T) {
	late, cancel := context.WithDeadline(t.Context(), time.Time{})
	defer cancel()
	for name, test := range map[string]struct {
		ctx                  context.Context
		data, warns, refuses bool
	}{
		"a new host":   {ctx: t.Context()},
		"damaged data": {ctx: t.Context(), data: true, warns: true},
		"a slow disk":  {ctx: late, data: true, refuses: true},
	} {
		var out strings.Builder
		r := restoring{Config: Config{DataDirectory: t.TempDir(), Out: &out}, client: etcdclient.New(etcdclient.Config{})}
		defer r.client.Close()
		if path := start.DatabaseIn(r.DataDirectory); test.data {
			if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, make([]byte, 1<<16), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		err := r.checkKeysElsewhere(test.ctx)
		if err != nil || strings.Contains(out.String(), "WARNING") != test.warns || (len(r.refused) > 0) != test.refuses {
			t.Errorf("%s: printed %q, refused for %v, and ended with %v", name, out.String(), r.refused, err)
		}
	}
}
