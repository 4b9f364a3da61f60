package preflight

import "testing"

func TestARangeOfIDsMustBeOwnAndLargeEnough(t *testing.T) {
	for text, want := range map[string]string{
		"":                                  "",
		"other:100000:65536\n":              "",
		"me:100000:1000\n":                  "",
		"me:100000:1000\n1000:300000:65536": "300000",
		"# note\nother:1:65536\nme:70000:65536\n": "70000",
	} {
		if got := subordinateRange(text, []string{"1000", "me"}); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
