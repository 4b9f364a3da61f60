package mustgather

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	machinev1 "github.com/openshift/api/machine/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	"golang.org/x/term"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/internal/unpack"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/aggregated"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// Gathered is what was read.
type Gathered struct {
	Objects observe.Objects
	Etcd    observe.Etcd
	// At is when it was gathered; zero when no file records that.
	At time.Time
	// OperatorVersion is the version that ClusterVersion wants; empty when it was not read.
	OperatorVersion string
	// Budgets are the disruption budgets of all namespaces besides the guards' own; nil when those of openshift-etcd were
	// not read to the end.
	Budgets []policyv1.PodDisruptionBudget
	// ConfigMaps are those of openshift-etcd.
	ConfigMaps []corev1.ConfigMap
	// OperatorGone: the pods of openshift-etcd-operator were read, and none of the operator is Ready. The phase of one that
	// crashes again and again is Running. Commands ask explain.Inspection instead, which also knows the Lease.
	OperatorGone bool
	// OperatorPods and OperatorLease show whether an operator runs. A must-gather may lack the Lease.
	OperatorPods  observe.List[corev1.Pod]
	OperatorLease observe.Object[coordinationv1.Lease]
	// Began is the API server's time before the first object was read; zero for files.
	Began time.Time
	// Unread says of each part that is not known, or not to the end, why: a clause that names the file. A part is called
	// like a kind of objects, "ConfigMap NAME", or like a file of etcd_info.
	Unread map[string]string
	// Warnings say the same to people, and name what could not be read.
	Warnings []Warning
	// Damage is what could not be read, of the files on which decisions rest.
	Damage []error
	// Evidence is what a diagnosis needs besides Objects.
	Evidence diagnosis.Evidence
}

// The Reasons of warnings.
const (
	FileMissing    = "FileMissing"
	FileUnreadable = "FileUnreadable"
)

// Warning is about a file.
type Warning struct{ Reason, Message string }

// gathering is what was found, by part.
type gathering struct {
	*candidate
	items map[string][]item
	// files is how many there are; listed: one of them lists all objects; broken: not all could be read.
	files          map[string]int
	listed, broken map[string]bool
	// problems says in a few words why a part is broken, useless why no decision may rest on one that is whole.
	problems, useless map[string]string
	// cleaned: must-gather-clean replaced the addresses; masked: with the same text for all.
	cleaned, masked bool
	warnings        []Warning
	damage          []error
	// passedOver are files with another answer of etcdctl than the one that was read.
	passedOver []string
}

// item is the JSON of an object, or of a file of etcd_info.
type item struct {
	file string
	text json.RawMessage
}

// Read reads a directory, an archive or a single file; "-" is standard input. The error says that nothing can be read of it, or
// that it is something else. If reading takes long and standard error is a terminal, a line there shows the progress.
func Read(name string) (*Gathered, error) {
	c := newCollector()
	walker := &unpack.Walker{Visitor: c}
	if term.IsTerminal(int(os.Stderr.Fd())) {
		defer showProgress(os.Stderr, func() string {
			return fmt.Sprintf("reading: %d files, %d MiB unpacked, %d MiB of etcd's logs",
				walker.Files.Load(), walker.Bytes.Load()>>20, c.logBytes.Load()>>20)
		})()
	}
	from := walker.File(name)
	if info, err := os.Stat(name); name == "-" {
		from = walker.Stream(os.Stdin)
	} else if err != nil || info.IsDir() {
		full, _ := filepath.Abs(name) // Without a working directory the walk fails.
		if _, _, inside := splitBase(filepath.Base(full) + "/pods"); inside {
			c.root = filepath.Base(full)
		}
		return c.result(name, walker.Walk(name))
	}
	return c.result(name, from.Walk(func(text *unpack.Archive) error { return c.looseFile(filepath.Base(name), text, true) }))
}

// ReadFS reads a tree that has the layout of a must-gather.
//
// Deprecated: use Read for files, and FromAnswers for what is in memory.
func ReadFS(tree fs.FS) (*Gathered, error) {
	c := newCollector()
	return c.result("the gathered files", (&unpack.Walker{Visitor: c}).WalkFS(tree))
}

// Answer is what a running cluster gave for one file of a must-gather, or why it gave nothing.
type Answer struct {
	Text []byte
	Err  error
}

// FromAnswers reads the answers of a running cluster, by their paths in a must-gather.
func FromAnswers(answers map[string]Answer, at time.Time) (*Gathered, error) {
	c := newCollector()
	c.times["."] = []time.Time{at}
	for _, name := range slices.Sorted(maps.Keys(answers)) {
		f := file{location: locate(name), err: answers[name].Err}
		if f.part == "" {
			continue
		}
		g := c.candidate(f.location, ".")
		if f.err == nil && (f.part == logs || f.part == controllerLogs) {
			f.err = g.readLog(f.location, bytes.NewReader(answers[name].Text))
		} else if f.err == nil {
			f.text = withoutBulk(f.part, answers[name].Text)
		}
		g.files = append(g.files, f)
	}
	return c.result("the gathered files", nil)
}

func (c *collector) result(name string, walked error) (*Gathered, error) {
	if err := c.note(".", walked); err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	chosen, notes, err := c.choose()
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	g := &gathering{
		candidate: chosen, items: map[string][]item{}, files: map[string]int{}, listed: map[string]bool{},
		broken: map[string]bool{}, problems: map[string]string{}, useless: map[string]string{},
	}
	for _, f := range chosen.files {
		g.add(f)
	}
	for _, archive := range slices.Sorted(maps.Keys(c.damaged)) {
		if chosen.isIn(archive) {
			g.cutOff(path.Join(name, archive), c.damaged[archive])
		}
	}
	// `oc adm must-gather` writes its timestamp beside the directories of the images.
	times := c.times[chosen.base]
	if len(times) == 0 || imageDirectory.MatchString(path.Base(chosen.base)) {
		times = slices.Concat(times, c.times[path.Dir(chosen.base)])
	}
	result := &Gathered{Evidence: diagnosis.Evidence{Notes: notes}}
	result.At, result.Evidence.Took = lastRun(times)
	result.Objects = g.objects()
	result.Etcd = g.etcd(&result.Evidence.Output)
	result.ConfigMaps = decode[corev1.ConfigMap](g, "ConfigMap etcd-endpoints")
	for i := range result.ConfigMaps {
		configMap := &result.ConfigMaps[i]
		if r, ok := observe.StoredRestore(configMap, result.Etcd.ClusterID); ok && configMap.Name == observe.RestoreConfigMap {
			result.Etcd.Restore = observe.Found(&r)
		}
		if configMap.Name == observe.OpenCallsName {
			result.Objects.OpenCalls = new(observe.Found(configMap))
		}
	}
	if version := result.Objects.ClusterVersion; version.Exists.Holds() {
		result.OperatorVersion = version.Value.Status.Desired.Version
	}
	if !g.broken["PodDisruptionBudget"] && g.files["PodDisruptionBudget"] > 0 {
		all := append(decode[policyv1.PodDisruptionBudget](g, "PodDisruptionBudget"), decode[policyv1.PodDisruptionBudget](g, otherBudgets)...)
		result.Budgets = slices.DeleteFunc(all, func(b policyv1.PodDisruptionBudget) bool { return b.Name == guardBudget })
	}
	operators := slices.DeleteFunc(decode[corev1.Pod](g, operatorPods), func(p corev1.Pod) bool { return p.Labels["app"] != "etcd-operator" })
	result.OperatorPods, result.OperatorLease = list(g, operatorPods, operators), object[coordinationv1.Lease](g, operatorLeases, LeaseName)
	result.OperatorGone = result.OperatorPods.Complete.Holds() &&
		!slices.ContainsFunc(operators, func(p corev1.Pod) bool { return observe.PodReady(&p).Holds() })
	g.addEvidence(result)
	result.Unread = g.unread(&result.Objects)
	result.Warnings, result.Damage = g.warnings, g.damage
	return result, nil
}

const guardBudget = "etcd-guard-pdb"

// LeaseName is the name of the Lease of this operator, and of the stock one.
const LeaseName = "openshift-cluster-etcd-operator-lock"

func (g *gathering) fail(part, file string, err error) {
	g.broken[part] = true
	g.problems[part] = cmp.Or(g.problems[part], strings.TrimPrefix(err.Error(), "it is "))
	g.warn(part, fmt.Errorf("read %s: %w", file, err))
}

func (g *gathering) warn(part string, err error) {
	w := Warning{FileUnreadable, err.Error()}
	if slices.Contains(g.warnings, w) {
		return
	}
	g.warnings = append(g.warnings, w)
	if decisive(part) {
		g.damage = append(g.damage, err)
	}
}

// cutOff notes that the rest of an archive is lost. It may have had more files of any part that no single file holds in full.
func (g *gathering) cutOff(archive string, err error) {
	g.warn("", fmt.Errorf("read %s: %w; what follows the damage is unknown", archive, err))
	for _, p := range places {
		if whole := g.listed[p.part] || strings.HasPrefix(p.place, "etcd_info/") && g.files[p.part] > 0; !whole {
			g.broken[p.part] = true
			g.problems[p.part] = cmp.Or(g.problems[p.part], "the archive is damaged")
		}
	}
}

// add takes the objects of a file.
func (g *gathering) add(f file) {
	// The etcd resource of an Insights archive is usually reduced to its spec, from which nothing can be told.
	if f.layout == insights && f.part == "Etcd" && !bytes.Contains(f.text, []byte(`"status"`)) {
		return
	}
	at := path.Join(f.base, f.name)
	g.files[f.part]++
	if f.err != nil {
		g.fail(f.part, at, f.err)
		return
	}
	if f.part == logs || f.part == metrics || f.part == notRead {
		return
	}
	text, cleaned := withAddresses(f.text)
	g.masked = g.masked || (f.part == "Node" || ofEtcdctl(f.part)) && masked(text)
	g.cleaned = g.cleaned || cleaned || g.masked
	if !hasObjects(f.part) {
		g.items[f.part] = append(g.items[f.part], item{at, text})
		return
	}
	objects, list, err := split(f.part, text)
	if err != nil {
		g.fail(f.part, at, err)
		return
	}
	g.listed[f.part] = g.listed[f.part] || list
	for _, text := range objects {
		g.items[f.part] = append(g.items[f.part], item{at, text})
	}
}

// decode returns the objects of a part, each once: oc adm inspect writes some twice.
func decode[T any, P interface {
	*T
	metav1.Object
}](g *gathering, part string) []T {
	all, seen := []T{}, map[string]bool{}
	for _, i := range g.items[part] {
		var object T
		err := json.Unmarshal(i.text, &object)
		name := P(&object).GetNamespace() + "/" + P(&object).GetName()
		if err == nil && P(&object).GetName() == "" {
			err = errors.New("an object has no name")
		}
		if err != nil {
			g.fail(part, i.file, err)
			continue
		}
		if !seen[name] {
			seen[name] = true
			all = append(all, object)
		}
	}
	return all
}

// absent reports whether it is certain that no file of a part was gathered.
func (g *gathering) absent(part string) bool { return g.files[part] == 0 && !g.broken[part] }

// onlySome reports whether single objects were given, which says nothing of the others of their kind.
func (g *gathering) onlySome(part string) bool { return g.layout == hosts && !g.listed[part] }

// list is complete when there is a file of it, and every file could be read.
func list[T any](g *gathering, part string, items []T) observe.List[T] {
	if g.files[part] == 0 || g.broken[part] || g.onlySome(part) {
		return observe.List[T]{Items: items}
	}
	return observe.Listed(items)
}

// divide is list for the items of the control plane, and for the others.
func divide[T any](g *gathering, part string, items []T, ofControlPlane func(T) bool) (own, others observe.List[T]) {
	own = list(g, part, slices.DeleteFunc(slices.Clone(items), func(item T) bool { return !ofControlPlane(item) }))
	return own, list(g, part, slices.DeleteFunc(items, ofControlPlane))
}

// object is absent for certain only when a list of all has been read and does not have it.
func object[T any, P interface {
	*T
	metav1.Object
}](g *gathering, part, name string) observe.Object[T] {
	all := decode[T, P](g, part)
	i := slices.IndexFunc(all, func(o T) bool { return P(&o).GetName() == name })
	switch {
	case i >= 0:
		return observe.Found(&all[i])
	case g.listed[part] && !g.broken[part]:
		return observe.Absent[T]()
	}
	return observe.Object[T]{}
}

func (g *gathering) objects() observe.Objects {
	o := observe.Objects{
		ClusterVersion:         object[configv1.ClusterVersion](g, "ClusterVersion", "version"),
		Infrastructure:         object[configv1.Infrastructure](g, "Infrastructure", "cluster"),
		Network:                object[configv1.Network](g, "Network", "cluster"),
		ClusterOperator:        object[configv1.ClusterOperator](g, "ClusterOperator", "etcd"),
		Etcd:                   object[operatorv1.Etcd](g, "Etcd", "cluster"),
		KubeAPIServer:          object[operatorv1.KubeAPIServer](g, "KubeAPIServer", "cluster"),
		ControlPlaneMachineSet: object[machinev1.ControlPlaneMachineSet](g, "ControlPlaneMachineSet", "cluster"),
		Bootstrap:              object[corev1.ConfigMap](g, "ConfigMap bootstrap", "bootstrap"),
		Endpoints:              object[corev1.ConfigMap](g, "ConfigMap etcd-endpoints", "etcd-endpoints"),
		Budget:                 object[policyv1.PodDisruptionBudget](g, "PodDisruptionBudget", guardBudget),
	}
	if b := o.Budget.Value; b != nil && b.Generation == 0 {
		// It was left out: then its status is taken to be about what is there.
		b.Generation = b.Status.ObservedGeneration
	}
	o.APIServerConfigs = list(g, "ConfigMap config", decode[corev1.ConfigMap](g, "ConfigMap config"))
	if !g.absent(apiServerPods) {
		pods := slices.DeleteFunc(decode[corev1.Pod](g, apiServerPods), func(p corev1.Pod) bool { return !aggregated.IsServer(&p) })
		o.APIServerPods = new(list(g, apiServerPods, pods))
	}
	o.OpenShiftAPIServerConfig = object[corev1.ConfigMap](g, apiServerConfig, aggregated.ConfigName)
	o.Pods = list(g, "Pod", decode[corev1.Pod](g, "Pod"))
	if g.layout == insights {
		o.Pods.Complete = facts.Unknown
	}
	nodes, machines := decode[corev1.Node](g, "Node"), decode[machinev1beta1.Machine](g, "Machine")
	o.Nodes, o.OtherNodes = divide(g, "Node", nodes, func(n corev1.Node) bool { return observe.IsControlPlaneNode(n.Labels) })
	o.Machines, o.OtherMachines = divide(g, "Machine", machines, func(m machinev1beta1.Machine) bool {
		return observe.IsControlPlaneMachine(m.Labels)
	})
	o.ClusterAPIMachines = g.clusterAPI(o.Machines.Items)
	if g.absent("Machine") && g.layout == mustGather {
		// The capability alone decides whether there is a Machine API (rule R2).
		o.Machines.Complete, o.OtherMachines.Complete = facts.False, facts.False
	}
	if g.absent("ControlPlaneMachineSet") && g.layout == mustGather && (g.files["Machine"] > 0 || withoutMachineAPI(&o)) {
		// A cluster need not have one, and then there is no folder for it.
		o.ControlPlaneMachineSet = observe.Absent[machinev1.ControlPlaneMachineSet]()
	}
	return o
}

func withoutMachineAPI(o *observe.Objects) bool {
	version := o.ClusterVersion.Value
	return version != nil && !slices.Contains(version.Status.Capabilities.EnabledCapabilities, configv1.ClusterVersionCapabilityMachineAPI)
}

// unread says of each part that is not known why, and warns of the files that are missing.
func (g *gathering) unread(o *observe.Objects) map[string]string {
	unread := map[string]string{}
	// Of these parts one object is needed, whatever became of the others.
	exists := map[string]facts.Fact{
		"ClusterVersion": o.ClusterVersion.Exists, "Infrastructure": o.Infrastructure.Exists, "Network": o.Network.Exists, "ClusterOperator": o.ClusterOperator.Exists,
		"Etcd": o.Etcd.Exists, "KubeAPIServer": o.KubeAPIServer.Exists, "ControlPlaneMachineSet": o.ControlPlaneMachineSet.Exists,
	}
	for _, p := range places {
		where := p.file()
		switch {
		case !decisive(p.part) || unread[p.part] != "" || exists[p.part] != facts.Unknown:
		case p.part == clusterAPIMachines && o.ClusterAPIMachines == nil:
		case g.useless[p.part] != "":
			unread[p.part] = g.useless[p.part]
		case g.layout == insights && (g.files[p.part] == 0 || p.part == "Pod"):
			unread[p.part] = "an Insights archive lacks it"
		case g.layout != mustGather && g.files[p.part] == 0:
			unread[p.part] = "only a must-gather has it"
		case g.broken[p.part]:
			unread[p.part] = "not all of " + cmp.Or(g.insightsPlace(p.part), where) + " could be read"
		case g.cleaned && g.files[p.part] == 0 && strings.HasPrefix(p.part, "ConfigMap "):
			unread[p.part] = "must-gather-clean left out the ConfigMaps"
		case g.files[p.part] == 0:
			if unread[p.part] = "there is no " + where; p.part == "Machine" && withoutMachineAPI(o) {
				continue
			}
			g.warnings = append(g.warnings, Warning{FileMissing, "there is no " + where + ": its content is unknown"})
		}
	}
	return unread
}

// where returns the file of a part, or its directory if it has several.
func (g *gathering) where(part string) string {
	var names []string
	for _, f := range g.candidate.files {
		if f.part == part && (part != "ClusterOperator" || g.layout == prow || g.layout == hosts || strings.HasPrefix(path.Base(f.name), "etcd.")) {
			names = append(names, f.name)
		}
	}
	if len(names) == 0 {
		return cmp.Or(g.insightsPlace(part), places[slices.IndexFunc(places, func(p place) bool { return p.part == part })].file())
	}
	common := names[0]
	for _, name := range names {
		for name != common && !under(name, common) {
			common = path.Dir(common)
		}
	}
	return common
}

// insightsPlace is empty unless this is an Insights archive, and those have the part.
func (g *gathering) insightsPlace(part string) string {
	return facts.First(insightsPlaces, func(p place) bool { return g.layout == insights && p.part == part }).place
}

// longestRun is how long a gather may take. Older times are of earlier runs into the same directory.
const longestRun = 6 * time.Hour

// lastRun returns when the last gather ended, and how long it took.
func lastRun(times []time.Time) (end time.Time, took time.Duration) {
	for _, at := range times {
		end = diagnosis.Later(end, at)
	}
	for _, at := range times {
		if before := end.Sub(at); before <= longestRun {
			took = max(took, before)
		}
	}
	return end, took
}

// timesIn reads a text of which each line is a time as Go prints it.
func timesIn(text string) []time.Time {
	var times []time.Time
	for line := range strings.Lines(text) {
		line, _, _ = strings.Cut(strings.TrimSpace(line), " m=")
		for _, layout := range []string{"2006-01-02 15:04:05.999999999 -0700 MST", "2006-01-02 15:04:05.999999999 -0700 -0700", time.RFC3339Nano} {
			if at, err := time.Parse(layout, line); err == nil {
				times = append(times, at.UTC())
			}
		}
	}
	return times
}
