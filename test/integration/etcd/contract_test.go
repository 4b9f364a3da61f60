//go:build integration

package etcd

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

// etcdBinary is where `make lab-parts` puts etcd. TEST_ETCD_DIR names a directory below that one with another version.
var etcdBinary = filepath.Join("..", "..", "..", "bin", "lab", os.Getenv("TEST_ETCD_DIR"), "etcd")

func TestMain(m *testing.M) {
	if text := os.Getenv(restoreVariable); text != "" {
		fmt.Fprintln(os.Stderr, restoreInThisProcess(text))
		os.Exit(1)
	}
	path, err := filepath.Abs(etcdBinary)
	if err == nil {
		_, err = os.Stat(path)
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "there is no etcd to test against: run `make lab-parts` first: %v\n", err)
		os.Exit(1)
	}
	etcdBinary = path
	if err := os.Setenv(process.SharedDisk, fmt.Sprint(sharedDisk>>30)); err != nil {
		panic(err)
	}
	os.Exit(m.Run())
}

func TestEtcdKeepsTheContract(t *testing.T) {
	etcdclienttest.RunContract(t, etcdclienttest.Implementation{
		New: func(t *testing.T, spec etcdclienttest.Options) etcdclienttest.Subject { return start(t, spec) },
		Run: func(t *testing.T, body func(t *testing.T)) {
			// Most of a case is waiting until etcd takes its members for connected.
			t.Parallel()
			body(t)
		},
	})
}
