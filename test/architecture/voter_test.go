package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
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
	root := filepath.Join("..", "..")
	callers := map[string]bool{}
	for _, folder := range []string{"cmd", "internal", "pkg"} {
		err := filepath.WalkDir(filepath.Join(root, folder), func(path string, _ fs.DirEntry, err error) error {
			name, _ := filepath.Rel(root, path)
			name = filepath.ToSlash(name)
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") || under(name, "pkg/etcdclient") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			for node := range ast.Preorder(file) {
				if call, ok := node.(*ast.CallExpr); ok {
					if method, ok := call.Fun.(*ast.SelectorExpr); ok && len(call.Args) > 0 && arguments[method.Sel.Name] == len(call.Args) {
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
	if got := slices.Sorted(maps.Keys(callers)); !slices.Equal(got, want) {
		t.Errorf("members are removed, promoted or defragmented in %v, want %v; use pass.Calls, or add the case to R21.5", got, want)
	}
}
