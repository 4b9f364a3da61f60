package install

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// scripts have a line by which the operator that OpenShift ships today knows them, and replaces them by its own.
//
//go:embed scripts
var scripts embed.FS

// call is the line with which a script runs a command of etcd-member. It becomes callOrFallBack, which takes the previous binary if
// the current one cannot even print that command's help (rule R13.11). A command that has begun is never run a second time.
var call = regexp.MustCompile(`(?m)^exec (\S+/` + binaryFile + `) (\S+)(.*)$`)

const callOrFallBack = `if [[ -x ${1}` + previousSuffix + ` ]] && ! ${1} ${2} --help >/dev/null 2>&1; then
  echo "WARNING: etcd-member does not run; using the previous build" >&2
  exec ${1}` + previousSuffix + ` ${2}${3}
fi
${0}`

// Scripts brings the scripts that people know to a folder in the search path of the host. Each calls this program.
func Scripts(ctx context.Context, folder string) error {
	entries, err := scripts.ReadDir("scripts")
	for _, entry := range entries {
		content, unread := scripts.ReadFile("scripts/" + entry.Name())
		content = call.ReplaceAll(content, []byte(callOrFallBack))
		err = errors.Join(err, unread, files.Replace(ctx, filepath.Join(folder, entry.Name()), content))
	}
	if err != nil {
		return fmt.Errorf("install scripts (without them, call etcd-member): %w", err)
	}
	return nil
}
