package mustgather_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

const (
	nodeA   = "cluster-scoped-resources/core/nodes/node-a.yaml"
	podList = "namespaces/openshift-etcd/core/pods.yaml"
	budgets = "namespaces/openshift-etcd/policy/poddisruptionbudgets.yaml"
	members = "etcd_info/member_list.json"
	health  = "etcd_info/endpoint_health.json"
	status  = "etcd_info/endpoint_status.json"
	alarms  = "etcd_info/alarm_list.json"
)

// gather reads the must-gather of a healthy cluster after a change of its files.
func gather(t *testing.T, change func(files map[string]string)) *mustgather.Gathered {
	t.Helper()
	s := factstest.New()
	files := map[string]string{}
	for name, text := range mustgathertest.Files(&s) {
		files[strings.TrimPrefix(name, mustgathertest.Image+"/")] = text
	}
	change(files)
	root := t.TempDir()
	if err := mustgathertest.Write(root, files); err != nil {
		t.Fatal(err)
	}
	gathered, err := mustgather.Read(root)
	if err != nil {
		t.Fatal(err)
	}
	return gathered
}

func names(g *mustgather.Gathered, file string) bool {
	return slices.ContainsFunc(g.Warnings, func(w mustgather.Warning) bool { return strings.Contains(w.Message, file) })
}

// What each part shows, for a gathering in which all is known.
var known = map[string]func(*mustgather.Gathered) facts.Fact{
	"cluster-scoped-resources/core/nodes":                            func(g *mustgather.Gathered) facts.Fact { return g.Objects.Nodes.Complete },
	"cluster-scoped-resources/config.openshift.io/clusterversions":   func(g *mustgather.Gathered) facts.Fact { return g.Objects.ClusterVersion.Exists },
	"cluster-scoped-resources/config.openshift.io/infrastructures":   func(g *mustgather.Gathered) facts.Fact { return g.Objects.Infrastructure.Exists },
	"cluster-scoped-resources/config.openshift.io/networks":          func(g *mustgather.Gathered) facts.Fact { return g.Objects.Network.Exists },
	"cluster-scoped-resources/config.openshift.io/clusteroperators":  func(g *mustgather.Gathered) facts.Fact { return g.Objects.ClusterOperator.Exists },
	"cluster-scoped-resources/operator.openshift.io/etcds":           func(g *mustgather.Gathered) facts.Fact { return g.Objects.Etcd.Exists },
	"cluster-scoped-resources/operator.openshift.io/kubeapiservers":  func(g *mustgather.Gathered) facts.Fact { return g.Objects.KubeAPIServer.Exists },
	"namespaces/openshift-machine-api/machine.openshift.io/machines": func(g *mustgather.Gathered) facts.Fact { return g.Objects.Machines.Complete },
	"namespaces/kube-system/core/configmaps":                         func(g *mustgather.Gathered) facts.Fact { return g.Objects.Bootstrap.Exists },
	"namespaces/openshift-kube-apiserver/core/configmaps":            func(g *mustgather.Gathered) facts.Fact { return g.Objects.APIServerConfigs.Complete },
	"namespaces/openshift-etcd/core/pods":                            func(g *mustgather.Gathered) facts.Fact { return g.Objects.Pods.Complete },
	"namespaces/openshift-etcd/core/configmaps":                      func(g *mustgather.Gathered) facts.Fact { return g.Objects.Endpoints.Exists },
	"namespaces/openshift-etcd/policy/poddisruptionbudgets":          func(g *mustgather.Gathered) facts.Fact { return g.Objects.Budget.Exists },
	"etcd_info/member_list":                                          func(g *mustgather.Gathered) facts.Fact { return g.Etcd.MemberList },
	"etcd_info/endpoint_health":                                      func(g *mustgather.Gathered) facts.Fact { return g.Etcd.Probes[0].Served },
	"etcd_info/alarm_list":                                           func(g *mustgather.Gathered) facts.Fact { return g.Etcd.Probes[0].Corrupt },
}

func TestWhatCannotBeReadIsUnknownAndNamed(t *testing.T) {
	for place, fact := range known {
		for name, spoil := range map[string]func(string) (string, bool){
			"missing":            func(string) (string, bool) { return "", false },
			"empty":              func(string) (string, bool) { return "", true },
			"no YAML and JSON":   func(text string) (string, bool) { return "{" + text, true },
			"of another kind":    func(string) (string, bool) { return `{"kind":"Status","message":"forbidden"}`, true },
			"cut off in a value": func(text string) (string, bool) { return text[:len(text)/3] + ` "`, true },
		} {
			g := gather(t, func(files map[string]string) {
				spoiled := false
				for file, text := range files {
					if strings.HasPrefix(file, place) {
						delete(files, file)
						if text, keep := spoil(text); keep {
							files[file] = text
						}
						spoiled = true
					}
				}
				if !spoiled {
					t.Fatalf("nothing starts with %s", place)
				}
			})
			want := facts.Unknown
			if name == "missing" && strings.HasSuffix(place, "/machines") {
				// Then the capability decides (rule R2).
				want = facts.False
			}
			if got := fact(g); got != want || !names(g, place) {
				t.Errorf("%s, %s: %v; warnings %v", place, name, got, g.Warnings)
			}
		}
	}
}

// Decisions take the empty name for no Node at all.
func TestANodeWithoutANameIsNotTaken(t *testing.T) {
	for _, metadata := range []string{`{}`, `{"namespace":"default"}`} {
		g := gather(t, func(files map[string]string) {
			files[nodeA] = `{"apiVersion":"v1","kind":"Node","metadata":` + metadata + `}`
		})
		if o := g.Objects; len(o.Nodes.Items)+len(o.OtherNodes.Items) != 2 || o.Nodes.Complete != facts.Unknown || !names(g, nodeA) {
			t.Errorf("%s: %d and %d Nodes, complete %s; warnings %v", metadata, len(o.Nodes.Items), len(o.OtherNodes.Items), o.Nodes.Complete, g.Warnings)
		}
	}
}

func TestHoweverObjectsAreWrittenTheyAreReadTheSame(t *testing.T) {
	want := factstest.New()
	kind := regexp.MustCompile(`(?m)^kind: PodList\n`)
	for name, change := range map[string]func(files map[string]string){
		"as they are": func(map[string]string) {},
		"a list as JSON": func(f map[string]string) {
			f[strings.Replace(podList, ".yaml", ".json", 1)] = toJSON(t, f[podList])
			delete(f, podList)
		},
		"a list of any kind": func(f map[string]string) { f[podList] = kind.ReplaceAllString(f[podList], "kind: List\n") },
		"one file of several documents": func(f map[string]string) {
			all := ""
			for _, node := range []string{"a", "b", "c"} {
				file := strings.Replace(nodeA, "node-a", "node-"+node, 1)
				all += "---\n" + strings.TrimPrefix(f[file], "---\n")
				delete(f, file)
			}
			f["cluster-scoped-resources/core/nodes.yaml"] = all
		},
		"a pod in the list and in a file of its own": func(f map[string]string) {
			items := strings.Split(toJSON(t, f[podList]), `{"apiVersion":"v1","kind":"Pod"`)
			f["namespaces/openshift-etcd/pods/etcd-node-a/etcd-node-a.yaml"] = `{"apiVersion":"v1","kind":"Pod"` + strings.TrimRight(items[1], ",]")
		},
		"a Node without nodeInfo": func(f map[string]string) {
			f[nodeA] = strings.Replace(f[nodeA], "  nodeInfo:\n    architecture: amd64\n", "", 1)
		},
		"a budget without generation": func(f map[string]string) { f[budgets] = strings.Replace(f[budgets], "    generation: 2\n", "", 1) },
		"fields that nobody knows": func(f map[string]string) {
			f[nodeA] = strings.Replace(f[nodeA], "\nstatus:\n", "\nstatus:\n  runtimeHandlers: [{name: x, features: {y: 1}}]\n", 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{}
			for file, text := range mustgathertest.Files(&want) {
				files[strings.TrimPrefix(file, mustgathertest.Image+"/")] = text
			}
			before := fmt.Sprint(files)
			if change(files); fmt.Sprint(files) == before && !strings.HasPrefix(name, "as they") {
				t.Fatal("nothing was changed")
			}
			root := t.TempDir()
			if err := mustgathertest.Write(root, files); err != nil {
				t.Fatal(err)
			}
			expectSnapshot(t, want, root)
			if g, err := mustgather.Read(root); err != nil || len(g.Warnings) > 0 {
				t.Errorf("warnings %v, error %v", g.Warnings, err)
			}
		})
	}
}

func toJSON(t *testing.T, text string) string {
	t.Helper()
	out, err := yaml.YAMLToJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return string(out)
}

// etcdctl reports learners, and every member while one has an alarm, as not healthy.
func TestWhatEtcdctlSaysOfHealth(t *testing.T) {
	row := func(healthy bool, text string) string {
		return fmt.Sprintf(`[{"endpoint":"https://192.0.2.10:2379","health":%v,"error":%q}]`, healthy, text)
	}
	const yes, no, unknown = facts.True, facts.False, facts.Unknown
	for name, test := range map[string]struct {
		learner             bool
		health              string
		served, cannotServe facts.Fact
	}{
		"healthy":                            {false, row(true, ""), yes, no},
		"a learner that refuses":             {true, row(false, "etcdserver: rpc not supported for learner"), yes, no},
		"a voter that says it is a learner":  {false, row(false, "etcdserver: rpc not supported for learner"), unknown, unknown},
		"a learner that does not answer":     {true, row(false, "context deadline exceeded"), no, unknown},
		"an alarm somewhere":                 {false, row(false, "Active Alarm(s): NOSPACE "), yes, no},
		"the alarms could not be read":       {false, row(false, "Unable to fetch the alarm list"), yes, no},
		"no answer":                          {false, row(false, "context deadline exceeded"), no, unknown},
		"it answers that it knows no leader": {false, row(false, "etcdserver: no leader"), no, yes},
		"no row":                             {false, `[]`, unknown, unknown},
		"a row that does not say":            {false, `[{"endpoint":"https://192.0.2.10:2379"}]`, unknown, unknown},
		"log before it, the shell behind it": {false, `{"level":"warn","ts":"2026-01-01","msg":"retrying"}` + "\n" + row(true, "") + "\nError: unhealthy cluster\n", yes, no},
	} {
		t.Run(name, func(t *testing.T) {
			g := gather(t, func(files map[string]string) {
				files[health] = test.health
				if test.learner {
					files[members] = strings.Replace(files[members], `"ID":10,`, `"ID":10,"isLearner":true,`, 1)
				}
			})
			if p := g.Etcd.Probes[0]; g.Etcd.Members[0].Learner != test.learner || p.Served != test.served || p.CannotServe != test.cannotServe {
				t.Errorf("%+v", p)
			}
		})
	}
}

func TestAlarms(t *testing.T) {
	const yes, no, unknown = facts.True, facts.False, facts.Unknown
	for list, want := range map[string][2]facts.Fact{
		`null`:                         {no, no},
		`[{"memberID":10,"alarm":2}]`:  {yes, no},
		`[{"memberID":11,"alarm":2}]`:  {no, no},
		`[{"alarm":2}]`:                {yes, no},
		`[{"memberID":10,"alarm":1}]`:  {no, yes},
		`[{"memberID":10,"alarm":99}]`: {unknown, no},
	} {
		g := gather(t, func(files map[string]string) { files[alarms] = `{"header":{"cluster_id":193},"alarms":` + list + `}` })
		if p := g.Etcd.Probes[0]; p.Corrupt != want[0] || p.NoSpace != want[1] {
			t.Errorf("%s: corrupt %v, no space %v", list, p.Corrupt, p.NoSpace)
		}
	}
}

func TestAStatusOfAnotherClusterIsNotTaken(t *testing.T) {
	g := gather(t, func(files map[string]string) {
		files[status] = strings.Replace(files[status], `"cluster_id":193`, `"cluster_id":194`, 1)
	})
	if g.Etcd.Probes[0].Status != nil || g.Etcd.Probes[1].Status == nil {
		t.Errorf("%+v", g.Etcd.Probes)
	}
}

func TestOfATruncatedArchiveNothingThatIsLostCountsAsAbsent(t *testing.T) {
	s := factstest.New()
	files, name := mustgathertest.Files(&s), filepath.Join(t.TempDir(), "must-gather.tar")
	read := func(content []byte) (*mustgather.Gathered, error) {
		if err := os.WriteFile(name, content, 0o644); err != nil {
			t.Fatal(err)
		}
		return mustgather.Read(name)
	}
	for _, zipped := range []bool{false, true} {
		whole := archive(t, files, zipped)
		want, err := read(whole)
		if err != nil || len(want.Warnings) > 0 {
			t.Fatalf("the whole archive: %+v, %v", want, err)
		}
		var last *mustgather.Gathered
		// A tar archive has blocks of 512 bytes, so some cuts fall between two files. Its end mark takes two blocks.
		for size := 256; size <= len(whole)-map[bool]int{false: 1024, true: 64}[zipped]; size += 256 {
			g, err := read(whole[:size])
			if err != nil && last == nil {
				continue
			}
			if err != nil || !names(g, name) {
				t.Fatalf("%d bytes: no warning names the archive: %v", size, err)
			}
			o := &g.Objects
			for part, wrong := range map[string]bool{
				"Nodes":             o.Nodes.Complete != facts.Unknown && len(o.Nodes.Items) != len(want.Objects.Nodes.Items),
				"Machines":          o.Machines.Complete != facts.Unknown && len(o.Machines.Items) != len(want.Objects.Machines.Items),
				"pods":              o.Pods.Complete != facts.Unknown && len(o.Pods.Items) != len(want.Objects.Pods.Items),
				"the machine set":   o.ControlPlaneMachineSet.Exists != facts.Unknown && o.ControlPlaneMachineSet.Exists != want.Objects.ControlPlaneMachineSet.Exists,
				"the etcd resource": o.Etcd.Exists.Holds() == (g.Unread["Etcd"] != ""),
			} {
				if wrong {
					t.Errorf("%d bytes: wrong about %s", size, part)
				}
			}
			last = g
		}
		if last == nil || !last.Etcd.MemberList.Holds() || !last.Objects.Etcd.Exists.Holds() || len(last.Objects.Nodes.Items) != 3 || !zipped && !last.Objects.Pods.Complete.Holds() {
			t.Errorf("zipped %t: what was read whole is not kept", zipped)
		}
	}
}

func TestWhatIsNoGatheringIsRefused(t *testing.T) {
	s := factstest.New()
	files := mustgathertest.Files(&s)
	write := func(name string, content []byte) string {
		file := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(file, content, 0o644); err != nil {
			t.Fatal(err)
		}
		return file
	}
	two := t.TempDir()
	for _, folder := range []string{"monday", "tuesday"} {
		if err := mustgathertest.Write(filepath.Join(two, folder), files); err != nil {
			t.Fatal(err)
		}
	}
	for name, test := range map[string]struct{ path, want string }{
		"nothing":         {filepath.Join(two, "x"), "no such file"},
		"an empty folder": {t.TempDir(), mustgather.ErrNotGathering.Error()},
		"a text":          {write("x", []byte("hello")), "it is text with no line of etcd"},
		"an archive that ends before its first file": {write("x.tar.gz", archive(t, files, true)[:20]), "it is no directory and no whole tar"},
		"two must-gathers":                           {two, "it holds several must-gathers, such as monday/"},
	} {
		if _, err := mustgather.Read(test.path); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := mustgather.Read(t.TempDir()); !errors.Is(err, mustgather.ErrNotGathering) {
		t.Error(err)
	}
}
