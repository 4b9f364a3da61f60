package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// event is a line of `go test -json`; see `go doc test2json`.
type event struct{ Action, Package, Test, Output string }

// output is a line that is held back until it is known whether its test passes.
type output struct{ test, text string }

type report struct {
	out             io.Writer
	verbose, strict bool
	listed          map[test]bool

	passed, failed, skipped int
	problems                []string
	// held has the output of each running package, without that of its tests that have passed.
	held map[string][]output
}

// read prints the events of a whole run, and returns an error that lists what failed.
func (r *report) read(input io.Reader) error {
	r.held = map[string][]output{}
	lines := bufio.NewScanner(input)
	lines.Buffer(nil, 1<<26)
	for lines.Scan() {
		var e event
		if json.Unmarshal(lines.Bytes(), &e) != nil {
			e = event{Action: "build-output", Output: lines.Text() + "\n"}
		}
		r.handle(e)
	}
	for pkg := range r.held {
		r.endPackage(pkg, true)
	}
	if r.passed == 0 && len(r.problems) == 0 {
		r.problems = []string{"no test ran"}
	}
	if len(r.problems) > 0 {
		return errors.Join(errors.New(strings.Join(r.problems, "\n")), lines.Err())
	}
	return lines.Err()
}

func (r *report) handle(e event) {
	switch e.Action {
	case "build-output":
		fmt.Fprint(r.out, e.Output)
	case "output":
		if r.verbose {
			fmt.Fprint(r.out, e.Output)
		}
		if !strings.HasPrefix(e.Output, "=== ") {
			r.held[e.Package] = append(r.held[e.Package], output{e.Test, e.Output})
		}
	case "pass", "fail", "skip":
		if e.Test == "" {
			r.endPackage(e.Package, e.Action == "fail")
		} else {
			r.endTest(test{e.Package, e.Test}, e.Action)
		}
	}
}

func (r *report) endTest(t test, action string) {
	switch action {
	case "fail":
		r.failed++
		if !strings.Contains(t.name, "/") {
			r.problems = append(r.problems, "failed: "+t.String())
		}
		return
	case "skip":
		r.skipped++
		if !r.listed[t] {
			r.unlistedSkip(t)
		}
	default:
		r.passed++
	}
	r.held[t.pkg] = slices.DeleteFunc(r.held[t.pkg], func(o output) bool { return o.test == t.name })
}

func (r *report) unlistedSkip(t test) {
	fmt.Fprintln(r.out, "skipped:", t)
	for _, o := range r.held[t.pkg] {
		if o.test == t.name && !strings.Contains(o.text, "--- SKIP") {
			fmt.Fprint(r.out, o.text)
		}
	}
	if r.strict {
		r.problems = append(r.problems, fmt.Sprintf("skipped, and not listed in %s: %s", skipsFile, t))
	}
}

// endPackage prints all that is held of a package that failed. That includes the tests that a panic or a timeout cut short.
func (r *report) endPackage(pkg string, failed bool) {
	for _, o := range r.held[pkg] {
		if !r.verbose && (failed || strings.HasPrefix(o.text, "ok  \t")) {
			fmt.Fprint(r.out, o.text)
		}
	}
	delete(r.held, pkg)
	problem := "failed: " + test{pkg: pkg}.String()
	if failed && !slices.ContainsFunc(r.problems, func(p string) bool { return strings.HasPrefix(p, problem+" ") }) {
		r.problems = append(r.problems, problem)
	}
}
