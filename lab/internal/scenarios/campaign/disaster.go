package campaign

import (
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
)

// disasterWalker adds backups and recoveries to a walk.
type disasterWalker struct {
	*walker
	// left is how many moves of history may still be written.
	left int
}

// NewDisaster makes a walk of random history, a backup, more history, and then two restores or losses of quorum. After a
// recovery's command nobody helps. With fewer moves than the seed chooses, the end of the history is left out.
func NewDisaster(number int, seed int64, moves int) Walk {
	random := scenario.Random(seed, "disaster")
	w, name := &disasterWalker{walker: newWalker(random, 3)}, walkName(number)
	// All is drawn before the history, so that a shorter walk ends in the same way.
	recovery, place := pick(random, recoveries), random.IntN(w.size)
	before, after := random.IntN(2), 1+random.IntN(2)
	second, secondPlace := pick(random, recoveries), random.IntN(w.size)
	if w.left = before + after; moves >= 0 {
		w.left = min(w.left, moves)
	}
	w.settle()
	w.step(`wait: {until: 'len(revisions) == 3 and all(revisions, .current == 1) and operator("Available").status == "True"', within: 3m}`)
	w.history(before)
	w.kubectl("create configmap before-the-backup")
	w.member(w.stay[place], "backup /var/lib/for-later")
	backedUp := w.stay[place]
	// That host may be replaced.
	w.step("run: {command: [cp, -a, hosts/%s/root/var/lib/for-later, .]}", backedUp.name)
	w.history(after)
	w.kubectl("create configmap after-the-backup")
	w.step("sleep: {for: 2s}")

	if recovery.fromBackup {
		place = slices.Index(w.stay, backedUp)
	}
	if place < 0 {
		place = w.size - 1
	}
	w.recoverOn(place, recovery, recovery.fromBackup)
	w.recoverOn(secondPlace, second, recovery.fromBackup || second.fromBackup)

	var text strings.Builder
	fmt.Fprintf(&text, "name: %s\nabout: A random history of %d moves, from seed %d; then %s, and %s.\n", name, w.moved, seed, recovery.about, second.about)
	text.WriteString("control-planes: 3\noperator-pod: true\nload: {clients: 3, writes: 6}\nmin-voters: 1\ndeadline: 55m\n")
	fmt.Fprintf(&text, "steps:\n- %s\n", strings.Join(w.steps, "\n- "))
	return Walk{Name: name, Number: number, Seed: seed, Moves: w.moved, Text: text.String()}
}

// recoverOn plays a recovery, waits until all is whole, and checks the data and that the revision has risen.
func (w *disasterWalker) recoverOn(place int, r recovery, rolledBack bool) {
	const revision = `kubectl create configmap probe-$$(date +%s%N) -o jsonpath={.metadata.resourceVersion}`
	host := w.stay[place]
	w.step("run: {command: [cp, -a, for-later, hosts/%s/root/var/lib/]}", host.name)
	w.step("run: {command: [sh, -c, '%s >served'], within: 1m}", revision)
	w.kubectl("get etcd cluster -o jsonpath={.status.latestAvailableRevision} >rolled-out")
	r.play(w, host, slices.Delete(slices.Clone(w.stay), place, place+1))
	w.step("run: {command: [sh, -c, 'test $$(%s) -gt $$(cat served)'], within: 3m}", revision)
	// Until the next revision of the pod, the samples may show the cluster as the recovery before has left it.
	w.step("run: {command: [sh, -c, 'test $$(kubectl get etcd cluster -o jsonpath={.status.latestAvailableRevision}) -gt $$(cat rolled-out)'], within: 10m}")
	w.step("sleep: {for: 2s}")
	w.step("wait: {until: 'healthyVoters == 3 and revision > 100 and all(revisions, .current == revision and .target == 0)', within: 10m}")
	w.settle()
	w.kubectl("get configmap before-the-backup")
	if rolledBack {
		w.step(`run: {command: [sh, -c, 'kubectl get configmap after-the-backup 2>&1 | grep NotFound']}`)
	} else {
		w.kubectl("get configmap after-the-backup")
	}
}

// recovery is a disaster, and what an administrator does on host then.
type recovery struct {
	about      string
	fromBackup bool
	play       func(w *disasterWalker, host *host, others []*host)
}

var recoveries = []recovery{
	{"a restore while all members serve", true, func(w *disasterWalker, host *host, _ []*host) {
		w.member(host, "restore /var/lib/for-later")
	}},
	{"a restore after etcd was disabled everywhere", true, func(w *disasterWalker, host *host, _ []*host) {
		for _, h := range w.stay {
			w.member(h, "disable")
		}
		w.member(host, "restore /var/lib/for-later")
	}},
	{"a restore while two hosts are off", true, func(w *disasterWalker, host *host, others []*host) {
		w.without(others, host, "restore /var/lib/for-later")
	}},
	{"a quorum restore while two hosts are off", false, func(w *disasterWalker, host *host, others []*host) {
		w.without(others, host, "quorum-restore")
	}},
}

// without switches hosts off, recovers on another one, and switches them on again.
func (w *disasterWalker) without(lost []*host, host *host, command string) {
	for _, h := range lost {
		w.step("terminate: {host: %s}", h.name)
		command += " --lost " + h.name
	}
	w.member(host, command)
	for _, h := range lost {
		w.step("start: {host: %s}", h.name)
	}
}

// history takes some moves, and waits after each one until all is whole.
func (w *disasterWalker) history(moves int) {
	kinds := []func(){w.redeploy, w.rotate, w.wipe, w.replace}
	for ; moves > 0 && w.left > 0; moves, w.left = moves-1, w.left-1 {
		w.moved++
		pick(w.random, kinds)()
		w.closeAll(everything)
		// The newest sample may be from before the move, when all was whole too.
		for _, name := range w.gone {
			w.step("wait: {until: 'not machine(%q).exists', within: 6m}", name)
		}
		w.settle()
	}
}

func (w *disasterWalker) kubectl(arguments string) {
	w.step("run: {command: [sh, -c, 'kubectl %s'], within: 1m}", arguments)
}

// member runs etcd-member on a host.
func (w *disasterWalker) member(h *host, arguments string) {
	w.step(`run: {command: [bash, -c, 'nsenter -m -n -p -t "$$(pgrep -f "[h]ostname-override=%s ")" `+
		`/etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member %s'], within: 7m}`, h.name, arguments)
}
