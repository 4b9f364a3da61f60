package campaign

import (
	"fmt"
	"slices"
	"strings"
)

// This file has the moves that create and delete Machines.

// deletable are free hosts whose Machine can be waited for to have its hook.
func (w *walker) deletable() []*host {
	return slices.DeleteFunc(w.free(), func(h *host) bool { return h.stripped && w.operatorMayBeAway() })
}

// mayReplace: nobody is deleted beside a member that is lost for good, nor while a command counts the Machines.
func (w *walker) mayReplace() bool {
	return len(w.deletable()) > 0 && !w.fragile && len(w.leave) < mostLeaving && !w.isOpen("replace by command")
}

// replace deletes a Machine and makes another one, in either order.
func (w *walker) replace() {
	old := pick(w.random, w.deletable())
	w.there(old)
	fresh := w.newHost(old)
	produce := func() {
		if w.random.IntN(4) == 0 {
			fresh.held = true
			w.step("hold-boot: {host: %s}", fresh.name)
			w.begin(fresh, plain, func() {
				w.step("wait: {until: 'machine(%q).phase == \"Provisioned\"', within: 2m}", fresh.name)
				w.step("start: {host: %s}", fresh.name)
				fresh.held = false
			})
		}
		w.create(fresh)
	}
	if w.random.IntN(2) == 0 {
		w.remove(old)
		w.pause()
		produce()
	} else {
		produce()
		w.pause()
		w.remove(old)
	}
}

func (w *walker) mayReplaceCutOff() bool { return w.mayReplace() && w.mayHarm() && len(w.named()) > 1 }

// replaceCutOff replaces a Machine by one that does not reach one of the hosts.
func (w *walker) replaceCutOff() {
	old := pick(w.random, w.deletable())
	w.there(old)
	fresh := w.newHost(old)
	w.recovered()
	w.cut(w.anyCut(), fresh.name, pick(w.random, w.named()).name)
	w.remove(old)
	w.create(fresh)
	w.there(fresh)
	w.step("sleep: {for: 30s}")
}

// moveLearner replaces a Machine by one whose host gets a new address before it votes. A cut link to a follower keeps
// its member a learner until then.
func (w *walker) moveLearner() {
	w.settle()
	w.linksRecover()
	hosts := w.free()
	order := w.random.Perm(len(hosts))
	old, follower := hosts[order[0]], hosts[order[1]]
	fresh := w.newHost(old)
	w.step("move-leader: {member: %s}", old.name)
	w.step("cut-link: {host: %s, peer: %s}", fresh.name, follower.name)
	w.remove(old)
	w.create(fresh)
	w.step("wait: {until: 'member(%[1]q).learner and member(%[1]q).healthy', within: 4m}", fresh.name)
	w.step("new-address: {host: %s}", fresh.name)
	w.step("wait: {until: 'not member(%q).healthy', within: 30s}", fresh.name)
	w.step("heal-link: {host: %s, peer: %s}", fresh.name, follower.name)
	// The verdict finds the Machine of a promoted member by its address.
	w.refreshAddresses(fresh, "learner")
	w.arrived(fresh)
}

func (w *walker) mayCommand() bool {
	return w.mayReplace() && w.room() && len(w.leave) == 0 && w.least == w.size && len(w.named()) == w.size && len(w.voting()) == len(w.free())
}

// replaceByCommand runs `oc etcd replace` until it no longer refuses.
func (w *walker) replaceByCommand() {
	old := pick(w.random, w.deletable())
	w.protected(old)
	w.step("run: {command: [sh, -c, '(until oc-etcd replace %s; do sleep 5; done) >>log/replace.log 2>&1 &']}", old.name)
	w.leaves(old)
	w.stay = append(w.stay, &host{})
	w.await(nil, plain, func() { w.step("wait: {until: 'not machine(%q).exists', within: 6m}", old.name) })
}

func (w *walker) pause() {
	if w.random.IntN(2) == 0 {
		w.step("sleep: {from: 100ms, to: %ds}", pick(w.random, []int{1, 5, 20}))
	}
}

func (w *walker) newHost(old *host) *host {
	h := &host{name: fmt.Sprintf("master-%d", w.next), like: old.like, fresh: true}
	w.next++
	return h
}

func (w *walker) create(h *host) {
	w.step("create: {machine: %s, like: %s}", h.name, h.like)
	w.stay = append(w.stay, h)
}

func (w *walker) remove(h *host) {
	w.protected(h)
	w.step("delete: {machine: %s}", h.name)
	w.leaves(h)
}

func (w *walker) leaves(h *host) {
	w.stay = slices.DeleteFunc(w.stay, func(other *host) bool { return other == h })
	w.leave = append(w.leave, h)
	w.gone = append(w.gone, h.name)
}

// protected waits until the Machine has its hook again: to delete one without it is
// to give its member up, which is a fault of another kind.
func (w *walker) protected(h *host) {
	if h.stripped {
		w.step("wait: {until: 'machine(%q).hooked', within: 6m}", h.name)
	}
}

// destroy loses a host for good; what people and a cloud do then follows.
func (w *walker) destroy() {
	w.settle()
	w.linksRecover()
	old := pick(w.random, w.free())
	w.fragile = true
	w.step("destroy: {host: %s}", old.name)
	w.pause()
	w.remove(old)
	w.step("delete: {object: {apiVersion: v1, kind: Node, name: %s}}", old.name)
	w.pause()
	w.create(w.newHost(old))
}

// linksRecover waits until TCP has retried on links that were cut. Until then the hosts that stay may be no majority.
func (w *walker) linksRecover() {
	if slices.ContainsFunc(w.steps, func(step string) bool { return strings.HasPrefix(step, "heal-link") }) {
		w.step("sleep: {for: 70s}")
	}
}

// destroyOperatorsHost loses the host on which the operator leads. Nobody deletes its Node.
func (w *walker) destroyOperatorsHost() {
	w.settle()
	w.linksRecover()
	old := pick(w.random, w.free())
	w.fragile = true
	w.step("move-operator: {node: %s}", old.name)
	w.pause()
	w.step("destroy: {host: %s}", old.name)
	w.pause()
	w.remove(old)
	w.create(w.newHost(old))
}

// mayResize: a walk does it once, and only with faults that three voters can bear.
func (w *walker) mayResize() bool {
	return w.size == w.first && !w.fragile && len(w.leave) == 0 && len(w.deletable()) >= 2 && w.count(harm, cut, work, maintenance) <= 1
}

func (w *walker) resize(size int) {
	w.size, w.least = size, 3
	w.step("edit: {install-config: {controlPlane: {replicas: %d}}}", size)
}

func (w *walker) grow() {
	w.resize(5)
	for _, like := range w.named()[:2] {
		w.create(w.newHost(like))
	}
}

func (w *walker) shrink() {
	w.resize(3)
	for range 2 {
		w.remove(pick(w.random, w.deletable()))
	}
}

// adviceScript does what explain offers as a last resort, if it offers any. It replaces a Machine that it deletes.
const adviceScript = `oc-etcd explain --details >advice.txt; cat advice.txt >>log/advice.log; test -s advice.txt || exit
advised() { tr -s ' \n' ' ' <advice.txt | grep -o "$$1 [a-z0-9-]*" | head -1 | awk '{ print $$NF }'; }
machine=$$(advised 'oc delete machines.machine.openshift.io') member=$$(advised 'etcdctl member remove')
echo "following the advice: Machine '$$machine', member '$$member'" >>log/advice.log
if test -n "$$machine"; then
  kubectl delete machines.machine.openshift.io "$$machine" -n openshift-machine-api --wait=false || exit
  kubectl create -f - <<END
apiVersion: machine.openshift.io/v1beta1
kind: Machine
metadata:
  name: advised
  namespace: openshift-machine-api
  labels:
    machine.openshift.io/cluster-api-cluster: lab
    machine.openshift.io/cluster-api-machine-role: master
    machine.openshift.io/cluster-api-machine-type: master
    machine.openshift.io/zone: zone-0
spec: {providerSpec: {value: {apiVersion: lab/v1, kind: HostSpec}}}
END
elif test -n "$$member"; then
  etcdctl member remove "$$member"
fi`

// mayAskAdvice: the hosts whose faults the walk has to undo must outlast the advice, as voters do.
func (w *walker) mayAskAdvice() bool {
	return len(w.leave) == 0 && !w.fragile && !slices.ContainsFunc(w.stay, func(h *host) bool { return !h.votes })
}

// followAdvice ends the walk, which does not know what was advised. Quorum must outlast it.
func (w *walker) followAdvice() {
	w.step("run: {command: [bash, -c, %q], within: 2m}", adviceScript)
	w.step("sleep: {for: 10s}")
	w.step("wait: {until: 'healthyVoters * 2 > voters', within: 20s}")
	w.over = true
}

// adviceOnLostHost asks when a host has been off for long enough that its Node is NotReady.
func (w *walker) adviceOnLostHost() {
	w.settle()
	h := pick(w.random, w.free())
	w.step("terminate: {host: %s}", h.name)
	w.begin(h, harm, func() { w.step("start: {host: %s}", h.name) })
	w.step("wait: {until: 'not node(%q).ready', within: 2m}", h.name)
	w.followAdvice()
}
