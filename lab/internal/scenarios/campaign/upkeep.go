package campaign

import (
	"fmt"
	"slices"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

// This file has an administrator's routine moves. They may begin beside any fault: the operator has to wait if it must.

// mayRevise: changes that come close together would become one revision.
func (w *walker) mayRevise() bool { return w.room() && !w.revising }

// revise waits for a new revision, for which every member is restarted once.
func (w *walker) revise(then func()) {
	w.revision++
	w.revising = true
	w.await(nil, work, func() {
		w.step("wait: {until: 'all(revisions, .current == %d and .target == 0)', within: 6m}", w.revision)
		then()
		w.revising = false
	})
}

func (w *walker) editEtcd(field, value string) {
	w.step("edit: {object: {apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}, merge: {spec: {%s: %s}}}", field, value)
	w.revise(func() {})
}

func (w *walker) set() {
	speed := "Standard"
	if w.slower = !w.slower; w.slower {
		speed = "Slower"
	}
	w.editEtcd("controlPlaneHardwareSpeed", speed)
}

func (w *walker) redeploy() { w.editEtcd("forceRedeploymentReason", fmt.Sprintf("move-%d", w.moved)) }

func (w *walker) rotate() {
	newest, inUse := object("Secret", "etcd-signer"), object("Secret", "etcd-signer-in-use")
	w.step("wait: {objects: {used: %s}, until: 'true', within: 1m}", inUse)
	w.step("delete: {object: %s}", newest)
	w.revise(func() {
		w.step("wait: {objects: {newest: %s, used: %s}, until: objects.newest.data == objects.used.data, within: 6m}", newest, inUse)
	})
}

// mayFill: a second attempt would fill the database further, so no member may be slow or restart.
func (w *walker) mayFill() bool {
	return w.room() && !w.fragile && len(w.leave) == 0 && w.count(harm, work) == 0
}

// fragment gives each member reason to be defragmented. One that restarts does that by itself.
func (w *walker) fragment() {
	w.recovered()
	// The operator defragments from 100 MiB on.
	w.step("fragment: {megabytes: 106}")
	done := "all(members, .healthy and .databaseBytes < 60e6)"
	if w.unreliable {
		// After a call without an answer, the operator pauses for an hour (rule R18.1).
		done += ` or condition("DefragControllerDegraded").reason == "DefragmentationFailed"`
	}
	w.await(nil, work, func() { w.step("wait: {until: '%s', within: 6m}", done) })
}

func (w *walker) mayOutdate() bool { return w.room() && !w.isOpen("outdate the guards") }

// outdateGuards gives the guards another image, so that the operator replaces them.
func (w *walker) outdateGuards() {
	for _, h := range w.named() {
		w.step("edit: {object: %s, if-exists: true, json: [{op: replace, path: /spec/containers/0/image, value: 'etcd:outdated'}]}", object("Pod", "etcd-guard-"+h.name))
	}
	w.step("sleep: {for: 2s}")
	for _, h := range w.stay {
		h.unguarded = true
	}
	w.await(nil, plain, func() { w.step(`wait: {until: 'none(guards, .image endsWith ":outdated")', within: 6m}`) })
}

// addAddress gives the Node of a serving voter a new address, for which the operator restarts it.
func (w *walker) addAddress(f faults.Fault) {
	h := pick(w.random, w.voting())
	w.step("%s: {host: %s}", f.Name, h.name)
	w.step("wait: {until: 'member(%[1]q).address not in node(%[1]q).addresses', within: 2m}", h.name)
	w.await(h, work, func() { w.arrived(h) })
}

// arrived waits until a member has the new address of its host.
func (w *walker) arrived(h *host) {
	w.step("wait: {until: 'member(%[1]q).healthy and member(%[1]q).address in node(%[1]q).addresses', within: 5m}", h.name)
	w.refreshAddresses(h, w.moved)
}

// refreshAddresses changes a Machine: otherwise the Machine API asks the cloud for addresses only every 10 minutes.
func (w *walker) refreshAddresses(h *host, mark any) {
	w.step("run: {command: [kubectl, annotate, --overwrite, -n, openshift-machine-api, machines.machine.openshift.io, %s, moved=%v]}", h.name, mark)
}

func (w *walker) mayHold() bool { return w.room() && !w.isOpen("hold") }

func (w *walker) hold() {
	w.holdObject(nil, "{apiVersion: operator.openshift.io/v1, kind: Etcd, name: cluster}")
}

func (w *walker) holdObject(about *host, object string) {
	const annotate = "edit: {object: %s, merge: {metadata: {annotations: {etcd.openshift.io/hold: %s}}}}"
	w.step(annotate, object, "until @now+1h")
	w.begin(about, plain, func() { w.step(annotate, object, "null") })
}

func (w *walker) holdNode() {
	h := pick(w.random, w.free())
	w.there(h)
	w.holdObject(h, "{apiVersion: v1, kind: Node, name: "+h.name+"}")
}

// drain has somebody drain a node, for a while, whatever comes of it.
func (w *walker) drain() { w.drainHost(pick(w.random, w.free())) }

func (w *walker) drainHost(h *host) {
	w.there(h)
	h.unguarded = true
	w.step("drain: {node: %s, background: true, within: %ds}", h.name, 10+w.random.IntN(30))
	w.begin(h, plain, func() { w.step("uncordon: {node: %s}", h.name) })
}

func (w *walker) cordon() {
	h := pick(w.random, w.free())
	w.there(h)
	w.step("cordon: {node: %s}", h.name)
	w.begin(h, plain, func() { w.step("uncordon: {node: %s}", h.name) })
}

// guarded are free hosts whose drain only the operator can allow.
func (w *walker) guarded() []*host {
	return slices.DeleteFunc(w.voting(), func(h *host) bool { return h.unguarded })
}

// mayMaintain: the budget follows faults only while the operator runs, and a host is switched off beside no second one.
func (w *walker) mayMaintain() bool {
	return w.room() && len(w.guarded()) > 0 && !w.fragile && !w.operatorMayBeAway() && w.count(maintenance) == 0
}

// maintain drains a node. If that is allowed, the node is switched off for a while, whatever has happened since.
func (w *walker) maintain() {
	h := pick(w.random, w.guarded())
	w.recovered()
	h.unguarded = true
	w.step("drain: {node: %s, background: true, within: 10m}", h.name)
	w.step("sleep: {for: 10s}")
	w.begin(h, maintenance, func() {
		w.step("terminate: {host: %s, if-drained: true}", h.name)
		w.step("sleep: {for: 15s}")
		w.step("start: {host: %s}", h.name)
		w.step("uncordon: {node: %s}", h.name)
	})
}

func (w *walker) mayMaintainCutOff() bool {
	return w.mayMaintain() && w.mayHarm() && len(w.opened)+2 <= mostOpen && len(w.named()) > 1
}

// maintainCutOff drains while the budget is closed for a link. The node may be one of its ends, or the bridge.
func (w *walker) maintainCutOff() {
	w.cutLink(w.anyCut())
	w.maintain()
}

func (w *walker) reboot() {
	w.settle()
	h := pick(w.random, w.free())
	h.unguarded = true
	w.step("reboot: {node: %s, within: 4m}", h.name)
}
