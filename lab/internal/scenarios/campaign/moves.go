package campaign

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

// move is something that a walk can do.
type move struct {
	name string
	// weight is how often it is drawn, compared with others. seconds is about what it adds to a walk.
	weight, seconds int
	// asks names the purposes of the operator's gate that it brings about.
	asks     []string
	possible func(*walker) bool
	take     func(*walker)
}

// Moves that decide how a walk begins.
const (
	outageMove = "outage"
	shrinkMove = "shrink"
)

// When one of the chores is due, one of the obstacles comes right before it.
var (
	chores = []string{
		"redeploy", "change a setting", "rotate the CA", "defragment", "outdate the guards", "add-address", "replace", "replace by command", shrinkMove,
	}
	obstacles = []string{"cut-link", "cut-link-to", "lossy-link", "narrow-link", "crawl-disk", "drain and switch off", "hold"}
)

// fullRound is the number of consecutive walks that take every move between them.
const fullRound = 20

// outageEvery says how often a walk must begin with a fault that lasts until its alert is due.
const outageEvery = 3

// moves returns all moves, the longest first.
func moves() []move {
	all := []move{
		{"redeploy", 6, 80, []string{"Install"}, (*walker).mayRevise, (*walker).redeploy},
		{"change a setting", 2, 80, []string{"Install"}, (*walker).mayRevise, (*walker).set},
		{"rotate the CA", 2, 120, []string{"Install"}, (*walker).mayRevise, (*walker).rotate},
		{"defragment", 3, 100, []string{"Defragmentation"}, (*walker).mayFill, (*walker).fragment},
		{"outdate the guards", 3, 40, []string{"NewGuard"}, (*walker).mayOutdate, (*walker).outdateGuards},
		{"wipe a member", 2, 110, []string{"Repair"}, (*walker).mayWipe, (*walker).wipe},
		{"replace", 8, 50, []string{"Removal"}, (*walker).mayReplace, (*walker).replace},
		{"replace behind a cut link", 4, 80, []string{"Removal"}, (*walker).mayReplaceCutOff, (*walker).replaceCutOff},
		{"move a learner", 2, 140, []string{"Removal"}, (*walker).atRest, (*walker).moveLearner},
		{"replace by command", 4, 70, []string{"Removal"}, (*walker).mayCommand, (*walker).replaceByCommand},
		{"destroy", 2, 90, []string{"Removal"}, (*walker).atRest, (*walker).destroy},
		{"destroy the host of the operator", 3, 110, []string{"Removal"}, (*walker).atRest, (*walker).destroyOperatorsHost},
		{"grow", 1, 90, nil, func(w *walker) bool { return w.size == 3 && w.mayResize() }, (*walker).grow},
		{shrinkMove, 4, 70, []string{"Removal"}, func(w *walker) bool { return w.size == 5 && w.mayResize() }, (*walker).shrink},
		{"drain", 4, 10, []string{"Budget"}, (*walker).mayOpen, (*walker).drain},
		{"drain and switch off", 10, 45, []string{"Budget"}, (*walker).mayMaintain, (*walker).maintain},
		{"cordon", 1, 5, nil, (*walker).mayOpen, (*walker).cordon},
		{"reboot", 1, 45, []string{"Budget"}, (*walker).atRest, (*walker).reboot},
		{"drain beside a cut link", 3, 65, []string{"Drain"}, (*walker).mayMaintainCutOff, (*walker).maintainCutOff},
		{"hold", 3, 5, nil, (*walker).mayHold, (*walker).hold},
		{"hold a node", 2, 5, nil, (*walker).mayOpen, (*walker).holdNode},
		{"ask for advice", 1, 30, []string{"Advice"}, (*walker).mayAskAdvice, (*walker).followAdvice},
		{"follow advice on a lost host", 1, 100, []string{"Advice"}, (*walker).atRest, (*walker).adviceOnLostHost},
		{"strip the hook", 1, 10, nil, func(w *walker) bool { return len(w.free()) > 0 }, (*walker).strip},
		{"delete a guard", 1, 5, nil, func(w *walker) bool { return len(w.free()) > 0 }, (*walker).deleteGuard},
		{"delete a certificate", 1, 5, nil, func(w *walker) bool { return len(w.voting()) > 0 }, (*walker).deleteCertificate},
		{"undo", 4, 5, nil, func(w *walker) bool { return len(w.opened) > 0 }, (*walker).closeOne},
		{outageMove, 20, 95, nil, func(w *walker) bool { return w.moved == 1 }, (*walker).outage},
	}
	for _, f := range faults.OnOperator {
		if !f.Cuts {
			take := func(w *walker) { w.harmOperator(f) }
			all = append(all, move{f.Name + " the operator", f.Often, 10, nil, (*walker).mayHarmOperator, take})
		}
	}
	for _, f := range faults.All {
		if f.Often > 0 {
			all = append(all, faultMove(f))
		}
	}
	slices.SortStableFunc(all, func(a, b move) int { return b.seconds - a.seconds })
	return all
}

func faultMove(f faults.Fault) move {
	m := move{name: f.Name, weight: f.Often, seconds: 15, take: func(w *walker) { w.fault(f) }}
	m.possible = func(w *walker) bool { return w.mayHarm() && len(w.targets(f)) > 0 }
	switch {
	case f.Link:
		m.seconds, m.take = 20, func(w *walker) { w.cutLink(f) }
		m.possible = func(w *walker) bool { return w.mayHarm() && len(w.named()) > 1 }
	case f.Needs != "":
		m.seconds = 35
	case f.Moves && f.Effect == faults.None:
		m.seconds, m.asks, m.take = 60, []string{"NewAddress"}, func(w *walker) { w.addAddress(f) }
		m.possible = func(w *walker) bool { return w.room() && len(w.voting()) > 0 }
	case f.Moves:
		m.seconds, m.asks = 60, []string{"NewAddress"}
	case f.Name == "lose-manifest":
		// The operator waits for five minutes before it installs the manifest again.
		m.seconds, m.asks = 310, []string{"Install"}
	}
	return m
}

// dueIn returns the moves that the walk of that number must take. They are dealt out forwards and then backwards, so
// that a long one meets a short one.
func dueIn(number int) []move {
	var due []move
	for i, m := range moves() {
		place := i % fullRound
		if i/fullRound%2 == 1 {
			place = fullRound - 1 - place
		}
		if place == (number-1)%fullRound || m.name == outageMove && number%outageEvery == 2 {
			due = append(due, m)
		}
	}
	// Only the first one gets an obstacle right before it.
	if i := slices.IndexFunc(due, func(m move) bool { return slices.Contains(chores, m.name) }); i > 0 {
		due[0], due[i] = due[i], due[0]
	}
	return due
}
