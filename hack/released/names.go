package main

import (
	"errors"
	"fmt"
	"go/types"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

// api has the packages of pkg that other modules can import, by path.
type api map[string]*types.Package

func isInternal(path string) bool { return strings.Contains(path+"/", "/internal/") }

func loadAPI(tree string, mode packages.LoadMode) (api, error) {
	loaded, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes | mode, Dir: tree}, "./pkg/...")
	if err != nil {
		return nil, err
	}
	all := api{}
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, fmt.Errorf("%s does not compile in %s: %w", p.PkgPath, tree, p.Errors[0])
		}
		if !isInternal(p.PkgPath) {
			all[p.PkgPath] = p.Types
		}
	}
	if len(all) == 0 {
		return nil, errors.New("there is no package in " + path.Join(tree, "pkg"))
	}
	return all, nil
}

// brokenNames returns what apidiff finds incompatible between pkg of a release and pkg of a tree.
func brokenNames(release, tree string) (broken []string, err error) {
	// The release may have other dependencies. Checking their types is much faster than compiling them.
	old, err := loadAPI(release, packages.NeedImports|packages.NeedDeps)
	if err != nil {
		return nil, err
	}
	now, err := loadAPI(tree, 0)
	if err != nil {
		return nil, err
	}
	for _, path := range slices.Sorted(maps.Keys(old)) {
		if now[path] == nil {
			broken = append(broken, path+": removed")
			continue
		}
		for _, message := range append(now.incompatible(old[path], now[path]), now.brokenAliases(old[path])...) {
			broken = append(broken, path+": "+message)
		}
	}
	return broken, nil
}

// incompatible leaves out what apidiff reports only because a type is in another package now.
func (a api) incompatible(old, now *types.Package) (messages []string) {
	for _, change := range apidiff.Changes(old, now).Changes {
		_, both, _ := strings.Cut(change.Message, ": changed from ")
		from, to, changed := strings.Cut(both, " to ")
		if !change.Compatible && !(changed && a.onlyMoved(from, old.Path(), to, now.Path())) {
			messages = append(messages, change.Message)
		}
	}
	return messages
}

// brokenAliases compares the fields and methods of the types that left an alias behind, which apidiff does not follow.
func (a api) brokenAliases(old *types.Package) (messages []string) {
	for _, name := range old.Scope().Names() {
		was, _ := old.Scope().Lookup(name).(*types.TypeName)
		target := a.resolve(old.Path(), name)
		if was == nil || !was.Exported() || was.IsAlias() || target == nil || target.Pkg().Path() == old.Path() {
			continue
		}
		// apidiff pairs types by name, and this one may have been renamed too.
		target.Pkg().Scope().Insert(types.NewTypeName(0, target.Pkg(), name, target.Type()))
		about := regexp.MustCompile(`^(\(\*)?` + name + `\b`)
		for _, message := range a.incompatible(old, target.Pkg()) {
			if about.MatchString(message) {
				messages = append(messages, message)
			}
		}
	}
	return messages
}

// resolve returns the defined type that a name stands for, or nil.
func (a api) resolve(path, name string) *types.TypeName {
	if a[path] == nil {
		return nil
	}
	if object, is := a[path].Scope().Lookup(name).(*types.TypeName); is {
		if named, is := types.Unalias(object.Type()).(*types.Named); is && named.Obj().Pkg() != nil {
			return named.Obj()
		}
	}
	return nil
}

// typeName is an exported type as apidiff prints it: after its import path, unless it is of the package being compared.
var typeName = regexp.MustCompile(`(?:(\w[\w./-]*)\.)?\b([A-Z]\w*)`)

// onlyMoved reports whether two printed types differ only in types that have left an alias behind, or that were in an
// internal package, where no other module could name them.
func (a api) onlyMoved(from, fromPath, to, toPath string) bool {
	if typeName.ReplaceAllString(from, "T") != typeName.ReplaceAllString(to, "T") {
		return false
	}
	canonical := func(match []string, home string) (path, name string) {
		if match[1] != "" {
			home = match[1]
		}
		if target := a.resolve(home, match[2]); target != nil {
			return target.Pkg().Path(), target.Name()
		}
		return home, match[2]
	}
	return slices.EqualFunc(typeName.FindAllStringSubmatch(from, -1), typeName.FindAllStringSubmatch(to, -1),
		func(was, is []string) bool {
			oldPath, oldName := canonical(was, fromPath)
			newPath, newName := canonical(is, toPath)
			return oldName == newName && (oldPath == newPath || isInternal(was[1]))
		})
}
