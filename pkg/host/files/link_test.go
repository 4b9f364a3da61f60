package files

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestReplaceDoesNotWriteThroughALinkAtItsTemporaryName(t *testing.T) {
	for kind, link := range map[string]func(string, string) error{"symbolic": os.Symlink, "hard": os.Link} {
		other, path := filepath.Join(t.TempDir(), "binary"), filepath.Join(t.TempDir(), "cluster.json")
		if err := errors.Join(os.WriteFile(other, []byte("old"), 0o700), link(other, beside(path))); err != nil {
			t.Fatal(err)
		}
		if err := Replace(t.Context(), path, []byte("new")); err != nil {
			t.Fatal(err)
		}
		for name, want := range map[string]string{other: "old", path: "new"} {
			if got, err := os.ReadFile(name); string(got) != want {
				t.Errorf("%s link: %s has %q, want %q: %v", kind, name, got, want, err)
			}
		}
	}
}
