package certificates

import (
	"cmp"
	"slices"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func wait(why reason.Reason, subject, other string) []reason.Finding {
	return []reason.Finding{{Reason: why, Subject: subject, Other: other}}
}

// What is decided about a cluster at rest, after one thing has changed. S1 is its signer; nodes a, b and c have members.
func TestDecide(t *testing.T) {
	const day = 24 * time.Hour
	// due: all certificates end in 390 days, and their signer does not.
	due := func(f *Facts) {
		for i := range f.Leaves {
			f.Leaves[i].Until = now.Add(390 * day)
		}
	}
	// changes: there is a new signer, and everybody trusts it.
	changes := func(f *Facts) {
		f.Newest = stored("S9")
		f.Bundle = append(slices.Clone(f.Bundle), "S9")
		for i := range f.Members {
			f.Members[i].Trusts, f.APIServers[i].Trusts, f.Members[i].Answers = f.Bundle, f.Bundle, facts.True
		}
	}
	// restored: the hosts use S7, which the bundle and the latest revision have by now. The status of API servers is the backup's.
	restored := func(serversTrust ...CA) func(*Facts) {
		return func(f *Facts) {
			f.Bundle = []CA{"S1", "S7"}
			f.Restored = &Restored{CAs: []CA{"S7"}, ServersTrust: serversTrust, Revision: f.Bundle}
		}
	}
	// Only the controller gives these.
	given := map[reason.Reason]bool{reason.ClocksDisagree: true, reason.SecretIsTaken: true, reason.ChangingSigner: true}
	for name, test := range map[string]struct {
		edits []func(*Facts)
		want  Decision
		// serversWait: API servers do not get the bundle yet.
		serversWait bool
	}{
		"nothing has changed": {},
		"restored, and API servers still trust the backup's CA": {
			edits: []func(*Facts){restored("S1", "S7")},
			want:  Decision{RestoreIsTrusted: true},
		},
		"restored, and the latest revision lacks the hosts' CA": {
			edits: []func(*Facts){restored("S1", "S7"), func(f *Facts) { f.Restored.Revision = []CA{"S1"} }},
			want:  Decision{Waits: wait(reason.RestoreWaitsForTrust, "signer", "the latest revision of etcd")},
		},
		"restored, and API servers have dropped the backup's CA": {
			edits: []func(*Facts){restored("S7")},
			want:  Decision{Waits: wait(reason.RestoreWaitsForTrust, "signer", "the API server on node a")},
		},
		"restored, and API servers were not probed": {
			edits: []func(*Facts){restored("S7"), func(f *Facts) { f.Probed, f.APIServerList, f.APIServers = false, facts.Unknown, nil }},
			want:  Decision{NeedsProbe: true, Waits: wait(reason.RestoreWaitsForTrust, "signer", "every API server")},
		},
		"restored, and API servers have restarted, except on a lost node": {
			edits: []func(*Facts){restored("S7"), func(f *Facts) {
				f.APIServers[0].Trusts, f.APIServers[1].Trusts, f.APIServers[2].Lost = f.Bundle, f.Bundle, true
			}},
			want: Decision{RestoreIsTrusted: true},
		},
		"the signer was deleted": {
			edits: []func(*Facts){func(f *Facts) { f.Newest = stored("") }},
			want:  Decision{Make: true},
		},
		"the signer was deleted, and nobody has looked at members": {
			edits: []func(*Facts){func(f *Facts) { f.Newest, f.Probed = stored(""), false }},
			want:  Decision{NeedsProbe: true},
		},
		"the signer was deleted before the installation has ended": {
			edits: []func(*Facts){func(f *Facts) { f.Newest, f.Installed = stored(""), facts.False }},
			want:  Decision{Waits: wait(reason.WaitingForSigner, "signer", "")},
		},
		"the signer was deleted while certificates change to another one": {
			edits: []func(*Facts){func(f *Facts) { f.Newest, f.OtherChanges = stored(""), "other" }},
			want:  Decision{Waits: wait(reason.SignerWaitsForOther, "signer", "other")},
		},
		"the signer was deleted, and a host does not run with the present bundle": {
			edits: []func(*Facts){func(f *Facts) { f.Newest, f.Members[1].Trusts = stored(""), nil }},
			want:  Decision{Waits: wait(reason.SignerWaitsForTrust, "signer", "etcd on node b")},
		},
		"somebody asks for another signer": {
			edits: []func(*Facts){func(f *Facts) { f.Asked = true }},
			want:  Decision{Make: true},
		},
		"the signer ends in 390 days": {
			edits: []func(*Facts){func(f *Facts) { f.Newest.Until = now.Add(390 * day) }},
			want:  Decision{Make: true},
		},
		"the signer has expired, or the clock is wrong": {
			edits: []func(*Facts){func(f *Facts) { f.Newest.Until, f.InUse.Until = now.Add(-day), now.Add(-day) }},
			want:  Decision{Waits: append(wait(reason.SignerNotValid, "signer", ""), wait(reason.RenewalIsLate, "signer", "2025-12-31")...)},
		},
		"the signer's Secret makes no sense": {
			edits:       []func(*Facts){func(f *Facts) { f.Newest = Signer{} }},
			serversWait: true,
		},
		"a certificate is missing while certificates change": {
			edits:       []func(*Facts){changes, func(f *Facts) { f.Leaves[0].Good, f.Leaves[0].Issuer, f.Members[2].Trusts = false, "", []CA{"S1"} }},
			serversWait: true,
			want:        Decision{Issue: map[string]CA{"a": "S1"}, Waits: wait(reason.WaitingForTrust, "signer", "etcd on node c")},
		},
		"a certificate is missing while certificates change, and the former signer is lost": {
			edits: []func(*Facts){changes, func(f *Facts) {
				f.InUse, f.Leaves[0].Good, f.Leaves[0].Issuer, f.Members[1].Trusts = stored(""), false, "", []CA{"S1"}
			}},
			serversWait: true,
			want:        Decision{Waits: append(wait(reason.WaitingForTrust, "signer", "etcd on node b"), wait(reason.CertificateWaitsForTrust, "a", "signer")...)},
		},
		"everybody trusts the new signer": {
			edits:       []func(*Facts){changes},
			serversWait: true,
			want:        Decision{Issue: map[string]CA{"client": "S9", "a": "S9"}},
		},
		"a member has the new CA, and refuses a request": {
			edits:       []func(*Facts){changes, func(f *Facts) { f.Members[1].Answers = facts.False }},
			serversWait: true,
			want:        Decision{Waits: wait(reason.WaitingForTrust, "signer", "etcd on node b")},
		},
		"an API server has not begun with the new CA": {
			edits:       []func(*Facts){changes, func(f *Facts) { f.APIServers[1].Trusts = []CA{"S1"} }},
			serversWait: true,
			want:        Decision{Issue: map[string]CA{"client": "S9"}, Waits: wait(reason.WaitingForTrust, "signer", "the API server on node b")},
		},
		"it is not known which API servers there are": {
			edits:       []func(*Facts){changes, func(f *Facts) { f.APIServerList, f.APIServers = facts.Unknown, nil }},
			serversWait: true,
			want:        Decision{Issue: map[string]CA{"client": "S9"}, Waits: wait(reason.WaitingForTrust, "signer", "every API server")},
		},
		"the next node waits for the last one": {
			edits:       []func(*Facts){changes, func(f *Facts) { f.Leaves[0].Issuer, f.Members[0].Current = "S9", facts.False }},
			serversWait: true,
			want:        Decision{Issue: map[string]CA{"client": "S9"}, Waits: wait(reason.WaitingForServedCertificate, "a", "")},
		},
		"the next node waits for a voter": {
			edits: []func(*Facts){due, func(f *Facts) { f.Members[1].Healthy = false }},
			want:  Decision{Issue: map[string]CA{"client": "S1"}, Waits: wait(reason.CertificatesWaitForVoter, "b", "")},
		},
		"a voter that may be down for its new address goes first": {
			edits: []func(*Facts){func(f *Facts) {
				for i := range f.Leaves {
					f.Leaves[i].Asked, f.Leaves[i].LacksAddress = f.Leaves[i].Node != "", f.Leaves[i].Node != ""
				}
				f.Members[2].Healthy = false
			}},
			want: Decision{Issue: map[string]CA{"c": "S1"}},
		},
		"C7 certificates are due, and a host is off": {
			edits: []func(*Facts){due, func(f *Facts) {
				f.Members[2].Lost, f.Members[2].Healthy, f.Members[2].Current, f.Members[2].Serves = true, false, facts.Unknown, nil
			}},
			want: Decision{Issue: map[string]CA{"client": "S1", "a": "S1"}},
		},
		"a certificate ends with its signer, and would gain nothing": {
			edits: []func(*Facts){due, func(f *Facts) { f.Newest.Until, f.InUse.Until = now.Add(401*day), now.Add(401*day) }},
		},
		"somebody asks for another certificate": {
			edits: []func(*Facts){func(f *Facts) { f.Leaves[1].Asked = true }},
			want:  Decision{Issue: map[string]CA{"b": "S1"}},
		},
		"a certificate has less than a year left": {
			edits: []func(*Facts){func(f *Facts) {
				f.Leaves[1].Until, f.InUse.Until, f.Newest.Until = now.Add(364*day), now.Add(401*day), now.Add(401*day)
			}},
			want: Decision{Issue: map[string]CA{"b": "S1"}, Waits: wait(reason.RenewalIsLate, "b", "2026-12-31")},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCluster(t, 0).facts()
			f.Leaves = slices.SortedFunc(slices.Values(f.Leaves), func(a, b Leaf) int {
				return cmp.Or(cmp.Compare(len(a.Secret), len(b.Secret)), cmp.Compare(a.Secret, b.Secret))
			})
			slices.SortFunc(f.Members, func(a, b Member) int { return int(a.Node[0]) - int(b.Node[0]) })
			slices.SortFunc(f.APIServers, func(a, b APIServer) int { return cmp.Compare(a.Name, b.Name) })
			for _, edit := range test.edits {
				edit(&f)
			}
			if test.want.Issue == nil {
				test.want.Issue = map[string]CA{}
			}
			test.want.Bundle, test.want.ServersGetBundle = f.Bundle, !test.serversWait
			got := Decide(f)
			for _, finding := range got.Waits {
				given[finding.Reason] = true
			}
			if diff := gocmp.Diff(test.want, got); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
			slices.Reverse(f.Leaves)
			slices.Reverse(f.Members)
			slices.Reverse(f.APIServers)
			again := Decide(f)
			if diff := gocmp.Diff(got, again); diff != "" {
				t.Errorf("I7 another order (-want +got):\n%s", diff)
			}
		})
	}
	for _, entry := range reason.Entries {
		if entry.Group == "Certificates" && !given[entry.Reason] {
			t.Errorf("nothing gives %s", entry.Reason)
		}
	}
}

// The former operator ran for a while, changed the signer from S1, and a person dropped S1 since its key was stolen. The copy of
// S1 that this operator left is still there.
func TestACAThatNobodyUsesDoesNotComeBack(t *testing.T) {
	c := newCluster(t, 0)
	f := c.facts()
	f.Newest, f.Bundle = stored("S9"), []CA{"S9"}
	for i := range f.Leaves {
		f.Leaves[i].Issuer = "S9"
	}
	for i := range f.Members {
		f.Members[i].Trusts, f.Members[i].Serves, f.Members[i].Answers = f.Bundle, []CA{"S9"}, facts.True
		f.APIServers[i].Trusts = f.Bundle
	}
	if d := Decide(f); !slices.Equal(d.Bundle, f.Bundle) {
		t.Errorf("trusted are %s", d.Bundle)
	}
}

// All certificates are issued from S2, and somebody empties the bundle. A member that is down may come back with one from S1.
func TestTheCAThatAMemberMayStillPresentStays(t *testing.T) {
	c := newCluster(t, 0)
	f := c.facts()
	former := f.Newest.CA
	f.Newest, f.Bundle = stored("S2"), nil
	for i := range f.Leaves {
		f.Leaves[i].Issuer = "S2"
	}
	f.Members[0].Serves, f.Members[0].Current, f.Members[0].Healthy, f.Members[0].Lost = nil, facts.Unknown, false, true
	for i := range f.Members[1:] {
		f.Members[i+1].Serves = []CA{"S2"}
	}
	if d := Decide(f); !slices.Contains(d.Bundle, former) {
		t.Errorf("trusted are %s, without %s", d.Bundle, former)
	}
}
