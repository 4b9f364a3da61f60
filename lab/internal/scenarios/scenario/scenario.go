package scenario

import (
	"time"

	"go.yaml.in/yaml/v3"
)

// Scenario is a file that was read.
type Scenario struct {
	// Name is short and without spaces; About says in a sentence what is played.
	Name  string `yaml:"name"`
	About string `yaml:"about"`
	// ControlPlanes and Workers are the hosts to begin with.
	ControlPlanes int `yaml:"control-planes"`
	Workers       int `yaml:"workers"`
	// Arbiters is how many of the ControlPlanes are arbiters, named arbiter-0 and so
	// on; victims are never among them.
	Arbiters int `yaml:"arbiters"`
	// UserProvisioned says that nobody works on Machines: those that there are have
	// never become anything. Hosts are created without one.
	UserProvisioned bool `yaml:"user-provisioned"`
	// IPFamilies are those of all addresses, ipv4 or ipv6 or both, the one that
	// members use first; none is ipv4 alone.
	IPFamilies []string `yaml:"ip-families"`
	// PrivateEtcd keeps the API server's data out of the managed cluster.
	PrivateEtcd bool `yaml:"private-etcd"`
	// Fsync makes etcd wait for the disk, as --fsync does. The faults of slow disks need it.
	Fsync bool `yaml:"fsync"`
	// DataDisks gives each etcd a file system of its own, in memory. The fill-disk fault needs it.
	DataDisks bool `yaml:"data-disks"`
	// MachineSet runs the operator of ControlPlaneMachineSets.
	MachineSet bool `yaml:"machine-set"`
	// ClusterAPI runs the Machine controller of Cluster API. A Machine migrates when its spec.authoritativeAPI changes.
	ClusterAPI bool `yaml:"cluster-api"`
	// APIServerOperator changes nothing: the API servers always follow etcd.
	APIServerOperator bool `yaml:"api-server-operator"`
	// APIServerPods runs an API server on each master, as a static pod behind a load balancer. They connect to the members
	// themselves, get new endpoints and certificates one by one, store below /kubernetes.io, and encrypt.
	APIServerPods bool `yaml:"api-server-pods"`
	// EncryptionControllers gives those API servers their keys through library-go's controllers, and none at first.
	EncryptionControllers bool `yaml:"encryption-controllers"`
	// CertificatesLive is how long etcd's certificates are valid from the lab's beginning
	// on; 0 is as long as usual. The operator is stopped at first: it would renew them.
	CertificatesLive Duration `yaml:"certificates-live"`
	// Bootstrap begins the cluster on a bootstrap host, as the installer does.
	Bootstrap bool `yaml:"bootstrap"`
	// Delayed makes the last control-plane host of the bootstrap host, when that is done.
	Delayed bool `yaml:"delayed"`
	// NextEtcd is the version of etcd in image next-etcd, such as v3.7.4. For a later minor version, the cluster begins
	// with the newest 3.6.
	NextEtcd string `yaml:"next-etcd"`
	// CRDs is the release of OpenShift whose CRDs and feature gates the cluster has: 4.21 (the default), 4.22 or vendored.
	CRDs string `yaml:"crds"`
	// FormerOperator begins with a cluster of the operator that OpenShift ships today. Ours is
	// stopped until a step starts it. In any scenario, command `former-operator come-back IMAGE`
	// plays the way back.
	FormerOperator bool `yaml:"former-operator"`
	// OperatorPod runs the operator as the Deployment of its manifests, with Services and NetworkPolicies. The step `operator`
	// then stops and starts it by scaling, and cannot partition it. Without, the operator is a process beside the hosts.
	OperatorPod bool `yaml:"operator-pod"`
	// OperatorOn is the node that the scheduler prefers for that pod.
	OperatorOn string `yaml:"operator-on"`
	// ShortLease gives that pod a lease of 15 s. A pod of an earlier release otherwise keeps it for over two minutes.
	ShortLease bool `yaml:"short-lease"`
	// DefaultNodeMonitor has the Node of a dead host turn NotReady after Kubernetes' default of 50 s, and not after 16 s.
	DefaultNodeMonitor bool `yaml:"default-node-monitor"`
	// Release is a commit of this repository whose operator installs the cluster. It is image `released`; writing
	// OPERATOR_IMAGE=operator into operator.environment upgrades to the present build. For a pod, edit its Deployment.
	Release string `yaml:"release"`
	// ByHand runs no operator: the steps do its part.
	ByHand bool `yaml:"by-hand"`
	// NeedsLab names what the scenario rests on that is not simulated, if no other field and no step shows it.
	NeedsLab string `yaml:"needs-lab"`
	// Unreliable loses and delays some of the operator's requests, answers and watch events, and some of Raft's packets.
	// Only the simulation can do that.
	Unreliable bool `yaml:"unreliable"`
	// Victims are names for control-plane hosts that the seed chooses, all
	// different; $NAME stands for the host (and its Node and Machine) everywhere.
	Victims []string `yaml:"victims"`
	Load    Load     `yaml:"load"`
	// MaxWriteGap is the longest time that may pass between two acknowledged
	// writes; 0 is any.
	MaxWriteGap Duration `yaml:"max-write-gap"`
	// AnswerWithin is how long a sample waits for a member before it calls it unhealthy; 600 ms if not given.
	// From 2 s on, samples are too far apart to prove anything.
	AnswerWithin Duration `yaml:"answer-within"`
	// MinVoters is the lowest number of voters allowed, where that is not the
	// desired number because the scenario kills some.
	MinVoters int `yaml:"min-voters"`
	// Gone are Machines that must not exist at the end.
	Gone []string `yaml:"gone"`
	// Unfinished says that the scenario does not end with as many healthy voters as
	// desired, each on a Machine that stays; otherwise that is waited for.
	Unfinished bool `yaml:"unfinished"`
	// Alerts must be pending at least, and may fire.
	Alerts []string `yaml:"alerts"`
	// Deadline bounds all steps together.
	Deadline Duration `yaml:"deadline"`
	// Always must hold from the first step to the last.
	Always []Assertion `yaml:"always"`
	Steps  []Step      `yaml:"steps"`
	// Finally must hold after the last step, within a minute.
	Finally []Expression `yaml:"finally"`

	// Source is the text, Chosen the host that each victim's name stands for.
	Source string            `yaml:"-"`
	Chosen map[string]string `yaml:"-"`
}

// Load is what clients do to etcd meanwhile.
type Load struct {
	// Clients is how many there are, each speaking to another member as far as
	// there are enough; 0 is no load.
	Clients int `yaml:"clients"`
	// Writes is how many writes per second all of them try together.
	Writes int `yaml:"writes"`
}

// Assertion is an Expression that must hold all along.
type Assertion struct {
	Name string     `yaml:"name"`
	That Expression `yaml:"that"`
	// Grace is how long it may not hold before that counts.
	Grace Duration `yaml:"grace"`
	Line  int      `yaml:"-"`
}

// Step is one step.
type Step struct {
	Kind string
	Line int
	// Action is a pointer to the kind's type below.
	Action any
}

// The actions. Deadlines that are not given have defaults in package player.
type (
	// Create makes a Machine (Like copies another one's role and zone), a host
	// without a Machine, or any object.
	Create struct {
		Machine string         `yaml:"machine"`
		Host    string         `yaml:"host"`
		Like    string         `yaml:"like"`
		Object  map[string]any `yaml:"object"`
	}
	// Delete asks for the deletion of a Machine or any object, and does not wait.
	Delete struct {
		Machine string    `yaml:"machine"`
		Object  Reference `yaml:"object"`
		// IfExists accepts that there is no such object.
		IfExists bool `yaml:"if-exists"`
	}
	// ForceDelete removes a Machine's finalizers and the Machine; its host stays.
	ForceDelete struct {
		Machine string `yaml:"machine"`
	}
	// Host is an act of package faults.
	Host struct {
		Host string `yaml:"host"`
		// Peer is the other end, for the acts on a link.
		Peer string `yaml:"peer"`
		// IfDrained skips the step unless the host's Node is cordoned and has no pod left to evict.
		IfDrained bool `yaml:"if-drained"`
		// Process and From are another spelling of acts: `pause: {process: etcd}` is pause-etcd, and
		// `partition: {from: peers}` is partition-peers.
		Process string `yaml:"process"`
		From    string `yaml:"from"`
		// Stop and Every make a slow host stop for that long, of that much time.
		Stop  Duration `yaml:"stop"`
		Every Duration `yaml:"every"`
	}
	// Node is done to a Node.
	Node struct {
		Node string `yaml:"node"`
	}
	// Drain cordons a Node and evicts its pods through the API, asking again every
	// Every. Expect is done (default) or refused. In the background the next steps
	// are taken meanwhile, and it is tried for Within, until the Node is uncordoned,
	// and no longer.
	Drain struct {
		Node       string   `yaml:"node"`
		Expect     string   `yaml:"expect"`
		Within     Duration `yaml:"within"`
		Every      Duration `yaml:"every"`
		Background bool     `yaml:"background"`
	}
	// Evict asks once for the eviction of a pod, or of a Node's guard. Expect is
	// done (default) or refused.
	Evict struct {
		Guard     string   `yaml:"guard"`
		Pod       string   `yaml:"pod"`
		Namespace string   `yaml:"namespace"`
		Expect    string   `yaml:"expect"`
		Within    Duration `yaml:"within"`
	}
	// Reboot does what the machine config operator does: cordon, drain, reboot,
	// uncordon.
	Reboot struct {
		Node   string   `yaml:"node"`
		Within Duration `yaml:"within"`
	}
	// Strip removes the operator's hook from a Machine, as the field manager As.
	Strip struct {
		Machine string `yaml:"machine"`
		As      string `yaml:"as"`
	}
	// Fight strips the hook again and again, in the background.
	Fight struct {
		Machine string   `yaml:"machine"`
		As      string   `yaml:"as"`
		Every   Duration `yaml:"every"`
		For     Duration `yaml:"for"`
	}
	// Edit changes install-config (a merge patch of the document inside) or any
	// object (a merge patch, a JSON patch, or a forced server-side apply), as the field manager As. Expect is
	// done (default) or refused. In a patch, @now+1h stands for that time.
	Edit struct {
		InstallConfig map[string]any `yaml:"install-config"`
		Object        Reference      `yaml:"object"`
		Merge         map[string]any `yaml:"merge"`
		JSON          []any          `yaml:"json"`
		Apply         map[string]any `yaml:"apply"`
		// IfExists is as in Delete. With Every, the edit is repeated in the background until the object is gone.
		IfExists    bool     `yaml:"if-exists"`
		Every       Duration `yaml:"every"`
		Subresource string   `yaml:"subresource"`
		As          string   `yaml:"as"`
		Expect      string   `yaml:"expect"`
	}
	// Operator does one of faults.OnOperator, or undoes it. A Run can write
	// variables for its next start, such as IMAGE=next-etcd, to file
	// operator.environment.
	Operator struct {
		Do string `yaml:"do"`
	}
	// Wait returns when Until holds, and fails after Within.
	Wait struct {
		// Objects must exist. Until has them as objects.NAME.
		Objects map[string]Reference `yaml:"objects"`
		Until   Expression           `yaml:"until"`
		Within  Duration             `yaml:"within"`
	}
	// Hold fails unless That holds in every sample for For.
	Hold struct {
		That Expression `yaml:"that"`
		For  Duration   `yaml:"for"`
	}
	// Expect fails unless exactly one of That, Event, Condition, Pass is so, Within that
	// time.
	Expect struct {
		That      Expression    `yaml:"that"`
		Event     WantEvent     `yaml:"event"`
		Condition WantCondition `yaml:"condition"`
		// Pass is a text, such as a Reason, in the operator's record of its passes.
		Pass   string   `yaml:"pass"`
		Within Duration `yaml:"within"`
	}
	// Assert begins an assertion in the middle; Release ends the one of that name.
	Assert struct {
		Assertion `yaml:",inline"`
	}
	// Release ends an assertion.
	Release struct {
		Name string `yaml:"name"`
	}
	// Sleep lets time pass; with From and To the seed chooses how much.
	Sleep struct {
		For  Duration `yaml:"for"`
		From Duration `yaml:"from"`
		To   Duration `yaml:"to"`
	}
	// Run runs a command in the lab, as `etcdlab exec` does, again until it
	// succeeds or Within has passed.
	Run struct {
		Command []string `yaml:"command"`
		Within  Duration `yaml:"within"`
		// OnlyChecks: the command changes nothing in the cluster. The simulation leaves it out, and says so.
		OnlyChecks bool `yaml:"only-checks"`
	}
	// Member is done to a member through etcd's API, as with etcdctl.
	Member struct {
		Member string `yaml:"member"`
	}
	// Fragment leaves that much free space in the database.
	Fragment struct {
		Megabytes int `yaml:"megabytes"`
	}
	// Intercept holds back the operator's requests whose line in the trace matches Request, or with Answer their answers,
	// until a Deliver. It lets the first Skip pass, and returns when it has caught one. Only the simulation can do that.
	Intercept struct {
		Request string `yaml:"request"`
		Answer  bool   `yaml:"answer"`
		Skip    int    `yaml:"skip"`
		// With IfAny, the next step also follows if none has come Within that time.
		Within Duration `yaml:"within"`
		IfAny  bool     `yaml:"if-any"`
	}
	// Deliver lets all that was intercepted arrive, also if the sender has given up or exited. With Lose, none of it does.
	Deliver struct {
		Lose bool `yaml:"lose"`
	}
)

// Reference names an object.
type Reference struct {
	APIVersion string `yaml:"apiVersion"`
	Kind       string `yaml:"kind"`
	Namespace  string `yaml:"namespace"`
	Name       string `yaml:"name"`
}

// WantEvent describes an event; what is empty is not asked.
type WantEvent struct {
	Reason string `yaml:"reason"`
	// Object is KIND/NAME.
	Object   string `yaml:"object"`
	Contains string `yaml:"contains"`
}

// WantCondition describes a condition; what is empty is not asked.
type WantCondition struct {
	// On is etcd (the resource, default) or clusteroperator.
	On       string `yaml:"on"`
	Type     string `yaml:"type"`
	Status   string `yaml:"status"`
	Reason   string `yaml:"reason"`
	Contains string `yaml:"contains"`
}

// Duration is a time span, written as in 90s or 2m.
type Duration time.Duration

// UnmarshalYAML reads it.
func (d *Duration) UnmarshalYAML(node *yaml.Node) error {
	parsed, err := time.ParseDuration(node.Value)
	if err != nil || parsed <= 0 {
		return &Error{Line: node.Line, Text: "want a time span such as 30s or 2m, not " + quote(node.Value)}
	}
	*d = Duration(parsed)
	return nil
}

// Or returns the duration, or other if none was given.
func (d Duration) Or(other time.Duration) time.Duration {
	if d == 0 {
		return other
	}
	return time.Duration(d)
}

// Expectations of Drain, Evict and Edit.
const (
	Done    = "done"
	Refused = "refused"
)
