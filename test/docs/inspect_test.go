package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// oc takes either TYPE/NAME arguments or one list of types. It reads a second type as a name.
func TestInspectCommandsNameResourcesAsOcExpects(t *testing.T) {
	page := strings.ReplaceAll(read(t, repository, "docs/explain.md"), "\\\n", "")
	commands := regexp.MustCompile(`(?m)^ +oc adm inspect --dest-dir=\S+(?: -n \S+)?([^#\n]*)`).FindAllStringSubmatch(page, -1)
	if len(commands) == 0 {
		t.Error("docs/explain.md has no such command")
	}
	for _, command := range commands {
		resources := strings.Fields(command[1])
		if len(resources) != 1 && slices.ContainsFunc(resources, func(r string) bool { return !strings.Contains(r, "/") }) {
			t.Errorf("oc does not understand: %s", command[0])
		}
	}
}
