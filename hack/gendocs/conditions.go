package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/conditions"
)

// usersOfConditions have tables of conditions, or the command of a rollback.
var usersOfConditions = []string{
	"docs/conditions.md", "docs/install.md",
	"lab/internal/scenarios/scenario/builtin/manual-routine.yaml", "lab/internal/scenarios/scenario/builtin/manual-take-over.yaml",
}

var rollbackFilter = regexp.MustCompile(`select\(\.type \| test\("\(Degraded[^"]*"`)

// writeConditions writes or checks the parts of those files that come from package conditions.
func writeConditions(root string, check bool) error {
	for _, name := range usersOfConditions {
		file, pattern := filepath.Join(root, name), rollbackPattern()
		content, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if strings.HasSuffix(name, ".yaml") {
			pattern = strings.ReplaceAll(pattern, "$", "$$")
		}
		text := rollbackFilter.ReplaceAllLiteralString(string(content), `select(.type | test("`+pattern+`"`)
		for _, g := range conditions.Groups {
			heading := "## " + g.Title + "\n\n"
			text = regexp.MustCompile(heading+`(\|.*\n)+`).ReplaceAllLiteralString(text, heading+conditionTable(g.Entries))
		}
		if err := writeOrCompare(file, text, check); err != nil {
			return err
		}
	}
	return nil
}

// rollbackPattern matches all conditions that the stock operator would not update. It writes its own Degraded and
// Progressing conditions again.
func rollbackPattern() string {
	endings := []string{"Degraded", "Progressing"}
	for _, g := range conditions.Groups {
		for _, e := range g.Entries {
			if !e.Is(conditions.Stock) && !slices.ContainsFunc(endings, func(end string) bool { return strings.HasSuffix(e.Type, end) }) {
				endings = append(endings, strings.TrimPrefix(e.Type, "Etcd"))
			}
		}
	}
	return "(" + strings.Join(endings, "|") + ")$"
}

func conditionTable(entries []conditions.Entry) string {
	var rows, types string
	for _, e := range slices.Backward(entries) {
		if types = ", `" + e.Type + "`" + types; e.Meaning != "" {
			rows, types = "| "+strings.TrimPrefix(types, ", ")+" | "+e.Meaning+" |\n"+rows, ""
		}
	}
	return "| condition | True means |\n| --- | --- |\n" + rows
}
