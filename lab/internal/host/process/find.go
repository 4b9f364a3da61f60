package process

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Find searches a program as a shell with that environment does; it returns an empty
// string if there is none.
func Find(program string, environment []string) string {
	if strings.Contains(program, "/") {
		return program
	}
	for _, entry := range slices.Backward(environment) {
		path, found := strings.CutPrefix(entry, "PATH=")
		if !found {
			continue
		}
		for _, dir := range filepath.SplitList(path) {
			candidate := filepath.Join(dir, program)
			if info, err := os.Stat(candidate); err == nil && !info.IsDir() && info.Mode()&0o111 != 0 {
				return candidate
			}
		}
		break
	}
	return ""
}
