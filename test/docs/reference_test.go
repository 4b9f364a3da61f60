package docs

import (
	"path"
	"regexp"
	"strings"
	"testing"
)

func TestTheReferenceNamesWhatTheCodeHas(t *testing.T) {
	for name, test := range map[string]struct {
		pattern string
		pages   []string
	}{
		"subcommands":                  {`\bUse: +"([a-z-]+)`, []string{"commands.md"}},
		"annotations, labels and keys": {`"(etcd\.openshift\.io/[a-z-]+)"`, []string{"annotations.md", "file-formats.md"}},
		"codes of hosts":               {`HostCode = "(\w+)"`, []string{"file-formats.md"}},
	} {
		t.Run(name, func(t *testing.T) {
			var text string
			for _, page := range test.pages {
				text += read(t, repository, "docs/"+page)
			}
			pattern, found := regexp.MustCompile(test.pattern), 0
			for _, file := range filesIn(t, repository, product, ".go") {
				for _, match := range pattern.FindAllStringSubmatch(read(t, repository, file), -1) {
					found++
					if !regexp.MustCompile("`" + regexp.QuoteMeta(match[1]) + "[` =]").MatchString(text) {
						t.Errorf("%s has %s, which is not in %v", file, match[1], test.pages)
					}
				}
			}
			if found == 0 {
				t.Errorf("nothing in %s matches %s", product, pattern)
			}
		})
	}
}

func TestTheManualNamesEachFindingOfADiagnosis(t *testing.T) {
	// A code is a constant, is set in a Finding, or is in a row of the rules for logs.
	code := regexp.MustCompile(`(?:\t[A-Z]\w+ +=|Code:|\.Code[\w., ]* =|\t\{[A-Z]\w+,) "([A-Z]\w+)"`)
	manual, found := read(t, repository, "docs/explain.md"), 0
	for _, file := range filesIn(t, repository, []string{"pkg/diagnosis"}, ".go") {
		for _, match := range code.FindAllStringSubmatch(read(t, repository, file), -1) {
			if found++; !strings.Contains(manual, "`"+match[1]+"`") {
				t.Errorf("%s has %s, which is not in docs/explain.md", file, match[1])
			}
		}
	}
	if found < 30 {
		t.Errorf("only %d codes match %s", found, code)
	}
}

func TestTheManualAndTheHostsHaveTheSameScripts(t *testing.T) {
	const scripts = "pkg/host/install/scripts"
	commands := read(t, repository, "docs/commands.md")
	for _, file := range filesIn(t, repository, []string{scripts}, ".sh") {
		if !strings.Contains(commands, "`"+path.Base(file)+"`") {
			t.Errorf("docs/commands.md does not name %s", path.Base(file))
		}
	}
	called := regexp.MustCompile(`/usr/local/bin/([\w-]+\.sh)`)
	for _, page := range filesIn(t, repository, []string{"docs"}, ".md") {
		for _, match := range called.FindAllStringSubmatch(read(t, repository, page), -1) {
			if !resolves(t, repository, path.Join(scripts, match[1])) {
				t.Errorf("%s calls %s, which hosts do not have", page, match[1])
			}
		}
	}
}
