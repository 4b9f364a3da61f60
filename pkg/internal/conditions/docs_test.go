package conditions

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// usersOfConditions have tables of conditions, or the command of a rollback.
var usersOfConditions = []string{
	"docs/conditions.md", "docs/install.md",
	"lab/internal/scenarios/scenario/builtin/manual-routine.yaml", "lab/internal/scenarios/scenario/builtin/manual-take-over.yaml",
}

var rollbackFilter = regexp.MustCompile(`select\(\.type \| test\("\(Degraded[^"]*"`)

var update = flag.Bool("update", false, "rewrite what is generated from the table")

func TestTheManualFollowsTheTable(t *testing.T) {
	for _, name := range usersOfConditions {
		file, pattern := filepath.Join("../../..", name), rollbackPattern()
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(name, ".yaml") {
			pattern = strings.ReplaceAll(pattern, "$", "$$")
		}
		text := rollbackFilter.ReplaceAllLiteralString(string(content), `select(.type | test("`+pattern+`"`)
		for _, g := range Groups {
			heading := "## " + g.Title + "\n\n"
			text = regexp.MustCompile(heading+`(\|.*\n)+`).ReplaceAllLiteralString(text, heading+conditionTable(g.Entries))
		}
		if text == string(content) {
			continue
		}
		if !*update {
			t.Errorf("%s is stale: make update", name)
		} else if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// rollbackPattern matches all conditions that the stock operator would not update. It writes its own Degraded and
// Progressing conditions again.
func rollbackPattern() string {
	endings := []string{"Degraded", "Progressing"}
	for _, g := range Groups {
		for _, e := range g.Entries {
			if !e.Is(Stock) && !slices.ContainsFunc(endings, func(end string) bool { return strings.HasSuffix(e.Type, end) }) {
				endings = append(endings, strings.TrimPrefix(e.Type, "Etcd"))
			}
		}
	}
	return "(" + strings.Join(endings, "|") + ")$"
}

func conditionTable(entries []Entry) string {
	var rows, types string
	for _, e := range slices.Backward(entries) {
		if types = ", `" + e.Type + "`" + types; e.Meaning != "" {
			rows, types = "| "+strings.TrimPrefix(types, ", ")+" | "+e.Meaning+" |\n"+rows, ""
		}
	}
	return "| condition | True means |\n| --- | --- |\n" + rows
}

func TestARollbackRemovesWhatTheStockOperatorWouldNotUpdate(t *testing.T) {
	for name, want := range map[string]bool{
		"EtcdDiskSlow": true, "EtcdHoldInForce": true, "EtcdQuorumInOneZone": true, "ExplanationControllerDegraded": true,
		"EtcdRunningInCluster": false, "EtcdBootstrapMemberRemoved": false, "StaticPodsAvailable": false,
	} {
		if got := regexp.MustCompile(rollbackPattern()).MatchString(name); got != want {
			t.Errorf("%s is removed: %t", name, got)
		}
	}
}
