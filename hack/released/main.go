package main

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
)

func main() {
	tree := flag.String("tree", ".", "root of the source tree")
	list := flag.String("list", "hack/released/released.txt", "file with what was released")
	release := flag.String("release", "", "source tree of the last release, whose Go names are compared")
	add := flag.Bool("add", false, "add to the list, instead of checking it")
	flag.Parse()
	if *release == "" && !*add {
		fmt.Fprintln(os.Stderr, "--release is missing; `hack/verify.sh released` passes it")
		os.Exit(2)
	}
	if err := run(*tree, *release, *list, flag.Args(), *add); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(tree, release, list string, binaries []string, add bool) error {
	content, err := os.ReadFile(list)
	if err != nil {
		return err
	}
	released := strings.FieldsFunc(string(content), func(r rune) bool { return r == '\n' || r == '\r' })
	present, err := offered(tree, binaries)
	if err != nil {
		return err
	}
	if add {
		all := slices.Compact(slices.Sorted(slices.Values(append(released, present...))))
		return os.WriteFile(list, []byte(strings.Join(all, "\n")+"\n"), 0o644)
	}
	gone := slices.DeleteFunc(released, func(line string) bool {
		_, found := slices.BinarySearch(present, line)
		return found
	})
	broken, err := brokenNames(release, tree)
	if err != nil {
		return err
	}
	if gone = append(gone, broken...); len(gone) > 0 {
		return fmt.Errorf("these were released, and are gone or have changed; keep them beside what replaces them:\n%s",
			strings.Join(gone, "\n"))
	}
	return nil
}

// offered returns the lines of the list for a tree and its binaries, sorted.
func offered(tree string, binaries []string) ([]string, error) {
	all, err := makeTargets(tree)
	if err != nil {
		return nil, err
	}
	for _, binary := range binaries {
		lines, err := commands(binary)
		if err != nil {
			return nil, err
		}
		all = append(all, lines...)
	}
	slices.Sort(all)
	return all, nil
}
