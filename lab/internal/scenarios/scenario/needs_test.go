package scenario

import (
	"fmt"
	"testing"
)

func TestAScenarioSaysWhereItCanBePlayed(t *testing.T) {
	for text, want := range map[string]string{
		"steps: [terminate: {host: a}]":                        "[] false",
		"steps: [run: {command: [a], only-checks: true}]":      "[] false",
		"steps: [run: {command: [a]}, new-address: {host: a}]": "[commands new addresses] false",
		"needs-lab: a disk\nsteps: [sleep: {for: 1s}]":         "[a disk] false",
		"steps: [intercept: {request: a}]":                     "[] true",
		"unreliable: true\nsteps: [sleep: {for: 1s}]":          "[] true",
	} {
		s, err := Parse("f", []byte("name: s\noperator-pod: true\n"+text), 1)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(s.NotSimulated(), s.NeedsSimulation()); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}
