package campaign

import (
	"fmt"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
)

const seeds = 400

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
	size int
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
		if _, name, found := strings.Cut(strings.Join(action.Command, " "), "ETCD_NAME="); found {
			s.runs, _, _ = strings.Cut(name, `"`)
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
		switch {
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
		return needs(action.Host)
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
		// Members are restarted, one at a time.
		s.lost["for a setting"] = "edit"
		if s.operator != "" {
			return "a setting is changed without an operator"
		}
	case *scenario.Wait:
		text := action.Until.Text
		if strings.Contains(text, "revisions") {
			delete(s.lost, "for a setting")
			if len(s.lost) > 0 || s.operator != "" {
				return fmt.Sprintf("the setting cannot reach all: %v, operator %q", s.lost, s.operator)
			}
		}
		if strings.Contains(text, "healthyVoters ==") {
			if len(s.live) != s.size || s.operator != "" || len(s.undone) > 0 {
				return fmt.Sprintf("all cannot become whole: %d Machines, operator %q, %v", len(s.live), s.operator, s.undone)
			}
			for host, how := range s.lost {
				if s.live[host] && !mends(how) {
					return host + " is away for ever"
				}
			}
			s.lost, s.fragile = map[string]string{}, false
		}
		for host, how := range s.lost {
			if mends(how) && strings.Contains(text, fmt.Sprintf("member(%q).healthy", host)) {
				delete(s.lost, host)
			}
		}
		if strings.Contains(text, ".hooked") && s.operator != "" {
			return "a hook is waited for without an operator"
		}
	}
	return ""
}

// mends reports whether a member comes back by itself.
func mends(how string) bool { return how == "kill-etcd" || how == "lose-manifest" }

func (s *state) away() int { return len(s.lost) }

func TestWalksCanBePlayedAndKeepAMajorityAlive(t *testing.T) {
	kinds := map[string]int{}
	for seed := range int64(seeds) {
		w := NewWalk("walk", seed, All)
		played := parsed(t, w)
		s := &state{size: played.ControlPlanes, live: map[string]bool{}, deleted: map[string]bool{}, lost: map[string]string{}, undone: map[string]bool{}}
		for i := range played.ControlPlanes {
			s.live[fmt.Sprintf("master-%d", i)] = true
		}
		for _, step := range played.Steps {
			if why := s.follow(step); why != "" {
				t.Fatalf("seed %d, line %d, %s: %s\n%s", seed, step.Line, step, why, w.Text)
			}
			if most := (s.size - 1) / 2; s.away() > most {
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
		"kill the operator", "restart the operator", "pause the operator", "stop the operator", "partition the operator", "strip", "fight", "drain", "cordon", "reboot", "delete guard", "delete secret", "hold-boot",
	} {
		if kinds[kind] < 5 {
			t.Errorf("%q occurs %d times in %d walks", kind, kinds[kind], seeds)
		}
	}
}

// Without them, "each fault that lasts raises its alert" would hold of no fault.
func TestManyWalksHaveAFaultThatLastsUntilItsAlertIsDue(t *testing.T) {
	lasting := 0
	for seed := range int64(seeds) {
		if strings.Contains(NewWalk("walk", seed, 1).Text, "sleep: {for: 50s}") {
			lasting++
		}
	}
	if lasting < seeds/3 {
		t.Errorf("%d of %d walks have one", lasting, seeds)
	}
}

func TestASeedAlwaysMakesTheSameWalkAndOthersAnother(t *testing.T) {
	a, b, c := NewWalk("walk", 7, All), NewWalk("walk", 7, All), NewWalk("walk", 8, All)
	if a != b {
		t.Error("one seed makes two walks")
	}
	if a.Text == c.Text {
		t.Error("two seeds make one walk")
	}
}

func TestTheBeginningOfAWalkHasItsFirstSteps(t *testing.T) {
	for seed := range int64(50) {
		whole := NewWalk("walk", seed, All)
		all := parsed(t, whole).Steps
		for moves := range whole.Moves {
			beginning := NewWalk("walk", seed, moves)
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
		if longer := NewWalk("walk", seed, whole.Moves+5); longer != whole {
			t.Errorf("seed %d: more moves than there are make another walk", seed)
		}
	}
}

func TestStepsThatUndoAreNotCountedAsFaults(t *testing.T) {
	for text, want := range map[string]string{
		"partition: {host: a}": "partition", "heal: {host: a}": "", "pause-etcd: {host: a}": "pause-etcd", "resume-etcd: {host: a}": "",
		"operator: {do: stop}": "stop the operator", "operator: {do: start}": "", "drain: {node: a, background: true}": "drain", "operator: {do: heal}": "", "run: {command: [kubectl, delete, pod, a]}": "delete guard", "run: {command: [true]}": "",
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
