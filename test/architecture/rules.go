package architecture

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// Rule forbids something to the packages it applies to.
type Rule struct {
	Name string
	// Why is printed with each violation: whoever breaks a rule should learn
	// what it protects without looking for this file.
	Why string
	// Applies takes a path relative to the module.
	Applies func(path string) bool
	// Faults returns what p does against the rule, one phrase each.
	Faults func(p Package) []string
}

const (
	// gate says whether etcd can spare a voter. Every core may ask it.
	gate = "pkg/decide/gate"
	// replacement is no core: it asks the cores what they would do if a Machine were deleted.
	replacement = "pkg/decide/replacement"
)

var (
	// cores decide; vocabulary is what they decide about and in which words.
	cores      = []string{"pkg/decide/membership", "pkg/decide/hook", "pkg/decide/guard", "pkg/decide/rollout", "pkg/decide/defrag", "pkg/decide/certificates", "pkg/decide/backup", "pkg/decide/restore", "pkg/decide/leader"}
	vocabulary = []string{"pkg/decide/facts", "pkg/decide/reason"}
	pure       = slices.Concat(cores, vocabulary, []string{gate})

	// product is the code that ships.
	product = []string{"cmd", "pkg", "internal"}

	// observers turn what is outside into facts and findings. deciders ask the cores: those that act on a decision, and those that
	// put it into words. Those about backups, restores, full databases and versions are asked on hosts, where there is no Snapshot.
	observers = []string{"pkg/observe", "pkg/diagnosis"}
	deciders  = []string{"pkg/decide", "pkg/operator/pass", "pkg/operator", "pkg/explain", "pkg/host/backup", "pkg/host/restore", "pkg/host/space", "pkg/host/try", "cmd/cli/rebuild"}

	// shared are the folders of pkg/operator that all controllers may use.
	shared = []string{"health", "lease", "metrics", "pass"}

	// outsideWorld are standard packages through which a pure function would
	// see time, chance or another goroutine, or act. Packages below count too.
	outsideWorld = []string{"C", "context", "log", "math/rand", "net/http", "os", "sync", "syscall", "crypto/rand"}

	// forTests are packages that only tests have a use for.
	forTests = []string{"testing", "net/http/httptest", "pgregory.net/rapid", "github.com/google/go-cmp", module + "/test"}
)

var rules = []Rule{
	{
		Name:    "imports go from cmd to pkg to internal",
		Why:     "a package's place says what it may know; with imports both ways it only says how old the package is",
		Applies: within("pkg", "internal"),
		Faults: allImports(func(from, to string) bool {
			return under(ours(to), "cmd") || under(from, "internal") && under(ours(to), "pkg")
		}),
	},
	{
		Name:    "nothing imports another binary's directory",
		Why:     "commands that binaries share are in cmd/cli, where a reader looks for them",
		Applies: within("cmd"),
		Faults: allImports(func(from, to string) bool {
			return under(ours(to), "cmd") && !under(ours(to), "cmd/cli", firstTwo(from))
		}),
	},
	{
		Name: "the only internal directories are internal and pkg/internal",
		Why:  "a decision or a controller is found beside its siblings, and the rules see it there",
		Applies: func(p string) bool {
			return under(p, product...) && slices.Contains(strings.Split(p, "/")[1:], "internal")
		},
		Faults: func(Package) []string { return []string{"is in a nested internal directory"} },
	},
	{
		Name:    "only cmd/cli/command loads a kubeconfig",
		Why:     "a command with connection flags of its own lacks --context, and takes an empty value for the default cluster",
		Applies: func(p string) bool { return under(p, product...) && p != "cmd/cli/command" },
		Faults:  imports(func(_, to string) bool { return to == "k8s.io/client-go/tools/clientcmd" }),
	},
	{
		Name: "each package in pkg/decide has a known role",
		Why:  "a new core must be added to the list of cores in this file, or the rules for cores miss it",
		Applies: production(func(p string) bool {
			return strings.HasPrefix(p, "pkg/decide/") && !under(p, pure...) && p != replacement
		}),
		Faults: func(Package) []string { return []string{"is not listed"} },
	},
	{
		Name:    "what asks the cores imports only the standard library and pkg/decide",
		Why:     "it is a function of the snapshot, as they are",
		Applies: func(p string) bool { return p == "pkg/decide" || p == replacement },
		Faults:  imports(func(_, to string) bool { return !isStandard(to) && !under(ours(to), "pkg/decide") }),
	},
	{
		Name:    "vocabulary imports only the standard library",
		Why:     "facts and reasons are shared by all cores; whatever they import, every core imports",
		Applies: production(within(slices.Concat(vocabulary, constants)...)),
		Faults:  imports(func(_, to string) bool { return !isStandard(to) && !slices.Contains(constants, ours(to)) }),
	},
	{
		Name:    "cores import only the standard library, pkg/decide/facts, reason and gate",
		Why:     "a decision is a function of the snapshot; only then can small worlds be enumerated to the end",
		Applies: production(within(append([]string{gate}, cores...)...)),
		Faults: imports(func(_, to string) bool {
			return !isStandard(to) && !slices.Contains(slices.Concat(vocabulary, constants), ours(to)) && ours(to) != gate
		}),
	},
	{
		Name:    "decisions and the diagnosis do not touch the outside world",
		Why:     "the same facts must give the same decision: no clock, no chance, no context, no logging, no concurrency",
		Applies: production(within("pkg/decide", "pkg/diagnosis")),
		Faults:  imports(func(_, to string) bool { return under(to, outsideWorld...) }),
	},
	{
		Name:    "decisions and the diagnosis do not read the wall clock",
		Why:     "the time of a decision is a fact in the snapshot, so that a pass can be repeated from a must-gather",
		Applies: production(within("pkg/decide", "pkg/diagnosis")),
		Faults:  func(p Package) []string { return prefixed("uses ", p.ClockUses) },
	},
	{
		Name:    "decisions and the diagnosis hide no file behind a build constraint",
		Why:     "a file that is not built here is not checked here, and a decision must not depend on the platform",
		Applies: production(within("pkg/decide", "pkg/diagnosis")),
		Faults:  func(p Package) []string { return prefixed("hides ", p.Hidden) },
	},
	{
		Name:    "only pkg/etcdclient imports etcd's client",
		Why:     "deadlines, typed errors and the check of the member set before a write live in one place",
		Applies: func(p string) bool { return !under(p, "pkg/etcdclient") },
		Faults:  allImports(func(_, to string) bool { return under(to, "go.etcd.io/etcd/client/v3") }),
	},
	{
		Name:    "whoever observes knows the vocabulary and no decision",
		Why:     "facts that were chosen to suit a decision would be a second implementation of it",
		Applies: production(within(observers...)),
		Faults: imports(func(_, to string) bool {
			return under(ours(to), cores...) || ours(to) == "pkg/decide" || ours(to) == replacement
		}),
	},
	{
		Name:    "cores are asked together, through pkg/decide",
		Why:     "each further place that asks is one that may ask differently: another order, another snapshot",
		Applies: production(func(p string) bool { return p == "pkg/explain" || p == "pkg/operator/pass" || p == replacement }),
		Faults:  missing("pkg/decide"),
	},
	{
		Name:    "explain observes as the operator does",
		Why:     "facts that were read in another way would make what explain says another opinion than the operator's",
		Applies: func(p string) bool { return p == "cmd/cli/explain" },
		Faults:  missing("pkg/decide", "pkg/explain"),
	},
	{
		Name:    "only what carries out or explains decisions knows the cores",
		Why:     "each further place that asks is one that may ask differently: another order, another snapshot",
		Applies: production(func(p string) bool { return under(p, product...) && !under(p, deciders...) && !under(p, pure...) }),
		Faults:  imports(func(_, to string) bool { return under(ours(to), cores...) }),
	},
	{
		Name:    "controllers are known only to the starter",
		Why:     "controllers that call each other decide together, and nobody sees where; what they share belongs below them",
		Applies: func(p string) bool { return under(p, "pkg", "internal", "cmd/cli") && p != "pkg/operator" },
		Faults: allImports(func(from, to string) bool {
			return controller(ours(to)) != "" && controller(ours(to)) != controller(from)
		}),
	},
	{
		Name: "what runs on hosts knows no Kubernetes",
		Why:  "a host has to start its member without an API server, and the program is part of every start",
		Applies: production(func(p string) bool {
			// Only the plugin decodes objects.
			return under(p, "pkg/host", "cmd/etcd-member", "pkg/etcdclient", "internal") && p != "internal/objects"
		}),
		Faults: imports(func(_, to string) bool {
			return under(to, "k8s.io", "github.com/openshift") && ours(to) == "" || ours(to) == "internal/objects"
		}),
	},
	{
		Name:    "nothing imports the lab",
		Why:     "the lab is a module of its own with the whole of Kubernetes in it; it uses us, never the reverse",
		Applies: func(string) bool { return true },
		Faults:  allImports(func(_, to string) bool { return under(ours(to), "lab") }),
	},
	{
		Name:    "code that ships imports nothing made for tests",
		Why:     "fakes, generators and package testing (its flags) do not belong into the operator",
		Applies: production(func(p string) bool { return !under(p, "test") }),
		Faults: imports(func(_, to string) bool {
			return under(to, forTests...) || ours(to) != "" && isForTests(ours(to))
		}),
	},
	{
		Name:    "model and enumeration know the cores and nothing else of ours",
		Why:     "they judge decisions; with anything else in reach they would test how decisions are carried out",
		Applies: within("test/model", "test/exhaustive"),
		Faults: allImports(func(from, to string) bool {
			to = ours(to)
			return to != "" && to != "pkg/decide" && !slices.Contains(pure, to) && !under(to, firstTwo(from))
		}),
	},
	{
		Name:    "the model asks the cores as the operator does",
		Why:     "a copy of decide.About would prove an order of decisions that does not ship",
		Applies: func(p string) bool { return p == "test/model" },
		Faults:  missing("pkg/decide"),
	},
	{
		Name:    "each package has a doc.go with a package comment",
		Why:     "what a package decides, what it never does and who may import it is the first thing a reader needs",
		Applies: within("pkg", "cmd", "internal", "hack", "test", "bindata"),
		Faults: func(p Package) []string {
			if p.HasDoc {
				return nil
			}
			return []string{"has no package comment in doc.go"}
		},
	},
}

// Violations returns what packages do against rules, as one sentence each, in
// an order that does not depend on the order of packages.
func Violations(rules []Rule, packages []Package) []string {
	var found []string
	for _, rule := range rules {
		for _, p := range packages {
			placed := p
			if placed.Path = place(p.Path); !rule.Applies(placed.Path) {
				continue
			}
			for _, fault := range rule.Faults(placed) {
				found = append(found, fmt.Sprintf("%s %s: %s (%s)", p.Path, fault, rule.Name, rule.Why))
			}
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// imports looks at non-test files only; forbidden takes a path relative to the
// module and a full import path.
func imports(forbidden func(from, to string) bool) func(Package) []string {
	return func(p Package) []string { return edges(p.Path, p.Imports, forbidden) }
}

// allImports is imports with test files included.
func allImports(forbidden func(from, to string) bool) func(Package) []string {
	return func(p Package) []string {
		return edges(p.Path, slices.Concat(p.Imports, p.TestImports), forbidden)
	}
}

func edges(from string, to []string, forbidden func(from, to string) bool) []string {
	var faults []string
	for _, t := range to {
		if forbidden(from, t) {
			faults = append(faults, "imports "+t)
		}
	}
	return faults
}

// missing demands that a package imports each of roots.
func missing(roots ...string) func(Package) []string {
	return func(p Package) []string {
		var faults []string
		for _, root := range roots {
			if !slices.ContainsFunc(p.Imports, func(to string) bool { return ours(to) == root }) {
				faults = append(faults, "does not import "+module+"/"+root)
			}
		}
		return faults
	}
}

func within(roots ...string) func(string) bool {
	return func(p string) bool { return under(p, roots...) }
}

// production leaves out packages made for tests, such as pkg/etcdclient/etcdclienttest.
func production(applies func(string) bool) func(string) bool {
	return func(p string) bool { return applies(p) && !isForTests(p) }
}

func isForTests(p string) bool { return strings.HasSuffix(path.Base(p), "test") }

// under reports whether p is one of roots or below one.
func under(p string, roots ...string) bool {
	return slices.ContainsFunc(roots, func(root string) bool {
		return p == root || strings.HasPrefix(p, root+"/")
	})
}

// ours returns the place of an import path in our module, or "" if it belongs to
// another one.
func ours(imported string) string {
	rel, ok := strings.CutPrefix(imported, module+"/")
	if !ok {
		return ""
	}
	return place(rel)
}

// place gives a package in pkg/internal the rules that it would have in pkg. It is there only so that no release freezes its names.
func place(p string) string {
	if rest, hidden := strings.CutPrefix(p, "pkg/internal/"); hidden {
		return "pkg/" + rest
	}
	return p
}

// controller returns the folder of the controller that the package at p
// belongs to, or "" for any other package.
func controller(p string) string {
	rest, ok := strings.CutPrefix(p, "pkg/operator/")
	if !ok {
		return ""
	}
	name, _, _ := strings.Cut(rest, "/")
	if slices.Contains(shared, name) {
		return ""
	}
	return name
}

func firstTwo(p string) string {
	parts := strings.SplitN(p, "/", 3)
	return path.Join(parts[:min(len(parts), 2)]...)
}

// isStandard uses what the go command guarantees: the first element of a path
// outside the standard library has a dot, those inside have none.
func isStandard(imported string) bool {
	first, _, _ := strings.Cut(imported, "/")
	return !strings.Contains(first, ".")
}

func prefixed(prefix string, all []string) []string {
	var out []string
	for _, s := range all {
		out = append(out, prefix+s)
	}
	return out
}

// constants may be imported wherever the standard library may. They are in pkg/internal, which the rules see as pkg.
var constants = []string{"pkg/names", "pkg/timeouts"}
