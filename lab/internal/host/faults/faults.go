package faults

import (
	"errors"
	"fmt"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
)

// A slow host stops for SlowStop of SlowEvery, unless a step says otherwise. That is longer than etcd's heartbeat of 100 ms.
const (
	SlowStop  = 150 * time.Millisecond
	SlowEvery = 200 * time.Millisecond
)

// Hang is the delay of a sync that never ends.
const Hang = time.Hour

// Host is what a fault is done to.
type Host interface {
	Start() error
	Terminate() error
	Destroy() error
	Partition() error
	Heal() error
	PartitionPeers() error
	HealPeers() error
	Pause() error
	Resume() error
	// Slow and Signal are about the processes that run a program, or all if it is empty.
	Slow(program string) error
	Signal(program string, signal syscall.Signal) error
	SlowDisk(delay time.Duration) error
	HealDisk() error
	FillDisk() error
	FreeDisk() error
	StopKubelet() error
	StartKubelet() error
	LoseManifest() error
	LoseData() error
	HoldBoot() error
	NewAddress() error
	AddAddress() error
	// DamageLink and HealLink are about the link to the peer that the request names.
	DamageLink(damage network.Damage, bothWays bool) error
	HealLink() error
}

// Act is a step of scenarios, and an action of `etcdlab host`.
type Act struct {
	Name, Help string
	Do         func(Host) error
	// Early: the host need not exist yet.
	Early bool
	// Link: it is done to the link between the host and a second one, its peer.
	Link bool
}

// CheckPeer returns what is wrong with the peer that is named for the act, or with its absence.
func (a Act) CheckPeer(host, peer string) error {
	switch {
	case a.Link && (peer == "" || peer == host):
		return fmt.Errorf("%s needs a peer: another host than %s", a.Name, host)
	case !a.Link && peer != "":
		return fmt.Errorf("%s takes no peer", a.Name)
	}
	return nil
}

// Effect is what becomes of the host's etcd member meanwhile.
type Effect uint8

// The effects.
const (
	// None: the member runs as before.
	None Effect = iota
	// MayRestart: it runs, but may be started again.
	MayRestart
	// Slow: it answers at times.
	Slow
	// Down: it does not answer.
	Down
)

// Fault is something that harms a host.
type Fault struct {
	Act
	// Undo ends it. Without one, it lasts until another etcd runs on the host.
	Undo   Act
	Effect Effect
	// OnEtcd: it is done to etcd's process, which has to run.
	OnEtcd bool
	// Moves: the host has another address afterwards.
	Moves bool
	// Bearable: the link works well enough, so the verdict knows of no fault.
	Bearable bool
	// Needs is the field that a scenario must set to true for it.
	Needs string
	// Often is how often random walks do it, compared with others; 0 is never.
	Often int
}

// Acts that undo more than one fault.
var (
	start      = Act{Name: "start", Help: "power on", Do: Host.Start}
	resume     = Act{Name: "resume", Help: "undo pause, or slow", Do: Host.Resume}
	resumeEtcd = Act{Name: "resume-etcd", Help: "undo pause-etcd, or slow-etcd", Do: signalEtcd(unix.SIGCONT)}
	healDisk   = Act{Name: "heal-disk", Help: "undo slow-disk, crawl-disk or hang-disk", Do: Host.HealDisk}
	healLink   = Act{Name: "heal-link", Help: "undo any fault of the link, in both directions", Do: Host.HealLink, Early: true, Link: true}
)

// All are the faults of hosts.
var All = []Fault{
	{
		Act:  Act{Name: "terminate", Help: "pull the plug; the disk stays", Do: Host.Terminate},
		Undo: start, Effect: Down, Often: 2,
	},
	{
		Act:    Act{Name: "destroy", Help: "pull the plug and remove the host with its disk", Do: Host.Destroy},
		Effect: Down,
	},
	{
		Act:    Act{Name: "partition", Help: "cut the network", Do: Host.Partition},
		Undo:   Act{Name: "heal", Help: "undo partition", Do: Host.Heal},
		Effect: Down, Often: 3,
	},
	{
		Act:    Act{Name: "partition-peers", Help: "cut etcd off from its peers (port 2380); all else goes on", Do: Host.PartitionPeers},
		Undo:   Act{Name: "heal-peers", Help: "undo partition-peers", Do: Host.HealPeers},
		Effect: Down,
	},
	{
		Act:  Act{Name: "pause", Help: "stop all processes (SIGSTOP)", Do: Host.Pause},
		Undo: resume, Effect: Down, Often: 2,
	},
	{
		Act:  Act{Name: "pause-etcd", Help: "stop etcd alone (SIGSTOP)", Do: signalEtcd(unix.SIGSTOP)},
		Undo: resumeEtcd, Effect: Down, OnEtcd: true, Often: 2,
	},
	{
		Act:  Act{Name: "slow", Help: "stop all processes for 150 ms of every 200 ms", Do: func(h Host) error { return h.Slow("") }},
		Undo: resume, Effect: Slow,
	},
	{
		Act:  Act{Name: "slow-etcd", Help: "stop etcd alone for 150 ms of every 200 ms", Do: func(h Host) error { return h.Slow("etcd") }},
		Undo: resumeEtcd, Effect: Slow, OnEtcd: true, Often: 2,
	},
	{
		Act:  slowDisk("crawl-disk", "add 1.2 s to each sync of the running etcd", 1200*time.Millisecond),
		Undo: healDisk, Effect: Slow, OnEtcd: true, Needs: "fsync", Often: 1,
	},
	{
		Act:  slowDisk("hang-disk", "let no WAL sync of the running etcd finish", Hang),
		Undo: healDisk, Effect: Down, OnEtcd: true, Needs: "fsync", Often: 1,
	},
	{
		Act:  slowDisk("slow-disk", "add 100 ms to each sync of the running etcd", 100*time.Millisecond),
		Undo: healDisk, OnEtcd: true, Needs: "fsync",
	},
	{
		Act:  Act{Name: "fill-disk", Help: "leave 32 MiB on etcd's disk; needs --data-disks", Do: Host.FillDisk},
		Undo: Act{Name: "free-disk", Help: "undo fill-disk", Do: Host.FreeDisk}, Effect: Slow, OnEtcd: true, Needs: "data-disks", Often: 1,
	},
	{
		Act:    Act{Name: "kill-etcd", Help: "kill etcd (SIGKILL); the kubelet starts it again", Do: signalEtcd(unix.SIGKILL)},
		Effect: Down, OnEtcd: true, Often: 2,
	},
	{
		Act:    Act{Name: "stop-kubelet", Help: "kill the kubelet and keep it from starting; containers go on", Do: Host.StopKubelet},
		Undo:   Act{Name: "start-kubelet", Help: "undo stop-kubelet", Do: Host.StartKubelet},
		Effect: MayRestart, Often: 2,
	},
	{
		Act:    Act{Name: "lose-manifest", Help: "delete the manifest of etcd's pod; the operator has to install it again", Do: Host.LoseManifest},
		Effect: Down, OnEtcd: true, Often: 1,
	},
	{
		Act: Act{Name: "lose-data", Help: "delete the member's data and kill etcd; the operator has to repair it", Do: func(h Host) error {
			return errors.Join(h.Signal("etcd", unix.SIGSTOP), h.LoseData(), h.Signal("etcd", unix.SIGKILL))
		}},
		Effect: Down, OnEtcd: true,
	},
	{
		Act:    Act{Name: "new-address", Help: "give the host other IP addresses; one that runs is rebooted for that", Do: Host.NewAddress},
		Effect: Down, Moves: true, Often: 1,
	},
	{
		Act:   Act{Name: "add-address", Help: "give the Node other IP addresses without a reboot; etcd serves on at the old ones", Do: Host.AddAddress},
		Moves: true, Often: 3,
	},
	{
		Act: Act{
			Name: "cut-link", Help: "silently drop all traffic of port 2380 between the host and PEER",
			Do: func(h Host) error { return h.DamageLink(network.Damage{}, true) }, Early: true, Link: true,
		},
		Undo: healLink, Often: 10,
	},
	{
		Act: Act{
			Name: "cut-link-to", Help: "silently drop the host's connections to port 2380 of PEER; those of PEER pass",
			Do: func(h Host) error { return h.DamageLink(network.Damage{}, false) }, Early: true, Link: true,
		},
		Undo: healLink, Often: 4,
	},
	{Act: damageLink("lossy-link", "drop 30 % of the packets", network.Damage{Loss: 0.3}), Undo: healLink, Often: 3},
	{Act: damageLink("narrow-link", "drop the frames above 1,400 bytes", network.Damage{MaxFrame: 1400}), Undo: healLink, Often: 2},
	{Act: damageLink("slow-link", "add 700 ms each way to the packets", network.Damage{Delay: 700 * time.Millisecond}), Undo: healLink, Often: 2},
	{
		Act:  damageLink("flap-link", "drop, for 5 s of every 15 s, all packets", network.Damage{Down: 5 * time.Second, Every: 15 * time.Second}),
		Undo: healLink, Often: 2,
	},
	{
		Act:  damageLink("poor-link", "drop 1 %, and add 15 ms each way to the rest, of the packets", network.Damage{Loss: 0.01, Delay: 15 * time.Millisecond}),
		Undo: healLink, Bearable: true,
	},
	{
		Act:  Act{Name: "hold-boot", Help: "keep the host that the cloud makes for a Machine to come powered off, until start", Do: Host.HoldBoot, Early: true},
		Undo: start,
	},
}

func slowDisk(name, help string, delay time.Duration) Act {
	return Act{Name: name, Help: help + "; needs strace and --fsync", Do: func(h Host) error { return h.SlowDisk(delay) }}
}

func damageLink(name, help string, damage network.Damage) Act {
	return Act{
		Name: name, Help: help + " of port 2380 between the host and PEER",
		Do: func(h Host) error { return h.DamageLink(damage, true) }, Early: true, Link: true,
	}
}

func signalEtcd(signal syscall.Signal) func(Host) error {
	return func(h Host) error { return h.Signal("etcd", signal) }
}

// Named returns the fault that an act of that name does or, if undone is set, undoes;
// nil if there is none. Of several that one act undoes it is the first.
func Named(name string) (f *Fault, undone bool) {
	if name == "" {
		return nil, false
	}
	for i := range All {
		switch name {
		case All[i].Name:
			return &All[i], false
		case All[i].Undo.Name:
			return &All[i], true
		}
	}
	return nil, false
}

// ActNamed returns the act of that name, which does a fault or undoes one.
func ActNamed(name string) (act Act, found bool) {
	f, undone := Named(name)
	switch {
	case f == nil:
		return Act{}, false
	case undone:
		return f.Undo, true
	}
	return f.Act, true
}

// Acts are all acts, each once.
func Acts() []Act {
	var acts []Act
	seen := map[string]bool{"": true}
	for _, f := range All {
		for _, act := range []Act{f.Act, f.Undo} {
			if !seen[act.Name] {
				seen[act.Name] = true
				acts = append(acts, act)
			}
		}
	}
	return acts
}

// OperatorFault is something that harms the operator. Each counts as the operator being down.
type OperatorFault struct {
	// Undo names the act that ends it. Without one, it lasts until another operator runs.
	Name, Undo, Help string
	// Signal and UndoSignal go to the operator's process, unless they are 0.
	Signal, UndoSignal syscall.Signal
	// Holds: the lab starts no operator meanwhile. Cuts: it cuts the way to the API server.
	Holds, Cuts bool
	// Often is as in Fault.
	Often int
}

// OnOperator are the faults of the operator.
var OnOperator = []OperatorFault{
	{Name: "kill", Help: "kill it (SIGKILL); the lab starts it again", Signal: unix.SIGKILL, Often: 2},
	{Name: "restart", Help: "end it (SIGTERM); the lab starts it again", Signal: unix.SIGTERM, Often: 1},
	{Name: "pause", Undo: "resume", Help: "stop its process (SIGSTOP)", Signal: unix.SIGSTOP, UndoSignal: unix.SIGCONT, Often: 2},
	{Name: "stop", Undo: "start", Help: "end it (SIGTERM) and keep it from starting", Signal: unix.SIGTERM, Holds: true, Often: 1},
	{Name: "partition", Undo: "heal", Help: "cut it off from the API server, so that it loses its lease; it still reaches etcd", Cuts: true, Often: 1},
}

// NamedOnOperator is Named for the faults of the operator.
func NamedOnOperator(name string) (f *OperatorFault, undone bool) {
	for i, f := range OnOperator {
		if name != "" && (name == f.Name || name == f.Undo) {
			return &OnOperator[i], name == f.Undo
		}
	}
	return nil, false
}
