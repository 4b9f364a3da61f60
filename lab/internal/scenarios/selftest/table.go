package selftest

import (
	_ "embed"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"hash/crc32"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/oracle"
)

//go:embed broken.yaml
var table []byte

// Walks stands for the first MostWalks walks of the simulation, in place of a scenario.
const Walks, MostWalks = "walks", 200

// Entry is one way to break the operator that one scenario must notice.
type Entry struct {
	// Scenario is the name of one that comes with the lab, or Walks.
	Scenario string `yaml:"scenario"`
	// Rule is the id of the rule that does not hold any more; About says in a sentence
	// what the broken operator does.
	Rule  string `yaml:"rule"`
	About string `yaml:"about"`
	// Changes make the operator break it.
	Changes []Change `yaml:"changes"`
	// Breaks is part of a line of the verdict about a claim that is broken then.
	Breaks string `yaml:"breaks"`
}

// Change puts statements at the beginning of a function, so that it outlives most
// rewrites of the function.
type Change struct {
	// Function is FOLDER.FUNCTION or FOLDER.TYPE.METHOD, the folder relative to the
	// repository.
	Function string `yaml:"function"`
	Begin    string `yaml:"begin"`
	// Beside is a file of the same package, without its first line.
	Beside string `yaml:"beside"`
}

// Table returns all entries, in the order in which they are written.
func Table() ([]Entry, error) { return parse(table) }

// ErrTable says that the table makes no sense.
var ErrTable = errors.New("the table of broken rules")

var (
	ruleForm     = regexp.MustCompile(`^R\d+(\.\d+)?$`)
	functionForm = regexp.MustCompile(`^((?:pkg|cmd)(?:/[\w-]+)+)\.(\w+(?:\.\w+)?)$`)
)

func parse(data []byte) ([]Entry, error) {
	decoder := yaml.NewDecoder(strings.NewReader(string(data)))
	decoder.KnownFields(true)
	var entries []Entry
	if err := decoder.Decode(&entries); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrTable, err)
	}
	known := append(scenario.Builtin(), Walks)
	for i, e := range entries {
		wrong := func(text string) ([]Entry, error) {
			return nil, fmt.Errorf("%w: entry %d (%s without %s): %s", ErrTable, i+1, e.Scenario, e.Rule, text)
		}
		switch {
		case !slices.Contains(known, e.Scenario):
			return wrong("no such scenario comes with the lab")
		case !ruleForm.MatchString(e.Rule):
			return wrong("the rule's id is of the form R6.3")
		case e.About == "" || e.Breaks == "" || len(e.Changes) == 0:
			return wrong("it needs about, changes and breaks")
		}
		for _, c := range e.Changes {
			if !functionForm.MatchString(c.Function) || c.Begin == "" {
				return wrong("a change names a function below pkg or cmd, such as pkg/decide/hook.BackOff, and what it begins with")
			}
		}
	}
	return entries, nil
}

// EntryVariable has the index of the entry that is in force in a program for which the linker has picked none.
const EntryVariable = "BROKEN_ENTRY"

const entrySwitch = `import ("cmp"; "os")
var linkedEntry string
var brokenEntry = cmp.Or(linkedEntry, os.Getenv("` + EntryVariable + `"))`

// sources returns the broken text of each file that the entries change or add, by its name relative to the repository.
func sources(repository string, entries ...Entry) (map[string]string, error) {
	broken := map[string]string{}
	for i, e := range entries {
		for _, c := range e.Changes {
			c.Begin = fmt.Sprintf("if brokenEntry == \"%d\" {\n%s\n}", i, c.Begin)
			if err := c.apply(repository, broken); err != nil {
				return nil, fmt.Errorf("break %s for %s: %w", e.Rule, e.Scenario, err)
			}
		}
	}
	return broken, nil
}

// split returns the folder, and FUNCTION or TYPE.METHOD.
func (c Change) split() (folder, name string) {
	if parts := functionForm.FindStringSubmatch(c.Function); parts != nil {
		return parts[1], parts[2]
	}
	return "", ""
}

func (c Change) apply(repository string, broken map[string]string) error {
	folder, name := c.split()
	files, err := filepath.Glob(filepath.Join(repository, filepath.FromSlash(folder), "*.go"))
	if err != nil {
		return err
	}
	for _, path := range files {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file := folder + "/" + filepath.Base(path)
		text, changed := broken[file]
		if !changed {
			data, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			text = string(data)
		}
		positions := token.NewFileSet()
		parsed, err := parser.ParseFile(positions, path, text, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		if body := bodyOf(parsed, name); body != nil {
			begin := positions.Position(body.Lbrace).Offset + 1
			broken[file] = text[:begin] + "\n" + c.Begin + "\n" + text[begin:]
			for _, beside := range []string{entrySwitch, c.Beside} {
				broken[fmt.Sprintf("%s/broken%x.go", folder, crc32.ChecksumIEEE([]byte(beside)))] = "package " + parsed.Name.Name + "\n" + beside
			}
			return nil
		}
	}
	return fmt.Errorf("%w: %s is gone: name the function that does its work now", ErrTable, c.Function)
}

// bodyOf returns the body of FUNCTION or TYPE.METHOD, or nil if the file has none.
func bodyOf(file *ast.File, name string) *ast.BlockStmt {
	for _, declaration := range file.Decls {
		function, is := declaration.(*ast.FuncDecl)
		if is && strings.TrimPrefix(receiver(function)+"."+function.Name.Name, ".") == name {
			return function.Body
		}
	}
	return nil
}

// receiver is the name of the method's type, without pointer and type parameters.
func receiver(function *ast.FuncDecl) string {
	name := ""
	if function.Recv != nil {
		ast.Inspect(function.Recv.List[0].Type, func(n ast.Node) bool {
			if identifier, is := n.(*ast.Ident); is && name == "" {
				name = identifier.Name
			}
			return name == ""
		})
	}
	return name
}

// Noticed returns the line of the verdict that says what the entry expects; it is
// empty if the verdict does not say it.
func (e Entry) Noticed(verdict oracle.Verdict) string {
	for _, claim := range verdict.Claims {
		if line := claim.String(); claim.Result == oracle.Broken && strings.Contains(line, e.Breaks) {
			return line
		}
	}
	return ""
}
