package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// goTest returns what `go test -json` prints for a package with these tests, and one that passes.
func goTest(t *testing.T, source string) string {
	t.Helper()
	directory := t.TempDir()
	for name, content := range map[string]string{
		"go.mod":    "module " + module + "p\n",
		"p_test.go": "package p\nimport \"testing\"\nfunc TestGood(t *testing.T) { t.Log(\"chatter\") }\n" + source,
	} {
		if err := os.WriteFile(filepath.Join(directory, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	command := exec.CommandContext(t.Context(), "go", "test", "-json", "-vet=off")
	command.Dir = directory
	events, err := command.Output()
	if len(events) == 0 {
		t.Fatal(err)
	}
	return string(events)
}

func TestWhatIsPrintedAndWhatFails(t *testing.T) {
	const skips = `func TestA(t *testing.T) { t.Skip("no disk") }`
	for name, c := range map[string]struct {
		source, list            string
		strict                  bool
		totals, prints, problem string
	}{
		"a listed skip":          {skips, "# a comment\np TestA it is slow", true, "1 0 1", "ok  \t", ""},
		"an unlisted skip":       {skips, "", false, "1 0 1", "no disk", ""},
		"an unlisted skip in CI": {skips, "q TestA slow", true, "1 0 1", "no disk", "not listed in test/skips.txt: p TestA"},
		"a skipped subtest": {`func TestA(t *testing.T) { t.Run("b", func(t *testing.T) { t.Skip("no disk") }) }`,
			"p TestA slow", true, "2 0 1", "no disk", "p TestA/b"},
		"a failure":       {`func TestA(t *testing.T) { t.Error("wrong") }`, "", false, "1 1 0", "wrong", "failed: p TestA"},
		"a crash":         {`func TestA(t *testing.T) { go panic("boom"); select {} }`, "", false, "", "boom", "failed: p"},
		"a compile error": {`var _ = missing`, "", false, "0 0 0", "undefined: missing", "failed: p"},
	} {
		t.Run(name, func(t *testing.T) {
			listed, err := parseSkips(c.list)
			if err != nil {
				t.Fatal(err)
			}
			var out strings.Builder
			r := report{out: &out, listed: listed, strict: c.strict}
			err = r.read(strings.NewReader(goTest(t, c.source)))
			if (err != nil) != (c.problem != "") || err != nil && !strings.Contains(err.Error(), c.problem) {
				t.Errorf("got the error %v, want %q", err, c.problem)
			}
			if totals := fmt.Sprint(r.passed, r.failed, r.skipped); c.totals != "" && totals != c.totals {
				t.Errorf("counted %s, want %s", totals, c.totals)
			}
			if !strings.Contains(out.String(), c.prints) || strings.Contains(out.String(), "chatter") {
				t.Errorf("want %q and nothing of TestGood, got:\n%s", c.prints, &out)
			}
		})
	}
}

func TestARunWithoutAResultFails(t *testing.T) {
	for _, events := range []string{"", `{"Action":"pass","Package":"p","Test":"TestA"}`} {
		r := report{out: &strings.Builder{}}
		if err := r.read(strings.NewReader(events)); err == nil {
			t.Errorf("%q passes", events)
		}
	}
}

func TestASkipNeedsAReason(t *testing.T) {
	if _, err := parseSkips("\np TestA\n"); err == nil || !strings.Contains(err.Error(), "skips.txt:2") {
		t.Errorf("got %v", err)
	}
}
