package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var release = map[string]string{
	"Makefile":     "build: ## Build\n",
	"lab/Makefile": "",
	"list":         "",
	"go.mod":       "module m\ngo 1.26\n",
	"pkg/a/a.go": `package a
import (
"m/internal/c"
"m/pkg/d"
)
func Find(d.Other) []c.Finding { return nil }
const Limit, hidden = 1, 2
` + config + `
type Source interface{ Latest() int }
func New(name string) *Config { return nil }
`,
	"pkg/a/internal/b/b.go": "package b\nfunc Private() {}\n",
	"internal/c/c.go":       "package c\ntype Finding struct{}\n",
	"pkg/c/c.go":            "package c\ntype Finding struct{}\ntype Other struct{}\n",
	"pkg/d/d.go": `package d
type Other struct{}
type Settings struct{ Name string }
func (s *Settings) Check(first, second string) error { return nil }
type Unchecked struct{ Name string }
`,
	"tool": `#!/bin/sh
case $1 in
--help) printf 'Usage:\n\nAvailable Commands:\n  run   Run it\n  help  Help\n';;
run) printf 'Usage:\n\nFlags:\n  -o, --out string  where\n      --force       really\n';;
esac
`,
}

const config = `type Config struct{ Name string; secret int }
func (c *Config) Check(first, second string) error { return nil }`

func TestOnlyTheLossOfSomethingReleasedFails(t *testing.T) {
	for name, test := range map[string]struct{ file, old, new, gone string }{
		"a renamed function":       {"pkg/a/a.go", "func New", "func Make", "pkg/a: New: removed"},
		"another parameter":        {"pkg/a/a.go", "first, second string", "first string", "(*Config).Check: changed"},
		"a constant":               {"pkg/a/a.go", "Limit", "limit", "Limit: removed"},
		"the type of a field":      {"pkg/a/a.go", "Name string", "Name int", "Config.Name: changed"},
		"an interface":             {"pkg/a/a.go", "Latest()", "Last()", "Source.Latest: removed"},
		"a larger interface":       {"pkg/a/a.go", "Latest() int", "Latest() int; Stop()", "Source.Stop: added"},
		"an alias":                 {"pkg/a/a.go", config, "type Config = d.Settings", ""},
		"an alias with less":       {"pkg/a/a.go", config, "type Config = d.Unchecked", "Check: removed"},
		"a type that was internal": {"pkg/a/a.go", "m/internal/c", "m/pkg/c", ""},
		"a type of the same name":  {"pkg/a/a.go", `"m/pkg/d"`, `d "m/pkg/c"`, "Find: changed"},
		"a flag":                   {"tool", "--force", "--yes", "command tool run --force"},
		"a short flag":             {"tool", "-o, ", "    ", "command tool run -o"},
		"a subcommand":             {"tool", "  run ", "  start ", "command tool run\n"},
		"a target":                 {"Makefile", "build:", "all:", "Makefile build"},
		"a parameter's name":       {"pkg/a/a.go", "first, second string", "a string, b string", ""},
		"a private field":          {"pkg/a/a.go", "secret int", "More int", ""},
		"an internal name":         {"pkg/a/internal/b/b.go", "Private", "Other", ""},
	} {
		t.Run(name, func(t *testing.T) {
			old, tree := t.TempDir(), t.TempDir()
			write := func(tree, file, content string) {
				path := filepath.Join(tree, file)
				if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
					t.Fatal(err)
				}
				if err := os.WriteFile(path, []byte(content), 0o700); err != nil {
					t.Fatal(err)
				}
			}
			for file, content := range release {
				write(old, file, content)
				write(tree, file, content)
			}
			list, binaries := filepath.Join(tree, "list"), []string{filepath.Join(tree, "tool")}
			if err := run(tree, "", list, binaries, true); err != nil {
				t.Fatal(err)
			}
			write(tree, test.file, strings.Replace(release[test.file], test.old, test.new, 1))
			err := run(tree, old, list, binaries, false)
			if (err != nil) != (test.gone != "") || err != nil && !strings.Contains(err.Error(), test.gone) {
				t.Errorf("got %v, want %q", err, test.gone)
			}
		})
	}
}
