package campaign

import (
	"fmt"
	"slices"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

// This file has the moves that are faults.

// targets are hosts that the fault can be done to. Only where a member voted is it
// certain that etcd runs.
func (w *walker) targets(f faults.Fault) []*host {
	if f.OnEtcd || f.Moves {
		return w.voting()
	}
	return w.free()
}

// recovered waits for the members whose faults were undone: until they are back, quorum can spare no other.
func (w *walker) recovered() {
	w.step("wait: {until: 'voters > 0 and healthyVoters >= voters - %d', within: 3m}", w.count(harm, cut, work, maintenance))
}

func (w *walker) fault(f faults.Fault) {
	h := pick(w.random, w.targets(f))
	w.there(h)
	w.recovered()
	if f.OnEtcd {
		w.etcdRuns(h)
	}
	w.step("%s: {host: %s}", f.Name, h.name)
	if f.Needs != "" {
		// Such a fault shows only after some syncs, and what the operator does sooner is not judged.
		w.step("sleep: {for: 20s}")
	}
	if f.Undo.Name != "" {
		w.begin(h, harm, func() { w.step("%s: {host: %s}", f.Undo.Name, h.name) })
		return
	}
	// The member comes back by itself, or the operator has to repair it.
	w.step("sleep: {for: 3s}")
	w.begin(h, harm, func() {
		w.closeAll(everything)
		if f.Moves {
			w.arrived(h)
		}
		minutes := 4
		if f.Name == "lose-manifest" {
			minutes = 7
		}
		w.step("wait: {until: 'member(%q).healthy', within: %dm}", h.name, minutes)
	})
}

// etcdRuns waits for the host's etcd: one whose host was powered on a moment ago is not
// back yet.
func (w *walker) etcdRuns(h *host) {
	w.step("wait: {until: 'etcdRuns(%q)', within: 1m}", h.name)
}

// cutLink cuts the link between two hosts. Both stay free for other moves.
func (w *walker) cutLink(f faults.Fault) {
	hosts := w.named()
	order := w.random.Perm(len(hosts))
	w.recovered()
	w.cut(f, hosts[order[0]].name, hosts[order[1]].name)
	// What the operator does sooner after a fault is not judged.
	w.step("sleep: {for: 20s}")
}

// anyCut draws one of the faults of links.
func (w *walker) anyCut() faults.Fault {
	return pick(w.random, slices.DeleteFunc(slices.Clone(faults.All), func(f faults.Fault) bool { return !f.Link || f.Bearable }))
}

func (w *walker) cut(f faults.Fault, host, peer string) {
	// One step heals both directions, so a link is cut once.
	link := min(host, peer) + " " + max(host, peer)
	w.closeAll(func(o *open) bool { return o.name == link })
	w.step("%s: {host: %s, peer: %s}", f.Name, host, peer)
	w.begin(nil, cut, func() { w.step("%s: {host: %s, peer: %s}", f.Undo.Name, host, peer) })
	w.opened[len(w.opened)-1].name = link
}

func (w *walker) mayWipe() bool { return w.mayHarm() && len(w.voting()) > 0 && len(w.leave) == 0 }

// wipe destroys the data of one member. The operator removes it, and its host joins again.
func (w *walker) wipe() {
	h := pick(w.random, w.voting())
	w.recovered()
	w.etcdRuns(h)
	w.step("lose-data: {host: %s}", h.name)
	w.step("wait: {until: 'not member(%q).healthy', within: 1m}", h.name)
	w.fragile, h.votes = true, false
	w.begin(h, harm, func() {
		w.closeAll(everything)
		w.step("wait: {until: 'member(%[1]q).healthy and member(%[1]q).voter', within: 6m}", h.name)
	})
}

// outage keeps a voter or the operator away for so long that an alert is due. It is a
// first move, because alerts wait for a quarter of an hour after planned work.
func (w *walker) outage() {
	var outages []func()
	for _, f := range faults.All {
		if f.Effect == faults.Down && f.Undo.Name != "" && f.Often > 0 {
			outages = append(outages, func() { w.fault(f) })
		}
	}
	for _, f := range faults.OnOperator {
		if f.Holds {
			outages = append(outages, func() { w.harmOperator(f) })
		}
	}
	// Prometheus finds its targets.
	w.step("sleep: {for: 25s}")
	pick(w.random, outages)()
	w.step("sleep: {for: 50s}")
	w.finish()
}

// mayHarmOperator: its pod must be able to run, on a node that works and is not cordoned.
func (w *walker) mayHarmOperator() bool {
	return w.room() && !w.noOperator && !w.fragile && !slices.ContainsFunc(w.opened, func(o *open) bool { return o.about != nil })
}

func (w *walker) harmOperator(f faults.OperatorFault) {
	w.step("operator: {do: %s}", f.Name)
	switch {
	case f.Holds:
		w.noOperator = true
		w.begin(nil, plain, func() {
			w.noOperator = false
			w.closeAll(func(o *open) bool { return o.about != nil })
			w.step("operator: {do: %s}", f.Undo)
		})
	case f.Undo != "":
		// No other move may evict the pod meanwhile.
		w.step("sleep: {from: 2s, to: 20s}")
		w.step("operator: {do: %s}", f.Undo)
		w.step("sleep: {for: 3s}")
	}
}

func (w *walker) strip() {
	h := pick(w.random, w.free())
	h.stripped = true
	if w.random.IntN(3) == 0 {
		w.step("fight: {machine: %s, every: 2s, for: 10s}", h.name)
		w.step("sleep: {for: 12s}")
		return
	}
	w.step("strip: {machine: %s}", h.name)
}

func (w *walker) deleteGuard() {
	h := pick(w.random, w.free())
	h.unguarded = true
	w.step("delete: {object: %s, if-exists: true}", object("Pod", "etcd-guard-"+h.name))
}

// deleteCertificate has a member get another one, without a restart.
func (w *walker) deleteCertificate() {
	secret := object("Secret", "etcd-serving-"+pick(w.random, w.voting()).name)
	if w.noOperator {
		// An earlier move may have deleted it, and nobody makes it again.
		w.step("delete: {object: %s, if-exists: true}", secret)
		return
	}
	w.step("wait: {objects: {secret: %s}, until: 'true'}", secret)
	w.step("delete: {object: %s}", secret)
}

// object names one in etcd's namespace.
func object(kind, name string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: %s, namespace: openshift-etcd, name: %s}", kind, name)
}
