package conditions

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestEachConditionIsDeclaredOnceAndFitsItsSuffix(t *testing.T) {
	seen := map[string]bool{}
	for _, g := range Groups {
		for _, e := range g.Entries {
			if undeclared := Lookup("Other" + e.Type); seen[e.Type] || undeclared.Expected != neutral && undeclared.Expected != e.Expected {
				t.Errorf("%+v is declared twice, or the ClusterOperator takes it for %+v", e, undeclared.Expected)
			}
			seen[e.Type] = true
		}
	}
}

// An undeclared condition would pass for the stock operator's, and count after a rollback.
func TestTheConditionsOfEachControllerAreDeclared(t *testing.T) {
	declared := fmt.Sprint(Groups)
	// These name their conditions after something else.
	declared += "{BackupController {EtcdEndpointsController {SizeController"
	controllers := regexp.MustCompile(`[Nn]ame += "(\w+Controller)"`)
	for _, pattern := range []string{"operator/*.go", "operator/*/*.go", "internal/operator/*/*.go"} {
		files, _ := filepath.Glob("../../" + pattern) // The patterns are valid.
		for _, file := range files {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, match := range controllers.FindAllStringSubmatch(string(source), -1) {
				if !strings.HasSuffix(file, "_test.go") && !strings.Contains(declared, "{"+match[1]) {
					t.Errorf("%s: the table has no condition of %s", file, match[1])
				}
			}
		}
	}
}
