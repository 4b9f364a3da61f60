package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// R21.1, R21.5: the released methods of etcdclient.Client cannot ask for a Permit, so their callers are counted.
func TestOnlyPermitsAndHostsStopAVoter(t *testing.T) {
	want := []string{"pkg/host/restore/others.go", "pkg/host/space/keep.go", "pkg/operator/pass/calls.go"}
	// arguments tells these methods from others of the same name.
	arguments := map[string]int{"Remove": 3, "Promote": 3, "Defragment": 2}
	got := callersOf(t, func(method *ast.SelectorExpr, n int) bool { return n > 0 && arguments[method.Sel.Name] == n })
	got = slices.DeleteFunc(got, func(name string) bool { return under(name, "pkg/etcdclient") })
	if !slices.Equal(got, want) {
		t.Errorf("members are removed, promoted or defragmented in %v, want %v; use pass.Calls, or add the case to R21.5", got, want)
	}
}

// R18.6: Copies has each voter read its database, whatever its size.
func TestNobodyComparesVotersWithoutThePermit(t *testing.T) {
	got := callersOf(t, func(method *ast.SelectorExpr, n int) bool { return method.Sel.Name == "Copies" && n == 3 })
	if got = slices.DeleteFunc(got, func(name string) bool { return under(name, "pkg/etcdclient") }); len(got) > 0 {
		t.Errorf("%v must use PermittedCopies or StoredCopies", got)
	}
}

// Copies of the way from a gather to facts and a diagnosis come to differ, and then the commands contradict each other.
func TestCommandsInspectAClusterInOneWay(t *testing.T) {
	got := callersOf(t, func(function *ast.SelectorExpr, _ int) bool {
		return slices.Contains([]string{"observe.Snapshot", "observe.Once", "diagnosis.Diagnose"}, types.ExprString(function))
	})
	// The operator makes a Snapshot in each pass.
	got = slices.DeleteFunc(got, func(name string) bool { return under(name, "pkg/observe/live", "pkg/operator") })
	// hold only looks up a node's name, and asks no member.
	if want := []string{"cmd/cli/holdcmd/target.go", "pkg/explain/inspect.go"}; !slices.Equal(got, want) {
		t.Errorf("a Snapshot or a diagnosis is made in %v, want %v; use explain.Inspect", got, want)
	}
}

// callersOf returns the product's files that have a certain call of the form x.f(arguments).
func callersOf(t *testing.T, is func(function *ast.SelectorExpr, arguments int) bool) []string {
	root := filepath.Join("..", "..")
	callers := map[string]bool{}
	for _, folder := range product {
		err := filepath.WalkDir(filepath.Join(root, folder), func(path string, _ fs.DirEntry, err error) error {
			name, _ := filepath.Rel(root, path)
			name = filepath.ToSlash(name)
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			for node := range ast.Preorder(file) {
				if call, ok := node.(*ast.CallExpr); ok {
					if method, ok := call.Fun.(*ast.SelectorExpr); ok && is(method, len(call.Args)) {
						callers[name] = true
					}
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return slices.Sorted(maps.Keys(callers))
}
