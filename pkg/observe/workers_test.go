package observe

import (
	"fmt"
	"testing"

	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

func TestWhichLabelledNodeGetsKeys(t *testing.T) {
	const keys, worker, notYet = "keys", "worker", "not yet"
	type edit = func(*Pass)
	addresses := func(host int) []corev1.NodeAddress {
		return []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: fmt.Sprintf("192.0.2.1%d", host)}}
	}
	// These add a Machine with the address of node d.
	ofD := func(role, nodeRef string) machinev1beta1.Machine {
		m := machine("machine-d", "Running", nodeRef)
		m.Labels[roleLabel], m.Status.Addresses = role, addresses(3)
		return m
	}
	masterMachine := func(nodeRef string) edit {
		return func(p *Pass) { p.Objects.Machines.Items = append(p.Objects.Machines.Items, ofD("master", nodeRef)) }
	}
	workerMachine := func(nodeRef string) edit {
		return func(p *Pass) {
			p.Objects.OtherMachines.Items = append(p.Objects.OtherMachines.Items, ofD("worker", nodeRef))
		}
	}
	inClusterAPI := func(p *Pass) { p.Objects.ClusterAPIMachines = new(Listed([]machinev1beta1.Machine{ofD("", "d")})) }
	etcdPod := func(ready bool) edit {
		return func(p *Pass) {
			pod := corev1.Pod{ObjectMeta: meta("etcd-d", "app=etcd")}
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: etcdContainer, Ready: ready}}
			p.Objects.Pods.Items = append(p.Objects.Pods.Items, pod)
		}
	}
	member := func(p *Pass) { p.Etcd = three(facts.True, facts.True, facts.True, facts.True) }
	noMemberList := func(p *Pass) { p.Etcd = Etcd{} }
	endpoint := func(p *Pass) {
		p.Objects.Endpoints = Found(&corev1.ConfigMap{Data: map[string]string{"4": "192.0.2.13"}})
	}
	installing := func(p *Pass) { p.Objects.Bootstrap = Absent[corev1.ConfigMap]() }
	unreadMachines := func(p *Pass) { p.Objects.Machines = List[machinev1beta1.Machine]{} }
	unreadWorkers := func(p *Pass) { p.Objects.OtherMachines = List[machinev1beta1.Machine]{} }
	noMachineAPI := func(p *Pass) { p.Objects.Machines.Items = nil }
	for name, test := range map[string]struct {
		edits []edit
		want  string
	}{
		"a master":                        {[]edit{masterMachine("d"), unreadWorkers}, keys},
		"a master that is not linked yet": {[]edit{masterMachine(""), unreadWorkers}, keys},
		"a master whose twin has no role": {[]edit{masterMachine("former"), inClusterAPI}, keys},
		"a worker":                        {[]edit{workerMachine("d")}, worker},
		"a worker that is not linked yet": {[]edit{workerMachine("")}, worker},
		"a worker of Cluster API":         {[]edit{inClusterAPI}, worker},
		"a worker with a lost master's address": {[]edit{workerMachine("d"), func(p *Pass) {
			p.Objects.Machines.Items[0].Status.Addresses = addresses(3)
			p.Etcd.Members = p.Etcd.Members[1:]
		}}, worker},
		"a worker that got a pod earlier":      {[]edit{workerMachine("d"), etcdPod(false)}, worker},
		"the same without a member list":       {[]edit{workerMachine("d"), etcdPod(false), noMemberList}, worker},
		"the same without Machines":            {[]edit{etcdPod(false), unreadMachines}, notYet},
		"the same without workers' Machines":   {[]edit{etcdPod(false), unreadWorkers}, notYet},
		"a worker during the installation":     {[]edit{workerMachine("d"), installing}, worker},
		"a worker that hosts a member":         {[]edit{workerMachine("d"), member}, keys},
		"a worker whose etcd serves alone":     {[]edit{workerMachine("d"), etcdPod(true), noMemberList}, keys},
		"no Machine":                           {nil, notYet},
		"no Machine, after a restore":          {[]edit{etcdPod(false)}, keys},
		"no Machine, during the installation":  {[]edit{installing}, keys},
		"no Machine API":                       {[]edit{noMachineAPI}, keys},
		"unread Machines":                      {[]edit{unreadMachines}, notYet},
		"unread Machines, and an installation": {[]edit{unreadMachines, installing}, keys},
		"unread Machines, and a member":        {[]edit{unreadMachines, member}, keys},
		"nothing read but the endpoints":       {[]edit{unreadMachines, noMemberList, endpoint}, keys},
	} {
		t.Run(name, func(t *testing.T) {
			p := Pass{Etcd: three(facts.True, facts.True, facts.True), Objects: Objects{
				ClusterVersion: clusterVersion(configv1.ClusterVersionCapabilityMachineAPI),
				Bootstrap:      Found(&corev1.ConfigMap{Data: map[string]string{"status": "complete"}}),
				Machines:       Listed[machinev1beta1.Machine](nil), OtherMachines: Listed[machinev1beta1.Machine](nil),
				Nodes: Listed[corev1.Node](nil), Pods: Listed[corev1.Pod](nil),
			}}
			for i, name := range []string{"a", "b", "c", "d"} {
				node := corev1.Node{ObjectMeta: meta(name, ControlPlaneLabels[0]), Status: corev1.NodeStatus{Addresses: addresses(i)}}
				p.Objects.Nodes.Items = append(p.Objects.Nodes.Items, node)
				if name != "d" {
					p.Objects.Machines.Items = append(p.Objects.Machines.Items, machine("machine-"+name, "Running", name))
				}
			}
			for _, edit := range test.edits {
				edit(&p)
			}
			d, got := convert(p).Nodes[3], "none of them"
			switch {
			case d.ControlPlane && !d.KeysWithheld():
				got = keys
			case d.ControlPlane && d.Unconfirmed:
				got = notYet
			case !d.ControlPlane && d.WorkerMachine == "machine-d":
				got = worker
			}
			if got != test.want {
				t.Errorf("got %s, want %s: %+v", got, test.want, d)
			}
		})
	}
}
