package observe

import (
	"cmp"
	"encoding/json"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Host is the answer of one host on port 9980. A host of an older release has neither Status nor Error.
type Host struct {
	Status facts.HostStatus
	// Error says why there is no answer; it is text for people.
	Error string
	// Refused: nothing listens on the port.
	Refused bool `json:",omitempty"`
}

// convertCause records why etcd does not run on a host, from the state of container etcd and from the host's own answer
// (rule R12.7). A removal rests on the termination message alone: the host exits only after it has retried for a while.
func convertCause(pod *facts.EtcdPod, container *corev1.ContainerStatus, live facts.HostStatus) {
	exited := exitStatus(container)
	status := exited
	switch {
	case live.Code == facts.HostDisabled:
		// An administrator wants this member left alone, whatever its container said before.
		status, exited = live, facts.HostStatus{}
	case exited.Code == "", exited.Code == facts.HostStartFailed && live.Code != "":
		status = live
	}
	pod.Cause, pod.CauseMessage = status.Code, status.Message
	pod.LostData, pod.DataDamaged = exited.LostData()
}

// exitStatus returns what the host said when the container exited. Once it runs again that may be outdated: an administrator may
// have mounted the disk.
func exitStatus(container *corev1.ContainerStatus) facts.HostStatus {
	ended := cmp.Or(container.State.Terminated, container.LastTerminationState.Terminated)
	if ended != nil && container.State.Running == nil {
		return facts.ReadTerminationMessage(ended.Message)
	}
	return facts.HostStatus{}
}

// ReportedWeakness is the part of a member's line in MembersConfigMap that says why it cannot carry the quorum (rule R21.4).
type ReportedWeakness struct {
	Weakness facts.Weakness `json:"weakness,omitempty"`
}

// podStopTime is for how long a host that refuses connections may be stopping its etcd pod. The helper containers exit first,
// and etcd and its guard look healthy for some more seconds. If an install was cancelled too late, nothing else shows that.
const podStopTime = 15 * time.Second

// convertWeaknesses gives each member what its host has measured (rule R21.6). The operator's last report stands for a
// host that does not answer, or is not asked, as in a must-gather.
func (c *conversion) convertWeaknesses() {
	table := c.Objects.Members
	if c.Etcd.Hosts == nil && !table.Exists.Holds() {
		return
	}
	for _, m := range facts.NewView(&c.s).SortedMembers {
		host := c.Etcd.Hosts[cmp.Or(m.NodeName, facts.NodeName(m.Name))]
		var reported ReportedWeakness
		if table.Exists.Holds() && (c.Etcd.Hosts == nil || host.Error != "") {
			// A line that cannot be parsed reports nothing.
			_ = json.Unmarshal([]byte(table.Value.Data[m.ID.String()]), &reported)
		}
		m.Measured, m.Weakness = host.Status.Measures, cmp.Or(c.memory.weakness(m.ID, host), reported.Weakness)
		if host.Refused && c.memory.lasting(refused, m.ID) < podStopTime {
			m.Weakness = cmp.Or(m.Weakness, facts.WeakSilent)
		}
	}
}

// convertDisks gives each member what its host reports about the disk (rules R18.1, R18.5).
func (c *conversion) convertDisks() {
	if len(c.Etcd.Hosts) == 0 {
		return
	}
	view := facts.NewView(&c.s)
	for _, probe := range c.Etcd.Probes {
		m := view.Member(probe.Member)
		if m == nil || probe.Status == nil {
			continue
		}
		m.Syncs = c.Etcd.Hosts[m.NodeName].Status.Syncs
		switch host, asked := c.Etcd.Hosts[m.NodeName]; {
		case host.Status.FreeBytes != nil:
			m.Disk = facts.Disk{Reported: true, FreeBytes: *host.Status.FreeBytes, DatabaseUsedBytes: probe.Status.DatabaseUsed}
		case !asked || host != Host{}:
			m.Disk.Unreadable = true
		}
	}
}
