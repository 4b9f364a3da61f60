package exhaustive

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// hosts reports whether the Machine of host j hosts any member, and the first one (rules R3, R4.4).
func (t *tally) hosts(w *world, j int) (fact, int) {
	if w.memberList != yes {
		return unknown, -1
	}
	elsewhere, doubt := true, false
	for i := 0; i < w.n; i++ {
		if w.hosts[i].role == noMember {
			continue
		}
		switch {
		case t.kind[i] == ownerFound && t.owner[i] == j:
			return yes, i
		case t.kind[i] == ownerFound:
		case t.kind[i] == ownerNone, t.kind[i] == ownerAmbiguous && w.claims(i)>>j&1 == 0:
			elsewhere = false
		default:
			elsewhere, doubt = false, true
		}
	}
	h := &w.hosts[j]
	switch {
	case doubt:
		return unknown, -1
	case !elsewhere && h.hasNodeRef() && (h.node == nodeUnread || w.addressless(j)):
		// R3: a Machine without any address hosts a member unless it never had a nodeRef, or every member is owned
		// elsewhere. One whose Node could not be read may have more addresses than were seen.
		return unknown, -1
	default:
		return no, -1
	}
}

// wantedHookAction is rule R4 for the Machine of host j.
func wantedHookAction(w *world, t *tally, j int) hook.Action {
	h := &w.hosts[j]
	if w.machineAPI != yes {
		return hook.None
	}
	if h.machine == live {
		switch {
		case h.hook == facts.HookPresent || h.hookBackOff:
			return hook.None
		case h.hook == facts.HookWrongOwner:
			return hook.RepairHook
		default:
			return hook.AddHook
		}
	}
	if hosting, _ := t.hosts(w, j); h.hook != facts.HookMissing && hosting == no {
		return hook.RemoveHook
	}
	return hook.None
}

func (c *checker) checkHooks(w *world, t *tally, d *hook.Decision) {
	machines := 0
	for j := 0; j < w.n; j++ {
		if w.hosts[j].machine != noMachine {
			machines++
		}
	}
	if len(d.Machines) != machines {
		c.fail("R4", "%d verdicts for %d Machines", len(d.Machines), machines)
		return
	}
	for k := range d.Machines {
		v := &d.Machines[k]
		c.cite(&v.Finding)
		j := w.hostOfMachine(v.Machine)
		if j < 0 || k > 0 && d.Machines[k-1].Machine >= v.Machine {
			c.fail("R4", "verdict %d is about %q", k, v.Machine)
			return
		}
		if v.UID != uids[w.names[j]] {
			c.fail("R4.5", "the verdict on %s carries uid %q", v.Machine, v.UID)
		}
		c.hookInvariants(w, t, j, v)
		if want := wantedHookAction(w, t, j); v.Action != want {
			c.fail("R4", "the hook of %s: the rules say %s, the verdict says %s", v.Machine, want, v.Action)
		}
		if (v.Action != hook.None) && v.Refused != hook.None {
			c.fail("R4", "the hook of %s: %s and not %s at once", v.Machine, v.Action, v.Refused)
		}
	}
	for k := range d.Warnings {
		c.cite(&d.Warnings[k].Finding)
	}
	c.checkIgnoredHooks(w, t, d)
}

// hookInvariants checks I8 and R4.4 from who lives on which host, whoever may be said to own whom.
func (c *checker) hookInvariants(w *world, t *tally, j int, v *hook.Verdict) {
	h := &w.hosts[j]
	if h.machine == deleting && (v.Action == hook.AddHook || v.Action == hook.RepairHook) {
		c.fail("I8", "deleting Machine %s gains the hook", v.Machine)
	}
	if v.Action != hook.RemoveHook {
		return
	}
	if h.machine != deleting {
		c.fail("I8", "Machine %s loses the hook although it is not deleting", v.Machine)
	}
	if w.memberList != yes || w.machineAPI != yes {
		c.fail("I4", "Machine %s loses the hook although it is not known who lives on it", v.Machine)
	}
	// A member lives on the host whose address it has. On one that has another's address too, it lives nowhere certain;
	// that case is judged by wantedHookAction alone.
	if h.role != noMember && !h.bootstrap && t.owner[j] == j {
		c.fail("I8", "Machine %s loses the hook and %s lives on it", v.Machine, w.label(j))
	}
	if h.role != noMember && !h.bootstrap && !w.sharesAddress() && h.hasNodeRef() {
		c.fail("I8", "Machine %s loses the hook and %s lives on its host", v.Machine, w.label(j))
	}
}

// checkIgnoredHooks: rule R4.7, and each nodeRef that is not believed is reported (R3).
func (c *checker) checkIgnoredHooks(w *world, t *tally, d *hook.Decision) {
	want := 0
	for j := 0; j < w.n; j++ {
		if w.hosts[j].namesNodeOfFirst {
			want++
			c.checkNodeRefIsReported(w, j, d)
		}
	}
	for j := 0; j < w.n; j++ {
		h := &w.hosts[j]
		if w.machineAPI != yes || h.machine == noMachine || h.hasNodeRef() && !h.excluded {
			continue
		}
		for i := 0; i < w.n; i++ {
			if w.hosts[i].role.votes() && t.kind[i] == ownerFound && t.owner[i] == j {
				want++
				break
			}
		}
	}
	if want != len(d.Warnings) {
		c.fail("R4.7", "%d voters live on Machines whose hook is ignored or name another's Node, and %d warnings say so", want, len(d.Warnings))
	}
}

func (c *checker) checkNodeRefIsReported(w *world, j int, d *hook.Decision) {
	for k := range d.Warnings {
		if v := &d.Warnings[k]; v.Reason == reason.NodeRefContradicted && v.Machine == w.machineName(j) && v.Other == nodeNames[w.names[0]] {
			return
		}
	}
	c.fail("R3", "nothing reports that Machine %s names the Node of %s", w.machineName(j), w.label(0))
}

func (w *world) hostOfMachine(name facts.MachineName) int {
	for j := 0; j < w.n; j++ {
		if w.hosts[j].machine != noMachine && w.machineName(j) == name {
			return j
		}
	}
	return -1
}

func (w *world) sharesAddress() bool {
	for j := 0; j < w.n; j++ {
		if w.hosts[j].sharesAddressOfFirst {
			return true
		}
	}
	return false
}
