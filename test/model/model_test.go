package model

import (
	"fmt"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// The least number of states that count as an exploration; worlds that have shrunk show less than they say.
const (
	leastStatesSmall = 100_000
	leastStates      = 1_000_000
	leastStatesFull  = 5_000_000
)

// smallWorlds names the default worlds that take a few seconds at most, one or two of each kind.
var smallWorlds = []string{
	"everything, any two", "a link that stays cut, and drains", "a host with a cut link is replaced",
	"a late call, a deletion and a drain", "a single node gets two more", "five shrink to three", "a deletion and a migration",
	"a drain, a revision, a failed installer pod", "lost data of two, one after the other or both",
	"defragmentations of all, and a drain", "a deletion and a drain", "a deletion with API servers",
	"two deletions in their order", "a dead host whose address is used again", "a deletion and an unreadable fact", "an arbiter",
	"a takeover, a drain and revisions", "a member that stays weak, and drains",
}

// TestModel explores the small worlds, or with ALL_WORLDS all default worlds.
// Then, besides the invariants, every move must have been taken and every rule have
// decided somewhere: a rule that never decides, or an event that never happens, has not been tested.
func TestModel(t *testing.T) {
	if os.Getenv("ALL_WORLDS") == "" {
		worlds := slices.DeleteFunc(defaultWorlds(), func(w *world) bool { return !slices.Contains(smallWorlds, w.name) })
		if len(worlds) != len(smallWorlds) {
			t.Fatalf("found %d worlds for the %d names in smallWorlds", len(worlds), len(smallWorlds))
		}
		checkPurposes(t, exploreAll(t, worlds, leastStatesSmall)[0])
		return
	}
	explored := exploreAll(t, defaultWorlds(), leastStates)
	checkTaken(t, explored)
	checkCited(t, explored)
	checkPurposes(t, explored[0])
}

// TestOneWorld explores the worlds whose names match MODEL_WORLD, for work on a single rule.
func TestOneWorld(t *testing.T) {
	pattern := os.Getenv("MODEL_WORLD")
	if pattern == "" {
		t.Skip("MODEL_WORLD is not set")
	}
	name := regexp.MustCompile(pattern)
	worlds := slices.Concat(defaultWorlds(), fullWorlds())
	exploreAll(t, slices.DeleteFunc(worlds, func(w *world) bool { return !name.MatchString(w.name) }), 1)
}

// TestModelFull explores the larger worlds as well.
func TestModelFull(t *testing.T) {
	if os.Getenv("MODEL_FULL") == "" {
		t.Skip("MODEL_FULL is not set: the larger worlds take a quarter of an hour and are explored by `make test-model-full`")
	}
	exploreAll(t, append(fullWorlds(), defaultWorlds()...), leastStatesFull)
}

// exploreAll explores worlds, one on each processor at a time, and prints what was covered.
func exploreAll(t *testing.T, worlds []*world, least uint64) []*exploration {
	explored := make([]*exploration, len(worlds))
	next := make(chan int)
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for i := range next {
				explored[i] = explore(worlds[i], realCores())
				explored[i].forget()
			}
		})
	}
	for i := range worlds {
		next <- i
	}
	close(next)
	workers.Wait()
	var states, transitions uint64
	t.Logf("%-58s %10s %12s %8s  %s", "world", "states", "transitions", "seconds", "faults granted")
	for i, x := range explored {
		t.Logf("%-58s %10d %12d %8.1f  %s", worlds[i].name, x.found, x.transitions, x.seconds, worlds[i].grants())
		states += uint64(x.found)
		transitions += x.transitions
		if x.violation != nil {
			t.Errorf("%s\n%s", x.violation.what, x.violationTrace)
		}
	}
	t.Logf("%-58s %10d %12d", "all", states, transitions)
	if states < least {
		t.Errorf("explored %d states, want at least %d", states, least)
	}
	return explored
}

// neverTaken are moves that no world of the default size takes, with the reason.
var neverTaken = map[moveKind]string{
	faultAdvisedRemoval: "only a corrupt or unstarted voter gets this advice, and no world has one",
}

func checkTaken(t *testing.T, explored []*exploration) {
	for kind := range moveKinds {
		var taken uint64
		for _, x := range explored {
			taken += x.taken[kind]
		}
		if why, never := neverTaken[kind]; taken == 0 && !never {
			t.Errorf("no world takes this move: %s", moveWords[kind])
		} else if taken > 0 && never {
			t.Errorf("this move is taken although %s: %s", why, moveWords[kind])
		}
	}
}

// neverRefuse are rules that are never the ground of a refusal, with the reason; they must be cited otherwise.
var neverRefuse = map[reason.Rule]string{
	reason.R1_5:  "it reports an even number of voters in a warning",
	reason.R4_1:  "it asks for the hook on every machine that stays, and refuses nothing",
	reason.R4_2:  "it repairs a hook, and refuses nothing",
	reason.R4_7:  "it names a voter whose hook is ignored in a warning; R5.1 and R8.2 refuse",
	reason.R5_3:  "it reports a learner that makes no progress in a warning; R5.2 refuses",
	reason.R9_5:  "it names what else holds a machine that the operator has let go",
	reason.R21_3: "it moves leadership; only the controller says that a removal waits for that",
}

func checkCited(t *testing.T, explored []*exploration) {
	refused, otherwise := map[reason.Rule]uint64{}, map[reason.Rule]uint64{}
	given := map[reason.Reason]bool{}
	for _, x := range explored {
		for c, n := range x.cited {
			given[c.reason] = true
			count := otherwise
			if c.refuses {
				count = refused
			}
			count[reason.Finding{Reason: c.reason}.Rule()] += n
		}
	}
	var lines, silent []string
	// Only the controllers give the Reasons of R10.2 and R19. A world without a functional Machine API has no Machine that R2.3
	// could leave alone, and none begins with a bootstrap member, of which R15.2 speaks; small worlds have both.
	// R21.4 is a report beside the decisions.
	seen := map[reason.Rule]bool{reason.R10_2: true, reason.R19: true, reason.R2_3: true, reason.R15_2: true, reason.R21_4: true}
	// No world has pods to drain, a record of zones or a worker.
	seen[reason.R4_11], seen[reason.R1_6], seen[reason.R14_10] = true, true, true
	for _, entry := range reason.Entries {
		if slices.Contains([]string{"Certificates", "Backups", "Restores", "Defragmentation", "Slow disks", "Holds", "Hosts"}, entry.Group) {
			// pkg/decide/certificates, backup and restore have worlds of their own.
			continue
		}
		if !given[entry.Reason] {
			silent = append(silent, string(entry.Reason))
		}
		rule := entry.Rule
		if seen[rule] {
			continue
		}
		seen[rule] = true
		lines = append(lines, fmt.Sprintf("%s %d+%d", rule, refused[rule], otherwise[rule]))
		why, never := neverRefuse[rule]
		switch {
		case never && refused[rule] > 0:
			t.Errorf("rule %s refused something although %s", rule, why)
		case never && otherwise[rule] == 0:
			t.Errorf("rule %s was never cited", rule)
		case !never && refused[rule] == 0:
			t.Errorf("rule %s was never the ground of a refusal", rule)
		}
	}
	t.Logf("rules cited (as refusals + otherwise): %s", strings.Join(lines, ", "))
	t.Logf("reasons that no state gave, which are the business of tables and small worlds: %s", strings.Join(silent, ", "))
}
