package world

import (
	"cmp"
	"crypto/x509"
	"errors"
	"net/netip"
	"syscall"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/etcd"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

type family struct{ machines, services string }

var families = map[string]family{"ipv4": {"192.0.2.0/24", apiserver.ServiceNetwork}, "ipv6": {"fd00:199::/64", apiserver.ServiceNetwork6}}

func (w *world) families() (all []family) {
	for _, name := range w.scenario.IPFamilies {
		all = append(all, families[name])
	}
	if all == nil {
		return []family{families["ipv4"]}
	}
	return all
}

type host struct {
	*world
	name, role string
	// address is the first of addresses.
	address   string
	addresses []netip.Addr
	disk
	boot
	destroyed, cutOff, peersCutOff, kubeletStopped bool
	// reported is when its kubelet last reached the API.
	reported time.Time
}

// disk is what outlasts a reboot.
type disk struct {
	manifest     *revision
	certificates map[string]*x509.Certificate
	trusted      map[string]*bundle
	cluster      start.Cluster
	data         *etcd.Data
	full         bool
}

// boot is what does not.
type boot struct {
	on, paused, registered bool
	// busyUntil is when the kubelet can start pods.
	busyUntil  time.Time
	processes  []*process
	containers map[types.UID]*container
	pod        *etcdPod
	// slowing stops and continues processes. gateway stands for the API server's connections to this member.
	slowing, gateway *process
	served           time.Time
}

func (w *world) host(name string) *host {
	return facts.First(w.hosts, func(h *host) bool { return h.name == name && !h.destroyed })
}

func (w *world) hostAt(address string) *host {
	return facts.First(w.hosts, func(h *host) bool { return h.address == address })
}

func (w *world) newHost(name, role string) *host {
	h := &host{world: w, name: name, role: role}
	for _, f := range w.families() {
		address := netip.MustParsePrefix(f.machines).Addr()
		for range 10 + len(w.hosts) {
			address = address.Next()
		}
		h.addresses = append(h.addresses, address)
	}
	h.address, w.hosts = h.addresses[0].String(), append(w.hosts, h)
	h.power(!w.heldOff[name])
	return h
}

func (h *host) power(on bool) {
	if on != h.on {
		h.At(h.address).Kill()
		for _, p := range h.processes {
			p.kill()
		}
		h.boot = boot{on: on, busyUntil: time.Now().Add(about(3 * time.Second)), containers: map[types.UID]*container{}}
	}
}

func (h *host) hasKubelet() bool {
	return h.on && !h.paused && !h.kubeletStopped && time.Now().After(h.busyUntil)
}

// checkForGateway cuts the API server's connections to a member that has not answered for a while.
func (h *host) checkForGateway() {
	if h.At(h.address).Serves() && !h.cutOff {
		if h.served = time.Now(); h.gateway == nil {
			h.gateway = h.newProcess()
		}
	} else if time.Since(h.served) > 2*time.Second {
		h.gateway.kill()
		h.gateway = nil
	}
}

// linkTo is the state of the connections that this host makes to a peer port.
func (h *host) linkTo(peer *host) etcd.Link {
	d, damaged := h.damaged[[2]string{h.name, peer.name}]
	flapsDown := d.Every > 0 && time.Duration(time.Now().UnixNano())%d.Every < d.Down
	if h.scenario.Unreliable {
		d.Loss = max(d.Loss, 0.001)
	}
	return etcd.Link{
		Cut: !peer.on || h.cutOff || peer.cutOff || h.peersCutOff || peer.peersCutOff || flapsDown ||
			damaged && h.damaged[[2]string{h.name, peer.name}] == network.Damage{},
		Narrow: d.MaxFrame > 0, Loss: d.Loss, Delay: d.Delay,
	}
}

// raftLink needs a connection in only one direction, and certificates that both ends accept.
func (w *world) raftLink(from, to string) etcd.Link {
	a, b := w.hostAt(from), w.hostAt(to)
	link := a.linkTo(b)
	link.Cut = a != b && (link.Cut && b.linkTo(a).Cut || !a.accepts(b) || !b.accepts(a))
	return link
}

func (w *world) act(r control.Request) error {
	w.log("fault", r.Action, r.Name, r.Peer)
	if r.Operation == control.Operator {
		d := api.Get[appsv1.Deployment](w.store, operatorNamespace, "etcd-operator").DeepCopy()
		d.Spec.Replicas = new(map[string]int32{"stop": 0, "start": 1}[r.Action])
		w.store.Put(d)
		return nil
	}
	act, _ := faults.ActNamed(r.Action)
	h := w.host(r.Name)
	if h == nil && !act.Early {
		return errors.New("there is no host " + r.Name)
	}
	return act.Do(victim{cmp.Or(h, &host{world: w, name: r.Name}), r})
}

// victim implements faults.Host.
type victim struct {
	*host
	request control.Request
}

func (v victim) Start() error          { v.power(true); return nil }
func (v victim) Terminate() error      { v.power(false); return nil }
func (v victim) Destroy() error        { v.destroyed = true; return v.Terminate() }
func (v victim) Partition() error      { v.cutOff = true; return nil }
func (v victim) Heal() error           { v.cutOff = false; return nil }
func (v victim) PartitionPeers() error { v.peersCutOff = true; return nil }
func (v victim) HealPeers() error      { v.peersCutOff = false; return nil }
func (v victim) Pause() error          { return v.Signal("", syscall.SIGSTOP) }
func (v victim) Resume() error         { return v.Signal("", syscall.SIGCONT) }
func (v victim) HealDisk() error       { return v.SlowDisk(0) }
func (v victim) FillDisk() error       { v.full = true; return nil }
func (v victim) FreeDisk() error       { v.full = false; return nil }
func (v victim) StopKubelet() error    { v.kubeletStopped = true; return nil }
func (v victim) StartKubelet() error   { v.kubeletStopped, v.registered = false, false; return nil }
func (v victim) LoseManifest() error   { v.manifest = nil; return nil }
func (v victim) LoseData() error       { v.data = nil; return nil }
func (v victim) HoldBoot() error       { v.heldOff[v.name] = true; return nil }
func (v victim) NewAddress() error     { return errors.ErrUnsupported }
func (v victim) AddAddress() error     { return errors.ErrUnsupported }

func (v victim) SlowDisk(delay time.Duration) error {
	if s := v.At(v.address); s != nil {
		s.SyncTime = delay
	}
	return nil
}

func (v victim) Signal(program string, signal syscall.Signal) error {
	v.slowing.kill()
	if v.pause(program, signal == syscall.SIGSTOP); signal == syscall.SIGKILL {
		v.At(v.address).Kill()
	}
	return nil
}

func (v victim) pause(program string, paused bool) {
	if program == "" {
		v.paused = paused
	}
	if s := v.At(v.address); s != nil {
		s.Paused = paused
	}
}

func (v victim) Slow(program string) error {
	p, stop := v.newProcess(), cmp.Or(v.request.Stop, faults.SlowStop)
	v.slowing.kill()
	v.slowing = p
	go func() {
		for paused := true; p.ctx.Err() == nil; paused = !paused {
			v.Do(func() { v.pause(program, paused && !p.exited) })
			time.Sleep(map[bool]time.Duration{true: stop, false: cmp.Or(v.request.Every, faults.SlowEvery) - stop}[paused])
		}
	}()
	return nil
}

func (v victim) DamageLink(damage network.Damage, bothWays bool) error {
	if v.damaged[[2]string{v.name, v.request.Peer}] = damage; bothWays {
		v.damaged[[2]string{v.request.Peer, v.name}] = damage
	}
	return nil
}

func (v victim) HealLink() error {
	delete(v.damaged, [2]string{v.name, v.request.Peer})
	delete(v.damaged, [2]string{v.request.Peer, v.name})
	return nil
}
