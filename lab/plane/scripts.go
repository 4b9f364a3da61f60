package plane

import (
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
)

// gatherScript stands in for `oc adm must-gather`. It shares no code with what reads a must-gather.
//
//go:embed gather.sh
var gatherScript []byte

func installGatherScript(bin string) error {
	if err := os.WriteFile(filepath.Join(bin, "lab-gather"), gatherScript, 0o755); err != nil {
		return fmt.Errorf("install lab-gather: %w", err)
	}
	return nil
}
