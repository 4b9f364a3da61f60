package restore

import (
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

func TestAFailureOfEtcdutlIsReportedWithItsCause(t *testing.T) {
	const info, stack = "2026-01-01T00:00:00Z\tinfo\trestoring snapshot\n", "\nmain.main()\n\t/src/main.go:27 +0x1d\n"
	for cause, after := range map[string]string{
		"Error: snapshot missing hash":                  "\n",
		"panic: freepages: failed to get all pages":     stack,
		"fatal error: out of memory":                    stack,
		"2026-01-01T00:00:00Z\tfatal\tfailed to commit": stack,
		"2026-01-01T00:00:00Z\tpanic\topen: no space":   stack + "panic: open" + stack,
	} {
		r := &restoring{Config: Config{HostFolder: t.TempDir()}}
		script := "#!/bin/sh\nprintf %s '" + info + cause + after + "' >&2; exit 2"
		if err := files.ReplaceFolder(t.Context(), filepath.Join(r.HostFolder, "bin"), map[string][]byte{"etcdutl": []byte(script)}); err != nil {
			t.Fatal(err)
		}
		if err := r.unpack(t.Context(), "snapshot", t.TempDir(), io.Discard); err == nil || !strings.HasPrefix(err.Error(), cause+" (") {
			t.Errorf("got %v, want %q", err, cause)
		}
	}
}
