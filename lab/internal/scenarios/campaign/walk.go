package campaign

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
)

// Bounds of walks.
const (
	fewestMoves = 6
	mostMoves   = 14
	// walkSeconds is what the moves of a walk may take together. Until it has fewestMoves, short ones are added anyway.
	walkSeconds = 150
	shortMove   = 10
	// mostLeaving is how many Machines may be on their way out at once.
	mostLeaving = 2
	// mostOpen is how many things a walk may have to undo at once.
	mostOpen = 3
	// longestOpen is the number of moves after which a fault is undone.
	longestOpen = 3
	// oneInLarge is how rarely a walk begins with five control planes: they cost
	// more than they show.
	oneInLarge = 12
)

// Walk is a generated scenario.
type Walk struct {
	Name string
	// Number says which moves it must take. Seed decides the rest, and what the player chooses in it.
	Number int
	Seed   int64
	// Moves is how many it takes, before it undoes what it did.
	Moves int
	// Text is the scenario file.
	Text string
}

// All is the number of moves that the seed chooses.
const All = -1

// NewWalk makes a walk. With fewer moves than the seed chooses it is the beginning
// of that walk: the same first moves, and an end that undoes those.
func NewWalk(number int, seed int64, length int) Walk {
	return newWalk(number, seed, length, moves(), dueIn(number))
}

func newWalk(number int, seed int64, length int, all, due []move) Walk {
	random := scenario.Random(seed, "walk")
	size := 3
	if random.IntN(oneInLarge) == 0 && !hasMove(due, "grow") || hasMove(due, shrinkMove) {
		size = 5
	}
	w := newWalker(random, size)
	w.all, w.due, w.left = all, due, walkSeconds
	w.unreliable = hasMove(all, interceptMove) && number%2 == 0
	for _, m := range due {
		w.left -= m.seconds
	}
	w.settle()
	for w.moved != length {
		m, found := w.choose()
		if !found {
			break
		}
		w.move(m)
	}
	w.finish()
	return Walk{Name: walkName(number), Number: number, Seed: seed, Moves: w.moved, Text: w.text(walkName(number), seed)}
}

func hasMove(list []move, name string) bool {
	return slices.ContainsFunc(list, func(m move) bool { return m.name == name })
}

// host is a control-plane host and its Machine.
type host struct {
	// name is empty if a command chose it. The walk does nothing to such a host.
	name string
	// like is the first Machine whose zone it has.
	like string
	// fresh: it may not have its Node yet. held: it is kept powered off. stripped:
	// its Machine may be without the hook. votes: its member did when all was whole.
	// unguarded: it may have no guard, so that its drain proves nothing.
	fresh, held, stripped, votes, unguarded bool
}

// kind says what an open thing is.
type kind uint8

const (
	// plain costs no vote.
	plain kind = iota
	// harm keeps a host or its member from working. The operator may run there.
	harm
	// cut is a link. It may cost one of its ends the vote.
	cut
	// work is the operator's: it takes a voter away when it can spare one.
	work
	// maintenance switches a node off if the operator allows its drain.
	maintenance
)

// open is something that the walk has to undo, or to wait for.
type open struct {
	// name is the move that began it, or the two ends of a link. since is the number of that move.
	name  string
	since int
	// about is the host that it is done to, if there is one.
	about *host
	kind  kind
	undo  func()
}

// walker makes a walk, and knows what must be so at any moment for the next move
// to be allowed and to be possible.
type walker struct {
	random *rand.Rand
	steps  []string
	// first is the number of hosts to begin with, size the desired one, and least the fewest voters that there may be
	// until all is whole.
	first, size, least int
	// stay are the hosts whose Machines nobody has deleted; leave are those that may
	// not have gone yet.
	stay, leave []*host
	gone        []string
	opened      []*open
	next        int
	// moved counts the moves so far, and taken names them.
	moved int
	taken []string
	// all are the moves that it chooses from.
	all []move
	// unreliable is the field of the scenario. overwhelmed: its faults may have cost quorum.
	unreliable, overwhelmed bool
	// due are the moves that it still has to take, and left the seconds for others.
	due  []move
	left int
	// fragile: a member was lost for good, and what takes its place may not vote yet.
	fragile bool
	// noOperator: a fault keeps it down until the walk undoes that.
	noOperator bool
	// over: the walk no longer knows which hosts there are.
	over bool
	// revision is that of etcd's pods once they are as they were last set. revising: they may not be yet.
	revision int
	revising bool
	// slower is the last hardware speed.
	slower bool
}

func newWalker(random *rand.Rand, size int) *walker {
	w := &walker{random: random, first: size, size: size, least: size, revision: 1}
	for ; w.next < w.size; w.next++ {
		name := fmt.Sprintf("master-%d", w.next)
		w.stay = append(w.stay, &host{name: name, like: name, votes: true})
	}
	return w
}

func (w *walker) step(format string, arguments ...any) {
	w.steps = append(w.steps, fmt.Sprintf(format, arguments...))
}

func pick[T any](random *rand.Rand, from []T) T { return from[random.IntN(len(from))] }

// choose undoes what has lasted long enough, and returns the next move. The moves that are due come after two others,
// which they then meet.
func (w *walker) choose() (m move, found bool) {
	if w.over {
		return move{}, false
	}
	w.closeAll(func(o *open) bool { return w.moved-o.since >= longestOpen })
	// A move is possible or not as the one that it would be.
	w.moved++
	defer func() { w.moved-- }()
	// Whatever ends the walk comes last.
	last := func(m move) bool { return slices.Contains(m.asks, "Advice") }
	if i := slices.IndexFunc(w.due, func(m move) bool { return m.name == outageMove || w.moved > 2 && !last(m) }); i >= 0 {
		return w.prepare(i), true
	}
	var possible []move
	total := 0
	for _, m := range w.all {
		fits := m.seconds <= w.left || m.seconds <= shortMove && w.moved+len(w.due) <= fewestMoves
		if w.moved == 2 && len(w.due) > 0 && slices.Contains(chores, w.due[0].name) {
			fits = slices.Contains(obstacles, m.name)
		}
		// What is due must stay possible.
		spoils := last(m) && (len(w.due) > 0 || w.moved < fewestMoves) || len(w.due) > 0 && (m.name == "grow" || m.name == shrinkMove)
		if fits && !spoils && w.moved <= mostMoves && m.possible(w) {
			possible, total = append(possible, m), total+m.weight
		}
	}
	if total == 0 && len(w.due) > 0 {
		return w.prepare(0), true
	}
	if total == 0 {
		return move{}, false
	}
	n := w.random.IntN(total)
	for _, m = range possible {
		if n -= m.weight; n < 0 {
			break
		}
	}
	w.left -= m.seconds
	return m, true
}

// prepare returns a move that is due, after undoing as much as is in its way.
func (w *walker) prepare(i int) move {
	m := w.due[i]
	w.due = slices.Delete(w.due, i, i+1)
	if m.name == "undo" && len(w.opened) == 0 {
		w.cordon()
	}
	for len(w.opened) > 0 && !m.possible(w) {
		w.close(0)
	}
	if !m.possible(w) {
		w.settle()
	}
	return m
}

// move takes one move, and lets time pass.
func (w *walker) move(m move) {
	w.moved++
	w.taken = append(w.taken, m.name)
	m.take(w)
	w.step("sleep: {from: 200ms, to: %ds} # after move %d: %s", pick(w.random, []int{1, 1, 4, 12}), w.moved, m.name)
}

func (w *walker) begin(about *host, kind kind, undo func()) {
	o := &open{since: w.moved, about: about, kind: kind, undo: undo}
	if len(w.taken) > 0 {
		o.name = w.taken[len(w.taken)-1]
	}
	w.opened = append(w.opened, o)
}

// await begins work of the operator. It gets time to meet what is open. In the end all that could keep it from
// finishing is undone, and then done waits for it.
func (w *walker) await(about *host, kind kind, done func()) {
	if len(w.opened) > 0 {
		w.step("sleep: {from: 15s, to: 25s}")
	}
	w.begin(about, kind, func() {
		w.closeAll(everything)
		done()
	})
}

func (w *walker) close(i int) {
	o := w.opened[i]
	w.opened = slices.Delete(w.opened, i, i+1)
	o.undo()
}

func (w *walker) closeOne() { w.close(w.random.IntN(len(w.opened))) }

func everything(*open) bool { return true }

// closeAll undoes all that is chosen. A drained node is switched off first, while the rest is still in place.
func (w *walker) closeAll(chosen func(*open) bool) {
	for {
		i := slices.IndexFunc(w.opened, func(o *open) bool { return chosen(o) && o.kind == maintenance })
		if i < 0 {
			i = slices.IndexFunc(w.opened, chosen)
		}
		if i < 0 {
			return
		}
		w.close(i)
	}
}

// count counts what is open of these kinds.
func (w *walker) count(kinds ...kind) int {
	count := 0
	for _, o := range w.opened {
		if slices.Contains(kinds, o.kind) {
			count++
		}
	}
	return count
}

// isOpen reports whether a move of that name has not been undone yet.
func (w *walker) isOpen(name string) bool {
	return slices.ContainsFunc(w.opened, func(o *open) bool { return o.name == name })
}

// spare says how many more members a fault may take. Work and maintenance may begin without: there the operator has to
// see what quorum can spare.
func (w *walker) spare() int {
	if w.fragile {
		return 0
	}
	return (w.least-1)/2 - w.count(harm, cut, work, maintenance)
}

func (w *walker) room() bool    { return len(w.opened) < mostOpen }
func (w *walker) mayOpen() bool { return w.room() && len(w.free()) > 0 }

// mayHarm: a stopped operator is started again on a host that works.
func (w *walker) mayHarm() bool { return w.room() && w.spare() > 0 && !w.noOperator }

func (w *walker) atRest() bool {
	return !w.fragile && len(w.opened) == 0 && len(w.leave) == 0 && w.least == w.size && len(w.free()) > 0
}

// operatorMayBeAway: it is stopped, or its host may be.
func (w *walker) operatorMayBeAway() bool { return w.noOperator || w.count(harm) > 0 }

// named are the hosts that stay and have a name.
func (w *walker) named() []*host {
	return slices.DeleteFunc(slices.Clone(w.stay), func(h *host) bool { return h.name == "" })
}

// free are hosts that stay and to which nothing is being done.
func (w *walker) free() []*host {
	return slices.DeleteFunc(w.named(), func(h *host) bool {
		return h.held || slices.ContainsFunc(w.opened, func(o *open) bool { return o.about == h })
	})
}

// voting are free hosts whose member votes for certain.
func (w *walker) voting() []*host {
	return slices.DeleteFunc(w.free(), func(h *host) bool { return !h.votes })
}

// there waits until a new host can have something done to it.
func (w *walker) there(h *host) {
	if h.fresh {
		w.step("wait: {until: 'node(%q).exists', within: 2m}", h.name)
		h.fresh = false
	}
}

// settle waits until all is whole.
func (w *walker) settle() {
	w.step("wait: {until: 'healthyVoters == %[1]d and len(members) == %[1]d and len(machines) == %[1]d and none(machines, .deleting) "+
		"and all(machines, .hooked) and count(guards, .ready and not .deleting) == %[1]d', within: 6m}", w.size)
	w.leave, w.fragile, w.least = nil, false, w.size
	for _, h := range w.stay {
		h.fresh, h.stripped, h.votes, h.unguarded = false, false, true, false
	}
}

// finish undoes everything, and waits until all is whole without anybody's help.
func (w *walker) finish() {
	w.closeAll(everything)
	w.settle()
}

// longestGap is how long nobody may be able to write, in seconds: walks take
// leaders away again and again.
const longestGap = 45

func (w *walker) text(name string, seed int64) string {
	var text strings.Builder
	fmt.Fprintf(&text, "name: %s\nabout: 'A random walk of %d moves, from seed %d: %s.'\n", name, w.moved, seed, strings.Join(w.taken, ", "))
	fmt.Fprintf(&text, "control-planes: %d\noperator-pod: true\n", w.first)
	needs := map[string]bool{"": true}
	for _, f := range faults.All {
		if !needs[f.Needs] && slices.ContainsFunc(w.steps, func(step string) bool { return strings.HasPrefix(step, f.Name+":") }) {
			needs[f.Needs] = true
			fmt.Fprintf(&text, "%s: true\n", f.Needs)
		}
	}
	fewest := w.first
	if slices.Contains(w.taken, shrinkMove) {
		fewest = 3
	}
	fmt.Fprintf(&text, "load: {clients: 3, writes: 12}\nmin-voters: %d\ndeadline: 30m\n", fewest/2+1)
	steps := strings.Join(w.steps, "\n- ")
	if !w.overwhelmed {
		fmt.Fprintf(&text, "max-write-gap: %ds\n", longestGap)
	}
	if w.unreliable {
		text.WriteString("unreliable: true\n")
		// Each lost answer leaves a call open for two minutes, and each lost probe starts those again (rule R10.6).
		steps = strings.ReplaceAll(steps, "within: 6m", "within: 15m")
	}
	if len(w.gone) > 0 {
		fmt.Fprintf(&text, "gone: [%s]\n", strings.Join(w.gone, ", "))
	}
	fmt.Fprintf(&text, "steps:\n- %s\n", steps)
	return text.String()
}
