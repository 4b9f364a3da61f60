package images

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheBaseImageTakesNothingFromOutsideItsTree(t *testing.T) {
	own, err := baseFiles("/", nil)
	if err != nil {
		t.Fatal(err)
	}
	root, libc := t.TempDir(), ""
	for _, source := range own {
		target := filepath.Join(root, source)
		content, err := os.ReadFile(source)
		if err := errors.Join(err, os.MkdirAll(filepath.Dir(target), 0o755), os.WriteFile(target, content, 0o755)); err != nil {
			t.Fatal(err)
		}
		if strings.HasPrefix(filepath.Base(source), "libc.") {
			libc = target
		}
	}
	files, err := baseFiles(root, []string{own["/usr/bin/bash"]})
	if err != nil || len(files) != len(own) {
		t.Fatalf("got %d files, %v; want %d", len(files), err, len(own))
	}
	for target, source := range files {
		if !strings.HasPrefix(source, root) {
			t.Errorf("%s comes from %s", target, source)
		}
	}
	if err := os.Remove(libc); err != nil {
		t.Fatal(err)
	}
	if _, err := baseFiles(root, nil); err == nil || !strings.Contains(err.Error(), "has no library libc.") {
		t.Errorf("without libc in the tree, got %v", err)
	}
}
