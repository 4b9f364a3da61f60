package campaign

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
)

const seeds = 600

func parsed(t *testing.T, w Walk) *scenario.Scenario {
	t.Helper()
	s, err := scenario.Parse(w.Name, []byte(w.Text), w.Seed)
	if err != nil {
		t.Fatalf("%v\n%s", err, w.Text)
	}
	return s
}

// state is what a walk has done so far, followed step by step.
type state struct {
	// size is the desired number of voters, and least the fewest that there may be.
	size, least int
	// work is what the operator restarts members for.
	work map[string]bool
	// live and deleted are Machines; lost are hosts without a living member: by what.
	live, deleted map[string]bool
	lost          map[string]string
	operator      string
	// runs is the host whose etcd was waited for in the step before.
	runs    string
	undone  map[string]bool
	fragile bool
}

// follow takes a step, and says what is wrong with it.
func (s *state) follow(step scenario.Step) string {
	needs := func(host string) string {
		if !s.live[host] {
			return "there is no host " + host + " that stays"
		}
		return ""
	}
	runs := s.runs
	s.runs = ""
	switch action := step.Action.(type) {
	case *scenario.Run:
		if _, name, found := strings.Cut(action.Command[len(action.Command)-1], "oc-etcd replace "); found {
			name, _, _ = strings.Cut(name, ";")
			why := needs(name)
			delete(s.live, name)
			s.deleted[name], s.live["copy of "+name] = true, true
			return why
		}
	case *scenario.Create:
		s.live[action.Machine] = true
		if !strings.HasPrefix(action.Like, "master-") {
			return "it is like nobody"
		}
	case *scenario.Delete:
		if action.Machine == "" {
			return ""
		}
		why := needs(action.Machine)
		delete(s.live, action.Machine)
		s.deleted[action.Machine] = true
		if s.lost[action.Machine] != "" && s.lost[action.Machine] != "destroy" {
			return "a Machine is deleted whose host is away"
		}
		return why
	case *scenario.Host:
		harm, undone := faults.Named(step.Kind)
		was, _ := faults.Named(s.lost[action.Host])
		switch link := "link " + action.Host + " " + action.Peer; {
		case harm.Link && undone && s.lost[link] == "":
			return "nothing is there to be undone on " + link
		case harm.Link && undone:
			delete(s.lost, link)
			return ""
		case harm.Link:
			// It can cost one of its ends the vote.
			s.lost[link] = step.Kind
			return s.besideWork()
		case harm.Moves && harm.Effect == faults.None:
			s.work[action.Host] = true
			return needs(action.Host)
		case action.IfDrained:
			s.undone["off"+action.Host] = true
			return needs(action.Host)
		case undone && s.undone["off"+action.Host]:
			delete(s.undone, "off"+action.Host)
			return ""
		case harm.Effect == faults.None && undone:
			delete(s.undone, harm.Name+action.Host)
			return ""
		case harm.Effect == faults.None:
			s.undone[harm.Name+action.Host] = true
			return ""
		case undone && s.undone["hold-boot"+action.Host]:
			delete(s.undone, "hold-boot"+action.Host)
			return ""
		case undone && (was == nil || was.Undo.Name != step.Kind):
			return "nothing is there to be undone on " + action.Host
		case undone:
			delete(s.lost, action.Host)
			return ""
		case was != nil:
			return action.Host + " is away already"
		case harm.OnEtcd && runs != action.Host:
			return "nobody knows whether etcd runs on " + action.Host
		}
		s.lost[action.Host] = step.Kind
		s.fragile = s.fragile || step.Kind == "destroy"
		return needs(action.Host) + s.besideWork()
	case *scenario.Operator:
		was := s.operator
		harm, undone := faults.NamedOnOperator(action.Do)
		s.operator = ""
		if !undone && harm.Undo != "" {
			s.operator = action.Do
		}
		if !undone && was != "" || undone && was != harm.Name {
			return "the operator is not as " + action.Do + " needs it"
		}
	case *scenario.Node:
		delete(s.undone, "cordon"+action.Node)
		if step.Kind == "cordon" {
			s.undone["cordon"+action.Node] = true
		}
	case *scenario.Drain:
		s.undone["cordon"+action.Node] = true
		return needs(action.Node)
	case *scenario.Strip:
		return needs(action.Machine)
	case *scenario.Fight:
		return needs(action.Machine)
	case *scenario.Reboot:
		if len(s.lost) > 0 || s.operator != "" {
			return "a reboot cannot be done now"
		}
		return needs(action.Node)
	case *scenario.Edit:
		if size, resized := action.InstallConfig["controlPlane"].(map[string]any); resized {
			s.size, s.least = size["replicas"].(int), 3
		} else if action.Merge["spec"] != nil {
			s.work["revision"] = true
		}
	case *scenario.Wait:
		text := action.Until.Text
		if name, found := strings.CutPrefix(text, "etcdRuns"); found {
			s.runs = strings.Trim(name, `(")`)
		}
		if strings.Contains(text, "revisions") {
			delete(s.work, "revision")
			if slices.ContainsFunc(slices.Collect(maps.Values(s.lost)), func(how string) bool { return !returnsByItself(how) && how != "destroy" }) || s.operator != "" {
				return fmt.Sprintf("the setting cannot reach all: %v, operator %q", s.lost, s.operator)
			}
		}
		if strings.Contains(text, "healthyVoters ==") {
			if len(s.live) != s.size || s.operator != "" || len(s.undone) > 0 {
				return fmt.Sprintf("all cannot become whole: %d Machines, operator %q, %v", len(s.live), s.operator, s.undone)
			}
			for host, how := range s.lost {
				if s.live[host] && !returnsByItself(how) {
					return host + " is away for ever"
				}
			}
			s.lost, s.fragile, s.least = map[string]string{}, false, s.size
		}
		maps.DeleteFunc(s.work, func(host string, _ bool) bool {
			return strings.Contains(text, fmt.Sprintf("address in node(%q)", host))
		})
		for host, how := range s.lost {
			if returnsByItself(how) && strings.HasPrefix(text, fmt.Sprintf("member(%q).healthy", host)) {
				delete(s.lost, host)
			}
		}
		if _, certificate := action.Objects["secret"]; (certificate || strings.Contains(text, ".hooked")) && s.operator != "" {
			return "a hook or a certificate is waited for without an operator"
		}
	}
	return ""
}

// returnsByItself reports whether a member comes back by itself.
func returnsByItself(how string) bool {
	return how == "kill-etcd" || how == "lose-data" || how == "lose-manifest" || how == "new-address"
}

// besideWork: a fault must leave a voter for the one that the operator may be restarting.
func (s *state) besideWork() string {
	if len(s.work) > 0 && s.away()+1 > (s.least-1)/2 {
		return fmt.Sprintf("%v are away while the operator works on %v", s.lost, s.work)
	}
	return ""
}

func (s *state) away() (count int) {
	for what := range s.lost {
		// The link of a host that is away costs no further vote.
		if ends := strings.Fields(what); ends[0] != "link" || s.lost[ends[1]] == "" {
			count++
		}
	}
	return count
}

func TestWalksCanBePlayedAndKeepAMajorityAlive(t *testing.T) {
	kinds := map[string]int{}
	for seed := range int64(seeds) {
		w := NewWalk(int(seed)+1, seed, All)
		played := parsed(t, w)
		s := &state{size: played.ControlPlanes, least: played.ControlPlanes, work: map[string]bool{}, live: map[string]bool{}, deleted: map[string]bool{}, lost: map[string]string{}, undone: map[string]bool{}}
		for i := range played.ControlPlanes {
			s.live[fmt.Sprintf("master-%d", i)] = true
		}
		for _, step := range played.Steps {
			if why := s.follow(step); why != "" {
				t.Fatalf("seed %d, line %d, %s: %s\n%s", seed, step.Line, step, why, w.Text)
			}
			if most := (s.least - 1) / 2; s.away() > most {
				t.Fatalf("seed %d, line %d, %s: %v are away, at most %d may be\n%s", seed, step.Line, step, s.lost, most, w.Text)
			}
			if s.fragile && s.away() > 1 {
				t.Fatalf("seed %d, line %d, %s: %v are away beside one that is lost", seed, step.Line, step, s.lost)
			}
			kinds[kindOf(step)]++
		}
		if last := played.Steps[len(played.Steps)-1].String(); s.away() > 0 || s.operator != "" || len(s.undone) > 0 || !strings.Contains(last, "healthyVoters") {
			t.Fatalf("seed %d: not all is undone at the end, %s: %v, operator %q, %v", seed, last, s.lost, s.operator, s.undone)
		}
		if len(played.Gone) != len(s.deleted) {
			t.Fatalf("seed %d: %v must be gone, %v were deleted", seed, played.Gone, s.deleted)
		}
	}
	for _, kind := range []string{
		"create machine", "delete machine", "delete node", "destroy", "terminate", "partition", "pause", "pause-etcd", "slow-etcd", "stop-kubelet", "kill-etcd", "lose-manifest", "edit",
		"kill the operator", "restart the operator", "pause the operator", "stop the operator", "cut-link", "cut-link-to", "add-address", "new-address", "strip", "fight", "drain", "cordon", "reboot", "delete guard", "delete secret", "hold-boot",
	} {
		if kinds[kind] < 5 {
			t.Errorf("%q occurs %d times in %d walks", kind, kinds[kind], seeds)
		}
	}
}

// Without them, "each fault that lasts raises its alert" would hold of no fault.
func TestSomeWalksHaveAFaultThatLastsUntilItsAlertIsDue(t *testing.T) {
	lasting := 0
	for seed := range int64(seeds) {
		if strings.Contains(NewWalk(int(seed)+1, seed, 1).Text, "sleep: {for: 50s}") {
			lasting++
		}
	}
	if lasting < seeds/3 {
		t.Errorf("%d of %d walks have one", lasting, seeds)
	}
}

func TestASeedAlwaysMakesTheSameWalkAndOthersAnother(t *testing.T) {
	a, b, c := NewWalk(1, 7, All), NewWalk(1, 7, All), NewWalk(1, 8, All)
	if a != b {
		t.Error("one seed makes two walks")
	}
	if a.Text == c.Text {
		t.Error("two seeds make one walk")
	}
}

func TestTheBeginningOfAWalkHasItsFirstSteps(t *testing.T) {
	for seed := range int64(50) {
		whole := NewWalk(int(seed)+1, seed, All)
		all := parsed(t, whole).Steps
		for moves := range whole.Moves {
			beginning := NewWalk(int(seed)+1, seed, moves)
			steps := parsed(t, beginning).Steps
			if beginning.Moves != moves {
				t.Fatalf("seed %d: %d moves of %d wanted", seed, beginning.Moves, moves)
			}
			same := 0
			for same < len(steps) && same < len(all) && steps[same].String() == all[same].String() {
				same++
			}
			// Each move is a step and a sleep at least; what comes after undoes.
			if same < 1+moves {
				t.Errorf("seed %d: the first %d moves have %d steps of the walk:\n%s", seed, moves, same, beginning.Text)
			}
		}
		if longer := NewWalk(int(seed)+1, seed, whole.Moves+5); longer != whole {
			t.Errorf("seed %d: more moves than there are make another walk", seed)
		}
	}
}

func TestStepsThatUndoAreNotCountedAsFaults(t *testing.T) {
	for text, want := range map[string]string{
		"partition: {host: a}": "partition", "heal: {host: a}": "", "pause-etcd: {host: a}": "pause-etcd", "resume-etcd: {host: a}": "",
		"operator: {do: stop}": "stop the operator", "operator: {do: start}": "", "drain: {node: a, background: true}": "drain", "operator: {do: heal}": "", "delete: {object: {apiVersion: v1, kind: Pod, name: a}}": "delete guard", "run: {command: [true]}": "",
		"delete: {object: {apiVersion: v1, kind: Node, name: a}}": "delete node", "sleep: {for: 1s}": "", "slow: {host: a}": "slow", "uncordon: {node: a}": "", "create: {machine: a}": "create machine",
	} {
		s, err := scenario.Parse("x", []byte("name: x\ncontrol-planes: 3\nsteps:\n- "+text+"\n"), 1)
		if err != nil {
			t.Fatal(err)
		}
		if got := kindOf(s.Steps[0]); got != want {
			t.Errorf("%s is counted as %q, want %q", text, got, want)
		}
	}
}
