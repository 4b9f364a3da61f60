package campaign

import (
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

// This file has the moves that only the simulation takes.

// labOnly are the moves that run commands or change addresses.
var labOnly = []string{"move a learner", "replace by command", "ask for advice", "follow advice on a lost host", "new-address", "add-address"}

// harshMoves returns the moves of a simulated walk.
func harshMoves() []move {
	return append(slices.DeleteFunc(moves(), func(m move) bool { return slices.Contains(labOnly, m.name) }),
		move{"lose quorum", 10, 40, nil, (*walker).mayOverwhelm, (*walker).loseQuorum},
		move{"depose the operator", 10, 60, nil, (*walker).atRest, (*walker).depose},
		move{interceptMove, 40, 50, nil, (*walker).mayIntercept, (*walker).intercept})
}

const interceptMove = "intercept"

// NewHarshWalk makes the walk of that number for the simulation. Each intercepts a request, and every second one has an
// unreliable network.
func NewHarshWalk(number int, seed int64) Walk {
	all := harshMoves()
	return newWalk(number, seedOf(seed, number), All, all, []move{all[len(all)-1], all[number%len(all)]})
}

func (w *walker) mayOverwhelm() bool {
	return !w.fragile && !w.operatorMayBeAway() && len(w.voting()) > w.size/2
}

// takeDown does a fault to a host whatever quorum can spare. Until undo, no step may need the API.
func (w *walker) takeDown(h *host) (undo func()) {
	f := pick(w.random, slices.DeleteFunc(slices.Clone(faults.All), func(f faults.Fault) bool { return f.Effect != faults.Down || f.Undo.Name == "" }))
	w.step("%s: {host: %s}", f.Name, h.name)
	w.overwhelmed = true
	return func() { w.step("%s: {host: %s}", f.Undo.Name, h.name) }
}

func (w *walker) loseQuorum() {
	defer w.quorumReturns()
	hosts := w.voting()
	for _, i := range w.random.Perm(len(hosts))[:w.size/2+1] {
		defer w.takeDown(hosts[i])()
	}
	w.step("sleep: {from: 2s, to: %ds}", pick(w.random, []int{10, 40, 150}))
}

func (w *walker) quorumReturns() {
	w.step("sleep: {for: 3s}")
	w.step("wait: {until: 'healthyVoters * 2 > voters', within: 3m}")
}

// depose has another operator take the lease from one that goes on running, and gives both of them work.
func (w *walker) depose() {
	w.settle()
	h := pick(w.random, w.free())
	w.step("move-operator: {node: %s}", h.name)
	w.step("stop-kubelet: {host: %s}", h.name)
	w.begin(h, harm, func() { w.step("start-kubelet: {host: %s}", h.name) })
	w.step("sleep: {from: 20s, to: 40s}")
	w.replace()
}

func (w *walker) mayIntercept() bool {
	return w.mayOverwhelm() && w.mayReplace() && w.mayRevise() && w.count(maintenance) == 0
}

// Requests that the operator makes in a replacement, and in a rollout.
var (
	replacementRequests = []string{
		"etcd add", "etcd promote", "etcd remove", "etcd move-leader", "patch machines", "create pods.*guard", "delete pods.*guard",
		"watch machines", "(create|update) configmaps.*(open-calls|endpoints)",
		// A late promotion does harm only if several other choices fit, so it is drawn more often.
		"etcd promote", "etcd promote",
	}
	rolloutRequests = []string{
		"create pods.*installer", "(patch|update) etcds/status", "(patch|update) poddisruptionbudgets", "list leases", "list nodes",
		"watch pods", "watch nodes", "watch etcds", "etcd list",
	}
)

// What can happen while a request is held back.
const (
	takeVoterDown = iota
	drainNode
	startRollout
	deleteNewMachine
	onlyWait
	drainLearner
)

// intercept gives the operator work, and holds one of its requests or answers back while something else happens.
func (w *walker) intercept() {
	var fresh *host
	request := pick(w.random, rolloutRequests)
	if w.random.IntN(4) == 0 {
		w.redeploy()
	} else {
		old := pick(w.random, w.deletable())
		w.there(old)
		w.remove(old)
		fresh, request = w.newHost(old), pick(w.random, append([]string{request, request}, replacementRequests...))
		w.create(fresh)
	}
	meanwhile := w.random.IntN(onlyWait + 1)
	if strings.HasPrefix(request, "watch") {
		// A watch need not have caught anything: it is to miss what happens next.
		w.step("sleep: {from: 5s, to: 15s}")
		w.step("intercept: {request: '%s', answer: true, within: 1ms, if-any: true}", request)
		if request == "watch machines" {
			meanwhile = deleteNewMachine
		}
	} else {
		skip, lists := 0, strings.Contains(request, "list")
		if lists || strings.Contains(request, "update") {
			skip = w.random.IntN(8)
		}
		w.step("intercept: {request: '%s', answer: %t, skip: %d, within: 1m, if-any: true}", request, lists || w.random.IntN(3) == 0, skip)
		if request == "etcd promote" && w.random.IntN(2) == 0 {
			meanwhile = drainLearner
		}
	}
	if w.random.IntN(3) == 0 && w.mayHarmOperator() {
		w.step("operator: {do: kill}")
	}
	switch meanwhile {
	case takeVoterDown:
		defer w.quorumReturns()
		defer w.takeDown(pick(w.random, w.voting()))()
	case drainNode:
		w.drain()
	case drainLearner:
		w.drainHost(fresh)
	case startRollout:
		if !w.revising {
			w.redeploy()
		}
	case deleteNewMachine:
		if fresh != nil {
			w.remove(fresh)
			w.create(w.newHost(fresh))
		}
	}
	w.step("sleep: {from: 100ms, to: %ds}", pick(w.random, []int{3, 30, 60}))
	w.step("deliver: {lose: %t}", w.random.IntN(4) == 0)
	w.step("sleep: {from: 100ms, to: 10s}")
}
