package parts

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// builderOutput is where the Dockerfile's first stage leaves what `make build` has built.
const builderOutput = "/src/bin/"

// copies returns what the last stage of a Dockerfile copies, as sources by their paths in the image.
func copies(dockerfile string) map[string]string {
	var found map[string]string
	for line := range strings.Lines(dockerfile) {
		words := strings.Fields(line)
		switch {
		case len(words) > 1 && words[0] == "FROM":
			found = map[string]string{}
		case len(words) > 2 && words[0] == "COPY":
			target := words[len(words)-1]
			for _, source := range words[1 : len(words)-1] {
				switch {
				case strings.HasPrefix(source, "--"):
				case strings.HasSuffix(target, "/"):
					found[target+path.Base(source)] = source
				default:
					found[target] = source
				}
			}
		}
	}
	return found
}

// collectImage makes a tree of the files that the Dockerfile puts into the image. A binary is a link that holds its name.
func collectImage(_ context.Context, repository, target string) error {
	dockerfile, err := os.ReadFile(filepath.Join(repository, "Dockerfile"))
	if err != nil {
		return err
	}
	if err := os.RemoveAll(target); err != nil {
		return err
	}
	for inImage, source := range copies(string(dockerfile)) {
		to := filepath.Join(target, inImage)
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			return err
		}
		if name, built := strings.CutPrefix(source, builderOutput); built {
			err = os.Symlink(name, to)
		} else {
			err = copyTree(filepath.Join(repository, source), to)
		}
		if err != nil {
			return fmt.Errorf("copy %s as the Dockerfile does: %w", source, err)
		}
	}
	return nil
}

func copyTree(from, to string) error {
	if info, err := os.Stat(from); err == nil && info.IsDir() {
		return os.CopyFS(to, os.DirFS(from))
	}
	content, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return os.WriteFile(to, content, 0o644)
}

// ImageFiles returns the files of the operator's image by their paths in it. folder is that of the parts. operator is the
// operator's binary; if it is empty, the image lacks what only `make build` builds.
func ImageFiles(folder, operator string) (map[string]string, error) {
	files, tree := map[string]string{}, filepath.Join(folder, "image")
	err := filepath.WalkDir(tree, func(source string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		target := strings.TrimPrefix(source, tree)
		switch name, err := os.Readlink(source); {
		case err != nil:
			files[target] = source
		case name == "etcd-member":
			files[target] = filepath.Join(folder, name)
		case operator == "":
		case name == "cluster-etcd-operator":
			files[target] = operator
		default:
			// `make demo` does not build the test extension.
			path := filepath.Join(folder, "..", name)
			if _, err := os.Stat(path); err == nil {
				files[target] = path
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the files of the operator's image: %w", err)
	}
	return files, nil
}
