package scenario

import (
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"
)

func document(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("../../../../docs/dev/lab.md")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestTheExampleInTheDocumentIsAScenario(t *testing.T) {
	example := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindStringSubmatch(document(t))
	if example == nil {
		t.Fatal("there is no example")
	}
	s, err := Parse("docs/dev/lab.md", []byte(example[1]), 1)
	if err != nil {
		t.Fatal(err)
	}
	if len(s.Steps) < 10 || len(s.Always) == 0 || len(s.Finally) == 0 {
		t.Errorf("the example shows little: %+v", s)
	}
}

func TestTheDocumentNamesEveryStepAndFunction(t *testing.T) {
	text := document(t)
	has := func(what, name string) {
		if !strings.Contains(text, "`"+name) && !strings.Contains(text, " "+name+" ") && !strings.Contains(text, name+"`") && !strings.Contains(text, name+": ") {
			t.Errorf("docs/dev/lab.md does not name %s %s", what, name)
		}
	}
	for kind, make := range kinds {
		if _, is := make().(*Host); is {
			continue // `etcdlab host --help` has them.
		}
		has("step", kind)
	}
	environment := reflect.TypeFor[environment]()
	for i := range environment.NumField() {
		if field := environment.Field(i); !field.Anonymous {
			has("", field.Tag.Get("expr"))
		}
	}
}
