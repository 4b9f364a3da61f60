package fipstest

import (
	"crypto/fips140"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// Enter reports whether this process is in FIPS mode. If not, it has run the test in a process that is, and the caller returns.
// The mode cannot be changed once a process runs.
func Enter(t *testing.T) bool {
	t.Helper()
	if fips140.Enabled() {
		return true
	}
	command := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
	command.Env = append(os.Environ(), "GODEBUG=fips140=on")
	if output, err := command.CombinedOutput(); err != nil || !strings.Contains(string(output), "--- PASS: "+t.Name()) {
		t.Errorf("in FIPS mode: %v\n%s", err, output)
	}
	return false
}
