package recovery

import (
	"fmt"
	"hash/maphash"
	"slices"
	"strings"
)

// mostStates is what fits into memory.
const mostStates = 4_000_000

// An exploration is the result of visiting every state of a world.
type exploration struct {
	states, transitions, excluded int
	taken                         map[*move]bool
	// violation begins with the name of a property; empty if all hold. trace is a shortest way to it.
	violation, trace string
}

// graph numbers states in the order in which they were found.
type graph struct {
	// chunks hold the states, and are never copied.
	chunks  [][]state
	parents []int32
	seed    maphash.Seed
	byHash  map[uint64]int32
}

const chunk = 1 << 12

func (g *graph) at(id int32) *state { return &g.chunks[id/chunk][id%chunk] }

// add returns the number of a state. States are compared in full, so a collision of hashes hides none.
func (g *graph) add(s *state, parent int32) int32 {
	hash := maphash.Comparable(g.seed, *s)
	for id, taken := g.byHash[hash]; taken; id, taken = g.byHash[hash] {
		if *g.at(id) == *s {
			return id
		}
		hash++
	}
	id := int32(len(g.parents))
	if id%chunk == 0 {
		g.chunks = append(g.chunks, make([]state, chunk))
	}
	*g.at(id), g.byHash[hash], g.parents = *s, id, append(g.parents, parent)
	return id
}

// explore visits all states, nearest first, and stops at the first violation.
func explore(w *world) exploration {
	x := exploration{taken: map[*move]bool{}}
	g := &graph{seed: maphash.MakeSeed(), byHash: map[uint64]int32{}}
	m := &mover{world: w, decided: map[operatorView]operatorDecision{}}
	g.add(new(w.initial()), -1)
	var progress []edge
	for id := int32(0); int(id) < len(g.parents); id++ {
		if x.states = len(g.parents); x.states > mostStates {
			x.violation = "the world is too large"
			return x
		}
		steps := m.successors(g.at(id))
		for i := range steps {
			step := &steps[i]
			if x.violation = w.check(step); x.violation != "" {
				last := *step
				x.trace = m.trace(g, id) + "then " + last.String() + "\n" + w.describe(&last.to)
				return x
			}
			x.taken[step.move] = true
			if to := g.add(&step.to, id); !step.spends && !step.chosen {
				progress = append(progress, edge{id, to})
			}
		}
		x.transitions += len(steps)
	}
	x.excluded = m.excluded
	if stuck := w.withoutWayBack(g, progress); stuck >= 0 {
		x.violation, x.trace = "way back: nothing leads from here to full strength", m.trace(g, stuck)+w.describe(g.at(stuck))
	}
	return x
}

func (w *world) check(step *step) string {
	s := &step.to
	for c := uint8(1); c < s.newest; c++ {
		if w.serving(s, c) != 0 {
			return fmt.Sprintf("one cluster: cluster %d has quorum, although cluster %d was restored after it", c, s.newest)
		}
	}
	if readable, salvageable := w.copies(s); s.readable&^readable|s.salvageable&^salvageable != 0 {
		return "last copy: an acknowledged write is on no host any more"
	}
	if s.clusters[s.newest].sealed&^s.apiKeys != 0 && !s.replacedKeys && w.serving(s, s.newest) != 0 {
		return "readable: objects are encrypted with a key that the API servers do not have"
	}
	return step.wrong
}

type edge struct{ from, to int32 }

// withoutWayBack returns the first state from which no edges lead to full strength, or -1.
func (w *world) withoutWayBack(g *graph, edges []edge) int32 {
	// The edges into each state form a linked list. Indexes are one higher, so that 0 is the end.
	first, next := make([]int32, len(g.parents)), make([]int32, len(edges))
	for i, e := range edges {
		first[e.to], next[i] = int32(i+1), first[e.to]
	}
	reached := make([]bool, len(g.parents))
	var queue []int32
	for id := range int32(len(reached)) {
		if reached[id] = w.atFullStrength(g.at(id)); reached[id] {
			queue = append(queue, id)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		for i := first[queue[0]]; i != 0; i = next[i-1] {
			if from := edges[i-1].from; !reached[from] {
				reached[from], queue = true, append(queue, from)
			}
		}
	}
	return int32(slices.Index(reached, false))
}

// trace lists the moves that lead to a state.
func (m *mover) trace(g *graph, id int32) string {
	parent := g.parents[id]
	if parent < 0 {
		return ""
	}
	steps := m.successors(g.at(parent))
	last := steps[slices.IndexFunc(steps, func(s step) bool { return s.to == *g.at(id) })].String()
	return m.trace(g, parent) + "     " + last + "\n"
}

func (s *step) String() string { return fmt.Sprintf(s.text, s.hosts.names()) }

func (s set) names() string {
	var all []string
	for i, name := range names {
		if s.has(i) {
			all = append(all, strings.ToUpper(string(name)))
		}
	}
	return strings.Join(all, "+")
}

func (w *world) describe(s *state) string {
	var b strings.Builder
	for c := uint8(1); c <= s.newest; c++ {
		fmt.Fprintf(&b, "cluster %d: voters %s, learners %s\n", c, s.clusters[c].voters.names(), s.clusters[c].learners.names())
	}
	for i := range w.hosts {
		h := &s.hosts[i]
		fmt.Fprintf(&b, "%s: off %t, cut off %t, etcd runs %t, disabled for %d, data %+v, pending %d, record %+v, belongs to %d, asks %s\n",
			only(i).names(), h.off, s.cutOff.has(i), h.running, h.disabled, h.data, h.pending.cluster, h.record, h.file.id, h.asks().names())
	}
	return b.String()
}
