package observe

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// R5.3, R9.1
func TestArrivingBytesAreProgressAndTheirFigureChangesSlowly(t *testing.T) {
	now := time.Unix(1e9, 0)
	memory, pass := NewMemory(func() time.Time { return now }), passWithOneMember()
	pass.Etcd.Members[0].Learner = true
	has := func(bytes int64) Host {
		return Host{Status: facts.HostStatus{Transfer: facts.Transfer{ReceivedBytes: bytes}}}
	}
	for i, step := range []struct {
		host    Host
		shown   int64
		stalled time.Duration
	}{
		{has(0), 0, 0}, {has(0), 0, 10 * time.Second},
		{has(1), 1, 0}, {has(2), 1, 0}, {has(3), 3, 0}, {Host{Error: "timeout"}, 3, 0}, {has(0), 0, 10 * time.Second},
		{has(2), 2, 0}, {has(0), 0, 10 * time.Second},
		{has(2), 0, 20 * time.Second}, {has(4), 4, 0},
	} {
		now, pass.Etcd.Hosts = now.Add(10*time.Second), map[facts.NodeName]Host{"n": step.host}
		if s, _ := Snapshot(pass, memory); s.Members[0].Transfer.ReceivedBytes != step.shown || s.Members[0].StalledFor != step.stalled {
			t.Errorf("pass %d: got %+v", i, s.Members[0])
		}
	}
	pass.Etcd.Hosts, pass.Objects.Members = nil, Found(&corev1.ConfigMap{Data: map[string]string{"b": `{"transfer":{"receivedBytes":7}}`}})
	if m := convert(pass).Members[0]; m.Transfer.ReceivedBytes != 7 || m.StalledFor != 0 {
		t.Errorf("in a must-gather: got %+v", m)
	}
}
