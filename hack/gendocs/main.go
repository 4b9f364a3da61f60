package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/hack/rulebook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func main() {
	check := flag.Bool("check", false, "write nothing; fail when a document is stale or wrong")
	flag.Parse()
	if err := run(".", *check); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// run writes or checks the documents of the module at root.
func run(root string, check bool) error {
	wrong, err := documentFaults(root)
	if err != nil {
		return err
	}
	if len(wrong) > 0 {
		return errors.New(strings.Join(wrong, "\n"))
	}
	return writeOrCompare(filepath.Join(root, reasonsFile), render(reason.Entries), check)
}

// documentFaults checks what people wrote against the code.
func documentFaults(root string) ([]string, error) {
	text, err := os.ReadFile(filepath.Join(root, rulebook.File))
	if err != nil {
		return nil, fmt.Errorf("read rules: %w", err)
	}
	book, err := rulebook.Parse(string(text))
	if err != nil {
		return nil, err
	}
	var faults []string
	for _, e := range reason.Entries {
		if !slices.ContainsFunc(book, func(r rulebook.Rule) bool { return r.ID == string(e.Rule) }) {
			faults = append(faults, fmt.Sprintf("rule %s of Reason %s is not in %s", e.Rule, e.Reason, rulebook.File))
		}
	}
	tree, err := readTree(root)
	if err != nil {
		return nil, err
	}
	text, err = os.ReadFile(filepath.Join(root, invariantsFile))
	if err != nil {
		return nil, fmt.Errorf("read invariants: %w", err)
	}
	faults = append(faults, invariantFaults(string(text), tree)...)
	return append(faults, citationFaults(book, tree)...), nil
}

func writeOrCompare(file, want string, check bool) error {
	if !check {
		return os.WriteFile(file, []byte(want), 0o644)
	}
	got, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("read generated document: %w", err)
	}
	if difference := firstDifference(string(got), want); difference != "" {
		return fmt.Errorf("%s is not what the code gives (make update):\n%s", file, difference)
	}
	return nil
}
