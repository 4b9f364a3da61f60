package selftest

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/oracle"
)

const repository = "../../../.."

func entries(t *testing.T) []Entry {
	t.Helper()
	all, err := Table()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// It takes a second; the next one compiles for a while.
func TestEachEntryNamesFunctionsThatExist(t *testing.T) {
	for _, e := range entries(t) {
		if _, err := sources(repository, e); err != nil {
			t.Error(err)
		}
	}
}

// A lab that is merely slow fails the first wait. That must not count as having noticed.
func TestNoEntryIsNoticedByALabThatNeverGetsReady(t *testing.T) {
	for _, e := range entries(t) {
		if e.Scenario == Walks {
			continue
		}
		source, err := scenario.BuiltinSource(e.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Parse(e.Scenario, source, 1)
		if err != nil {
			t.Fatal(err)
		}
		// These break what the first wait is for: the installation, and the hook of the arbiter.
		if e.Scenario == "install-single-node" || e.Scenario == "arbiter" {
			continue
		}
		if line := s.Steps[0].String() + ": not so within, did not succeed within"; strings.Contains(line, e.Breaks) {
			t.Errorf("%s without %s: %q does not name the step that must fail", e.Scenario, e.Rule, e.Breaks)
		}
	}
}

func TestEachEntryCompiles(t *testing.T) {
	root, err := filepath.Abs(repository)
	if err != nil {
		t.Fatal(err)
	}
	if err := Compile(t.Context(), entries(t), root); err != nil {
		t.Error(err)
	}
}

func TestEachScenarioHasARuleWithoutWhichItFails(t *testing.T) {
	has := map[string]bool{}
	for _, e := range entries(t) {
		has[e.Scenario] = true
	}
	for _, name := range scenario.Builtin() {
		if !has[name] {
			t.Errorf("no broken rule is known that %s notices", name)
		}
	}
}

const right = `
- scenario: replace-one
  rule: R6.3
  about: a
  changes: [{function: pkg/decide/membership.Decide, begin: "return Decision{}"}]
  breaks: b
`

func TestATableThatMakesNoSenseIsRefused(t *testing.T) {
	if all, err := parse([]byte(right)); err != nil || len(all) != 1 {
		t.Fatalf("%d entries, %v", len(all), err)
	}
	for name, change := range map[string][2]string{
		"an unknown scenario":    {"replace-one", "replace-none"},
		"no rule":                {"R6.3", "six"},
		"no sentence":            {"about: a", "about: ''"},
		"nothing that it breaks": {"breaks: b", "breaks: ''"},
		"an unknown field":       {"breaks: b", "breaks: b\n  more: c"},
		"no change":              {`[{function: pkg/decide/membership.Decide, begin: "return Decision{}"}]`, "[]"},
		"a change of nothing":    {`, begin: "return Decision{}"`, ""},
		"a folder alone":         {"membership.Decide", "membership"},
		"a file elsewhere":       {"pkg/decide/membership", "pkg/../lab"},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.Replace(right, change[0], change[1], 1)
			if text == right {
				t.Fatal("the test changes nothing")
			}
			if _, err := parse([]byte(text)); !errors.Is(err, ErrTable) {
				t.Errorf("error is %v", err)
			}
		})
	}
}

// tree is a repository with one package.
func tree(t *testing.T, source string) string {
	t.Helper()
	root := t.TempDir()
	files := map[string]string{"go.mod": "module " + operatorModule + "\n\ngo 1.27\n", "pkg/p/p.go": source}
	for _, program := range programs {
		files["cmd/"+program+"/main.go"] = "package main\n\nimport \"" + operatorModule + "/pkg/p\"\n\nfunc main() { print(p.Value()) }\n"
	}
	for name, text := range files {
		path := filepath.Join(root, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

var programs = []string{"cluster-etcd-operator", "etcd-member", "oc-etcd"}

const source = "package p\n\n// Value is a number.\nfunc Value() int { return box[int]{1}.get() }\n\ntype box[T any] struct{ value T }\n\nfunc (b box[T]) get() T { return b.value }\n"

func entry(changes ...Change) Entry {
	return Entry{Scenario: "s", Rule: "R1", Changes: changes}
}

func value(begin string) Change { return Change{Function: "pkg/p.Value", Begin: begin} }

func TestAFunctionThatIsGoneIsAnError(t *testing.T) {
	root := tree(t, source)
	for _, name := range []string{"pkg/p.Other", "pkg/p.get", "pkg/p.Value.get", "pkg/q.Value", "pkg"} {
		if _, err := sources(root, entry(Change{Function: name, Begin: "return"})); !errors.Is(err, ErrTable) {
			t.Errorf("%s: error is %v", name, err)
		}
	}
}

func TestEachProgramIsBuiltBrokenAndTheSourcesStay(t *testing.T) {
	root := tree(t, source)
	folder := t.TempDir()
	all := []Entry{
		entry(value("return 2")),
		entry(value("return more + box[int]{1}.get()"), Change{Function: "pkg/p.box.get", Begin: "return b.value", Beside: "const more = 2"}),
	}
	for i, want := range []string{"2", "3"} {
		if err := Build(t.Context(), all, i, root, folder); err != nil {
			t.Fatal(err)
		}
		for _, program := range programs {
			if got, err := exec.Command(filepath.Join(folder, program)).CombinedOutput(); err != nil || string(got) != want {
				t.Errorf("the broken %s says %q, %v; want %q", program, got, err, want)
			}
		}
	}
	if text, err := os.ReadFile(filepath.Join(root, "pkg", "p", "p.go")); err != nil || string(text) != source {
		t.Errorf("the source is now %q, %v", text, err)
	}
	if err := Compile(t.Context(), []Entry{entry(value("return"))}, root); err == nil {
		t.Error("what does not compile compiles")
	}
}

func TestTheVerdictMustNameWhatIsBroken(t *testing.T) {
	e := Entry{Breaks: "a healthy voter is removed [I1]"}
	claim := func(result oracle.Result) oracle.Verdict {
		return oracle.Verdict{Claims: []oracle.Claim{
			{Text: "other", Result: oracle.Broken}, {Text: "not a healthy voter is removed", Rules: "I1", Evidence: "at 3 s", Result: result},
		}}
	}
	if got := e.Noticed(claim(oracle.Broken)); got != "not a healthy voter is removed [I1]: at 3 s" {
		t.Errorf("noticed is %q", got)
	}
	for _, result := range []oracle.Result{oracle.Holds, oracle.NotProven} {
		if got := e.Noticed(claim(result)); got != "" {
			t.Errorf("noticed is %q though the claim is %s", got, result)
		}
	}
}
