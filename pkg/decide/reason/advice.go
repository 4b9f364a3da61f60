package reason

import "strings"

// Nothing is the remedy of a Reason that needs no action and no explanation. It is a code: explain's JSON carries it.
const Nothing = "nothing"

// Loss is what a remedy destroys. The zero value is nothing.
type Loss uint8

// The values of Loss.
const (
	// LosesHost deletes the Machine of a member or node, or its Node if it has no Machine.
	LosesHost Loss = iota + 1
	// LosesMachine deletes a Machine that hosts no member.
	LosesMachine
	// LosesMember removes a member from etcd.
	LosesMember
	// LosesData moves the data directory of a node away.
	LosesData
)

// TargetKind is the kind of object that a remedy destroys.
type TargetKind string

// The values of TargetKind.
const (
	TargetMachine TargetKind = "Machine"
	TargetNode    TargetKind = "Node"
	TargetMember  TargetKind = "Member"
	TargetData    TargetKind = "Data"
)

// Target is the object that a remedy destroys. The zero value is none.
type Target struct {
	Kind TargetKind
	// Name is the name of the Machine or Node, or the hexadecimal ID of the member.
	Name string
	// Via is a node with a healthy voter, where etcdctl can be run; empty if none is known.
	Via string `json:",omitempty"`
	// ClusterAPI is set for a Machine of Cluster API.
	ClusterAPI bool `json:",omitempty"`
}

// Instruction tells an administrator how to destroy the target; it is empty for the zero Target.
func (t Target) Instruction() string {
	var template string
	switch {
	case t.Kind == TargetMachine:
		template = "run `oc delete machines.machine.openshift.io {subject} -n openshift-machine-api --wait=false`"
	case t.Kind == TargetNode:
		template = "run `oc delete node {subject}`"
	case t.Kind == TargetMember && t.Via != "":
		template = "run `oc rsh -n openshift-etcd -c etcdctl etcd-{other} etcdctl member remove {subject}`"
	case t.Kind == TargetMember:
		template = "run `etcdctl member remove {subject}` in a healthy etcd pod"
	case t.Kind == TargetData:
		template = "move /var/lib/etcd/member on node {subject} to a safe place"
	}
	return Finding{Subject: t.Name, Other: t.Via, Advice: Advice{ClusterAPI: t.ClusterAPI}}.Fill(template)
}

// Advice fits the remedy of a Finding to one cluster; decide.Advise fills it in. The zero value destroys nothing, so a
// report that does not ask the filter is still harmless.
type Advice struct {
	// As is the Reason whose remedy fits better than the Finding's own.
	As Reason `json:",omitempty"`
	// NoMachines selects the remedy for a cluster without the Machine API.
	NoMachines bool `json:",omitempty"`
	// ClusterAPI is set if the finding is about a Machine of Cluster API. Commands then name that object.
	ClusterAPI bool `json:",omitempty"`
	// Destroy is what the last resort destroys. It is set only if that is known to be safe.
	Destroy Target `json:",omitzero"`
}

// toClusterAPI turns the commands in a template into those for a Machine of Cluster API.
var toClusterAPI = strings.NewReplacer(
	"machines.machine.openshift.io {subject} -n openshift-machine-api", "machines.cluster.x-k8s.io {subject} -n openshift-cluster-api",
	"machines.machine.openshift.io {other} -n openshift-machine-api", "machines.cluster.x-k8s.io {other} -n openshift-cluster-api",
)

// ShellWord quotes a name for a command that is meant to be pasted. Names in a must-gather can be anything.
func ShellWord(name string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:"
	if strings.Trim(name, plain) == "" {
		return name
	}
	return "'" + strings.ReplaceAll(name, "'", `'\''`) + "'"
}
