package wake

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

func TestTheArgumentsOfReaddress(t *testing.T) {
	members := []database.Member{
		{ID: 1, Name: "a", PeerURLs: []string{"https://[2001:db8::1]:2380"}},
		{ID: 2, Name: "b", PeerURLs: []string{"https://[2001:db8::2]:2380"}},
		{ID: 3, PeerURLs: []string{"https://[2001:db8::3]:2380"}},
	}
	for arguments, want := range map[string]struct {
		a, refusal string
		reused     bool
	}{
		"a=2001:db8::9":               {a: "2001:db8::9"},
		"a=[2001:DB8:0::9]":           {a: "2001:db8::9"},
		"a=2001:db8::1 b=2001:db8::9": {a: "2001:db8::1"},
		"a=2001:db8::2 b=2001:db8::1": {a: "2001:db8::2", reused: true},
		"a=2001:db8::2":               {refusal: "two members would have"},
		"a=2001:db8::8 a=2001:db8::9": {refusal: "named twice"},
		"c=2001:db8::9":               {refusal: `the members are ["a" "b"]`},
		"=2001:db8::9":                {refusal: "no member is named"},
		"a=192.0.2.1":                 {refusal: "same IP family"},
		"2001:db8::9":                 {refusal: "is not NAME=ADDRESS"},
		"a=host.example":              {refusal: "is not NAME=ADDRESS"},
		"a=::":                        {refusal: "is not NAME=ADDRESS"},
	} {
		moved := start.Addresses{Members: map[facts.MemberID]netip.Addr{}}
		all, err := planAddresses(members, strings.Fields(arguments), &moved)
		if want.refusal != "" {
			if err == nil || !strings.Contains(err.Error(), want.refusal) {
				t.Errorf("%s: got %v, want a refusal with %q", arguments, err, want.refusal)
			}
		} else if err != nil || all[1].String() != want.a || all[3].String() != "2001:db8::3" || moved.Reused != want.reused {
			t.Errorf("%s: got %v, %+v, %v", arguments, all, moved, err)
		}
	}
}
