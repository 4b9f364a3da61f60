package preflight

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
)

// Every lab with Services runs the real nft. Only a script can play a kernel that lacks a module.
func TestAKernelWithoutNATIsNamedWithTheModulesAndWhatNftSaid(t *testing.T) {
	tools := t.TempDir()
	if err := os.MkdirAll(filepath.Join(tools, "usr/sbin"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(tools, "usr/sbin/nft"), []byte("#!/bin/sh\necho Could not process rule >&2\nexit 1\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	err := probeFilter(hostinit.Runtime(tools))
	for _, want := range []string{"missing kernel feature", "nft_nat", "Could not process rule"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q in it", err, want)
		}
	}
}
