package plane

import (
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

var (
	// gatherScript stands in for `oc adm must-gather`. It shares no code with what reads a must-gather.
	//
	//go:embed gather.sh
	gatherScript []byte
	//go:embed oc.sh
	ocScript []byte
	//go:embed ssh.sh
	sshScript []byte
)

func installScripts(bin string) error {
	scripts := map[string][]byte{"lab-gather": gatherScript, "lab-ssh": sshScript}
	if _, err := exec.LookPath("oc"); err != nil {
		scripts["oc"] = ocScript
	}
	for name, script := range scripts {
		if err := os.WriteFile(filepath.Join(bin, name), script, 0o755); err != nil {
			return fmt.Errorf("install %s: %w", name, err)
		}
	}
	return nil
}
