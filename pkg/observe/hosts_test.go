package observe

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

func TestWhatAHostSaysNowAndWhatItSaidWhenItExited(t *testing.T) {
	says := func(code facts.HostCode) facts.HostStatus {
		status := facts.NewHostStatus(code, "why")
		status.Member = "b"
		return status
	}
	damaged, released := says(facts.HostDataDamaged).TerminationMessage(), facts.SayLostData(0xb, true)
	for name, test := range map[string]struct {
		exited  string
		running bool
		live    facts.HostCode
		want    facts.HostCode
		lost    facts.MemberID
	}{
		"a code":                        {exited: damaged, want: facts.HostDataDamaged, lost: 0xb},
		"the released sentence":         {exited: released, want: facts.HostDataDamaged, lost: 0xb},
		"disabled since":                {exited: damaged, live: facts.HostDisabled, want: facts.HostDisabled},
		"disabled since the sentence":   {exited: released, live: facts.HostDisabled, want: facts.HostDisabled},
		"it runs again":                 {exited: damaged, running: true},
		"it still retries":              {running: true, live: facts.HostDataLost, want: facts.HostDataLost},
		"etcd crashed on a full disk":   {exited: `{"level":"fatal"}`, live: facts.HostDiskFull, want: facts.HostDiskFull},
		"the disk explains the failure": {exited: says(facts.HostStartFailed).TerminationMessage(), live: facts.HostDiskFull, want: facts.HostDiskFull},
		"the full disk is the wrong one": {
			exited: says(facts.HostDataNotMounted).TerminationMessage(), live: facts.HostDiskFull, want: facts.HostDataNotMounted,
		},
	} {
		container := corev1.ContainerStatus{Name: "etcd"}
		container.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{Message: test.exited}
		if test.running {
			container.State.Running = &corev1.ContainerStateRunning{}
		}
		pod := corev1.Pod{ObjectMeta: meta("etcd-n", "app=etcd"), Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{container}}}
		got := convert(Pass{
			Objects: Objects{Nodes: Listed([]corev1.Node{node("n", "192.0.2.1", "node-role.kubernetes.io/master=")}), Pods: Listed([]corev1.Pod{pod})},
			Etcd:    Etcd{Hosts: map[facts.NodeName]Host{"n": {Status: says(test.live)}}},
		}).Nodes[0].Etcd
		if got.Cause != test.want || got.LostData != test.lost || got.DataDamaged != (test.lost != 0) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

// R21.6: a host that stops answering has not recovered.
func TestTheLastWeaknessOfASilentHostStandsForAWindow(t *testing.T) {
	now := time.Unix(1e9, 0)
	memory := NewMemory(func() time.Time { return now })
	says := func(w facts.Weakness) Host {
		return Host{Status: facts.HostStatus{Format: facts.HostStatusFormat, Weakness: w}}
	}
	silent := Host{Error: "timeout"}
	for i, step := range []struct {
		host Host
		want facts.Weakness
	}{
		{says(facts.WeakSlowDisk), facts.WeakSlowDisk}, {silent, facts.WeakSlowDisk}, {silent, ""},
		{says(facts.WeakFullDisk), facts.WeakFullDisk}, {says(""), ""}, {silent, ""},
	} {
		now = now.Add(facts.CarryWindow / 2)
		pass := passWithOneMember()
		pass.Etcd.Hosts = map[facts.NodeName]Host{"n": step.host}
		if s, _ := Snapshot(pass, memory); s.Members[0].Weakness != step.want {
			t.Errorf("pass %d: got %q, want %q", i, s.Members[0].Weakness, step.want)
		}
	}
}

// R21.6: this needs no earlier pass, so it also holds for an operator that has just started.
func TestAMemberWhosePodMayBeStoppingDoesNotCount(t *testing.T) {
	now := time.Unix(1e9, 0)
	memory := NewMemory(func() time.Time { return now })
	for i, want := range []facts.Weakness{facts.WeakSilent, facts.WeakSilent, ""} {
		pass := passWithOneMember()
		pass.Etcd.Hosts = map[facts.NodeName]Host{"n": {Error: "connection refused", Refused: true}}
		if s, _ := Snapshot(pass, memory); s.Members[0].Weak() != want {
			t.Errorf("pass %d: got %q, want %q", i, s.Members[0].Weak(), want)
		}
		now = now.Add(10 * time.Second)
	}
}

func TestWithoutHostsTheOperatorsReportOfAWeaknessCounts(t *testing.T) {
	pass := passWithOneMember()
	pass.Objects.Members = Found(&corev1.ConfigMap{Data: map[string]string{"b": `{"weakness":"FullDisk"}`}})
	if got := convert(pass).Members[0].Weakness; got != facts.WeakFullDisk {
		t.Errorf("got %q", got)
	}
	pass.Etcd.Hosts = map[facts.NodeName]Host{}
	if got := convert(pass).Members[0].Weakness; got != "" {
		t.Errorf("for a host of an earlier release: got %q", got)
	}
	pass.Etcd.Hosts["n"] = Host{Error: "timeout"}
	if got := convert(pass).Members[0].Weakness; got != facts.WeakFullDisk {
		t.Errorf("for a host that does not answer: got %q", got)
	}
}

func passWithOneMember() Pass {
	return Pass{
		Objects: Objects{Nodes: Listed([]corev1.Node{node("n", "192.0.2.1", "node-role.kubernetes.io/master=")})},
		Etcd:    Etcd{MemberList: facts.True, Members: []etcdclient.Member{{ID: 0xb, Name: "n", PeerURLs: []string{"https://192.0.2.1:2380"}}}},
	}
}
