package main

import (
	"strings"
	"testing"
)

func run(t *testing.T, arguments ...string) string {
	t.Helper()
	var out strings.Builder
	root := newRoot()
	root.SetArgs(arguments)
	root.SetOut(&out)
	if err := root.Execute(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestTheHelpShowsTheAdministratorsCommandsFirstEachWithAnExampleThatParses(t *testing.T) {
	administrator, pods, _ := strings.Cut(run(t, "--help"), "Pod-only Commands:")
	for _, command := range newRoot().Commands() {
		name := command.Name()
		switch help := run(t, name, "--help"); {
		case name == "version":
		case command.GroupID == "pod":
			if strings.Contains(administrator, "\n  "+name+" ") || !command.Hidden && !strings.Contains(pods, "\n  "+name+" ") ||
				!strings.Contains(help, "Do not run it yourself") {
				t.Errorf("%s is not shown as a command for pods", name)
			}
		default:
			if !strings.Contains(administrator, "\n  "+name+" ") || !strings.Contains(administrator, "\n  etcd-member "+name) {
				t.Errorf("%s or its example is not among the administrator's commands", name)
			}
			if !strings.HasPrefix(help, command.Short[:30]) {
				t.Errorf("the help of %s does not say what it does:\n%s", name, help)
			}
			for example := range strings.Lines(command.Example) {
				example, _, _ = strings.Cut(strings.Replace(example, "$(cat ", "", 1), " < ")
				if words := strings.Fields(example); words[1] != name {
					t.Errorf("%q is no example of %s", example, name)
				} else if err := accepts(newRoot(), words[1:]); err != nil {
					t.Errorf("%q: %v", example, err)
				}
			}
		}
	}
}

func TestTheVersionIsOneLine(t *testing.T) {
	if got := run(t, "version"); len(strings.Fields(got)) != 1 {
		t.Errorf("got %q", got)
	}
}
