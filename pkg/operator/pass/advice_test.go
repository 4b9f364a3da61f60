package pass

import (
	"crypto/x509"
	"errors"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// The member list is unknown when quorum is lost, and that is the worst time to delete a Machine.
func TestALineThatIsKeptLosesItsAdviceToDelete(t *testing.T) {
	lost := reason.Finding{Reason: reason.MachineNotDeleting, Subject: "node-a", Other: "machine-a"}
	safeText := Sentence(lost)
	lost.Advice.Destroy = reason.Target{Kind: reason.TargetMachine, Name: "machine-a"}
	d := degradedTimers{}
	d.overdueLines(Say(lost), false, epoch)
	if due := d.overdueLines(Say(lost), false, epoch.Add(time.Hour)); len(due) != 1 || !strings.Contains(due[0].Text, "oc delete") {
		t.Errorf("while the facts are known: %+v", due)
	}
	if due := d.overdueLines(nil, true, epoch.Add(2*time.Hour)); len(due) != 1 || due[0].Text != safeText {
		t.Errorf("while they are not: %+v", due)
	}
	if kept := withEarlierLines(nil, []Line{Say(lost)[0].After("first: ")}); kept[0].Text != "first: "+safeText {
		t.Errorf("with a text before it: %+v", kept)
	}
}

func TestOnlyErrorsOfGoDrift(t *testing.T) {
	reset := func(port int) string {
		address := net.IPv4(192, 0, 2, 1)
		return (&net.OpError{Op: "read", Net: "tcp", Source: &net.TCPAddr{IP: address, Port: port}, Addr: &net.TCPAddr{IP: address, Port: 2379}, Err: errors.New("reset")}).Error()
	}
	expired := func(now time.Time) string {
		_, err := (&x509.Certificate{Raw: []byte{1}, NotAfter: epoch}).Verify(x509.VerifyOptions{Roots: x509.NewCertPool(), CurrentTime: now})
		return err.Error()
	}
	for _, pair := range [][2]string{{reset(40001), reset(40002)}, {expired(epoch.Add(time.Hour)), expired(epoch.Add(2 * time.Hour))}} {
		if pair[0] == pair[1] || !SayTheSame(pair[0], pair[1]) {
			t.Errorf("%q and %q should differ only in what drifts", pair[0], pair[1])
		}
	}
	for _, e := range reason.Entries {
		if text := Sentence(reason.Finding{Reason: e.Reason}); volatileText.MatchString(text) {
			t.Errorf("whether %s is written depends on its wording: %s", e.Reason, text)
		}
	}
}
