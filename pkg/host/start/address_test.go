package start

import (
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

func TestAHostThatHasMovedDoesNotWaitForItself(t *testing.T) {
	authority := etcdclienttest.NewAuthority(t)
	c := Config{TLS: etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", net.ParseIP("2001:db8::1")), authority)}
	endpoints := []string{URL("2001:db8::1", ClientPort), URL("2001:db8::2", ClientPort)}
	for name, test := range map[string]struct {
		at, other string
		says      bool
	}{
		"it has not moved": {"2001:db8::1", "2001:db8::2", false},
		"it has moved":     {"2001:db8::9", "2001:db8::2", true},
		"two have swapped": {"2001:db8::2", "2001:db8::1", true},
	} {
		s := Situation{Data: Data{Condition: Readable}, PeerURL: URL(test.at, PeerPort)}
		if got := c.otherHosts(endpoints, s.PeerURL); !slices.Equal(got, []string{test.other}) {
			t.Errorf("%s: it asks %v, want %s", name, got, test.other)
		}
		if said := c.sayMoved(s); strings.Contains(said, "has changed to "+test.at) != test.says {
			t.Errorf("%s: it says %q", name, said)
		}
	}
}
