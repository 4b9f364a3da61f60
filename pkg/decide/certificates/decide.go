package certificates

import (
	"cmp"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Decision is what may happen now.
type Decision struct {
	// NeedsProbe: the answer rests on members or API servers, and nobody has probed them.
	NeedsProbe bool
	// Make: a new signer takes the place of Newest.
	Make bool
	// MarkInUse: Newest takes the place of InUse. That comes before anything is issued.
	MarkInUse bool
	// Bundle has the CAs that are to be trusted.
	Bundle []CA
	// ServersGetBundle: API servers get the bundle.
	ServersGetBundle bool
	// Issue names, by Secret, the signer of each certificate that is issued now.
	Issue map[string]CA
	// RestoreIsTrusted: the restored certificates and bundles may reach the hosts.
	RestoreIsTrusted bool
	// Waits says what waits, and for what.
	Waits []reason.Finding
}

// Decide says what may happen now.
//
// A new signer takes these steps, each of which can be seen in what is stored and in who trusts whom:
//
//  1. It is made, and its CA enters the bundle. So each member restarts once.
//  2. Once every member trusts it, clients get certificates from it. With theirs, API servers get the bundle, so that they begin
//     anew only once.
//  3. Once every API server trusts it as well, members get certificates from it: one node after the other. Whatever is missing
//     meanwhile is issued from the signer that everybody trusted before.
//  4. When all serve the new certificates, it is the signer in use.
//
// A CA that nobody needs leaves the bundle with a later change: a change for its own sake would restart every member.
func Decide(f Facts) Decision {
	// In this order nothing depends on another one (invariant I7).
	f.Leaves = slices.SortedFunc(slices.Values(f.Leaves), func(a, b Leaf) int { return cmp.Or(cmp.Compare(a.Node, b.Node), cmp.Compare(a.Secret, b.Secret)) })
	f.Members = slices.SortedFunc(slices.Values(f.Members), func(a, b Member) int { return cmp.Compare(a.Node, b.Node) })
	f.APIServers = slices.SortedFunc(slices.Values(f.APIServers), func(a, b APIServer) int { return cmp.Compare(a.Name, b.Name) })
	p := draft{Facts: &f, Decision: Decision{Issue: map[string]CA{}}}
	p.trusted = p.trustedByAll()
	p.judgeHolds()
	p.judgeSigner()
	p.judgeBundle()
	p.replaceBad()
	p.change()
	p.judgeSignerInUse()
	p.judgeServers()
	p.judgeRestored()
	p.judgeAge()
	return p.Decision
}

// draft is one decision in the making.
type draft struct {
	*Facts
	Decision
	// trusted is the signer that everybody trusts; nobody has to be asked about it.
	trusted Signer
}

func (p *draft) wait(why reason.Reason, subject, other string) {
	if f := (reason.Finding{Reason: why, Subject: subject, Other: other}); !slices.Contains(p.Waits, f) {
		p.Waits = append(p.Waits, f)
	}
}

// trustedByAll: no member gets a certificate from a signer before everybody trusts it, so the first one proves that. A client's
// proves less: API servers may not trust its signer yet. Of two such signers the older one counts until all have changed.
func (p *draft) trustedByAll() Signer {
	issued := func(is func(*Leaf) bool) bool {
		return slices.ContainsFunc(p.Leaves, func(l Leaf) bool { return l.Issuer != "" && is(&l) })
	}
	switch {
	case p.InUse.Stored.Holds() && (issued(func(l *Leaf) bool { return l.Issuer == p.InUse.CA }) || !issued(func(*Leaf) bool { return true })):
		return p.InUse
	case p.Newest.Stored.Holds() && (issued(func(l *Leaf) bool { return l.Issuer == p.Newest.CA && l.Node != "" }) || p.trustsNobodyElse()):
		return p.Newest
	}
	return Signer{}
}

// trustsNobodyElse: Newest is the first signer.
func (p *draft) trustsNobodyElse() bool {
	return !slices.ContainsFunc(append(p.needed(), p.Facts.Bundle...), func(ca CA) bool { return ca != p.Newest.CA })
}

func (p *draft) valid(s Signer) bool {
	return s.Stored.Holds() && !p.Now.Add(Skew).Before(s.From) && p.Now.Before(s.Until)
}

func (p *draft) endsSoon(t time.Time) bool { return t.Sub(p.Now) < RenewBefore }

// judgeSigner decides whether a new signer is made (rule R14.3).
func (p *draft) judgeSigner() {
	missing := p.Newest.Stored.Fails()
	switch {
	case p.Newest.Stored == facts.Unknown:
		return
	case !missing && p.Newest.CA != p.InUse.CA:
		// It is new itself, or has no copy yet.
		return
	case !missing && !p.Asked && !p.endsSoon(p.Newest.Until):
		return
	case !p.Installed.Holds():
		if missing {
			p.wait(reason.WaitingForSigner, p.Secret, "")
		}
		return
	case missing && len(p.Facts.Bundle) == 0 && len(p.needed()) == 0:
		p.Make = true
		return
	case p.trusted.Stored.Holds() && !p.valid(p.trusted):
		// Either the clocks are wrong, or members have ceased to speak with each other.
		return
	case p.rotationIsHeld():
		return
	case p.OtherChanges != "":
		p.wait(reason.SignerWaitsForOther, p.Secret, p.OtherChanges)
		return
	}
	if !p.probedMembers() {
		return
	}
	if late := p.firstWithout(p.Facts.Bundle, true); late != "" {
		p.wait(reason.SignerWaitsForTrust, p.Secret, late)
		return
	}
	p.Make = true
}

// probedMembers reports whether all members were probed. It asks for a probe if there was none.
func (p *draft) probedMembers() bool {
	p.NeedsProbe = !p.Probed
	if p.Probed && !p.MemberList.Holds() {
		p.wait(reason.MemberListUnknown, "", "")
	}
	return p.Probed && p.MemberList.Holds()
}

// firstWithout names the first who does not run with a bundle that has all of these; nobody, if that is empty.
func (p *draft) firstWithout(all []CA, servers bool) string {
	for i := range p.Members {
		if !hasAll(p.Members[i].Trusts, all) {
			return etcdOn(&p.Members[i])
		}
	}
	if !servers {
		return ""
	}
	if !p.APIServerList.Holds() {
		return "every API server"
	}
	return facts.First(p.APIServers, func(server APIServer) bool { return !hasAll(server.Trusts, all) }).Name
}

func etcdOn(m *Member) string { return "etcd on node " + string(m.Node) }

func hasAll(trusted, all []CA) bool {
	return !slices.ContainsFunc(all, func(ca CA) bool { return !slices.Contains(trusted, ca) })
}

// judgeBundle adds each CA that somebody needs, and only together with that drops those that nobody does: each change restarts
// every member (invariant I13).
func (p *draft) judgeBundle() {
	needed := p.needed()
	// Another operator may have changed the signer meanwhile, and left the copy of the former one.
	if former := p.InUse.CA; former != "" && former != p.Newest.CA && !slices.Contains(append(p.presented(), p.Facts.Bundle...), former) &&
		p.probedMembers() && p.allKnown() {
		needed = slices.DeleteFunc(needed, func(ca CA) bool { return ca == former })
	}
	p.Decision.Bundle = p.Facts.Bundle
	if hasAll(p.Facts.Bundle, needed) {
		return
	}
	unused := slices.DeleteFunc(slices.Clone(p.Facts.Bundle), func(ca CA) bool { return slices.Contains(needed, ca) })
	if len(unused) > 0 && p.probedMembers() && p.allKnown() {
		unused = nil
	}
	p.Decision.Bundle = append(unused, needed...)
}

// needed are the CAs of both signers, and those from which anybody has a certificate, as far as that is known. A member that is down
// may have one from the signer in use.
func (p *draft) needed() []CA {
	needed := append(p.presented(), p.Newest.CA, p.InUse.CA)
	slices.Sort(needed)
	return slices.DeleteFunc(slices.Compact(needed), func(ca CA) bool { return ca == "" })
}

// presented are the CAs from which anybody is known to have a certificate.
func (p *draft) presented() (all []CA) {
	for i := range p.Leaves {
		all = append(all, p.Leaves[i].Issuer)
	}
	for i := range p.Members {
		all = append(all, p.Members[i].Serves...)
	}
	if p.Restored != nil {
		all = append(all, p.Restored.CAs...)
	}
	return all
}

// allKnown: it is known what each member serves, and everybody runs with the present bundle. So API servers have the present
// certificate, if there is one.
func (p *draft) allKnown() bool {
	return p.firstWithout(p.Facts.Bundle, true) == "" &&
		!slices.ContainsFunc(p.Leaves, func(l Leaf) bool { return l.Issuer == "" }) &&
		!slices.ContainsFunc(p.Members, func(m Member) bool { return m.Started && (len(m.Serves) == 0 || slices.Contains(m.Serves, "")) })
}

// replaceBad issues at once what is missing or of no use: nobody is better off without it.
func (p *draft) replaceBad() {
	for _, s := range []Signer{p.Newest, p.trusted} {
		if s.Stored.Holds() && !p.valid(s) {
			p.wait(reason.SignerNotValid, p.Secret, "")
		}
	}
	for i := range p.Leaves {
		leaf := &p.Leaves[i]
		switch {
		case leaf.Good:
		case p.valid(p.trusted):
			p.Issue[leaf.Secret] = p.trusted.CA
		case p.valid(p.Newest) && p.trustsNewest(leaf.Node != ""):
			p.Issue[leaf.Secret] = p.Newest.CA
		default:
			p.wait(reason.CertificateWaitsForTrust, leaf.Secret, p.Secret)
		}
	}
}

// change replaces good certificates: clients' at any time, members' one node after the other (rule R14.4).
func (p *draft) change() {
	var node facts.NodeName
	first := p.downWithNewAddress()
	for i := range p.Leaves {
		leaf := &p.Leaves[i]
		if !leaf.Good || leaf.Node != "" && leaf.Node != cmp.Or(node, first, leaf.Node) {
			continue
		}
		from := p.successor(leaf)
		if from == "" || p.renewalIsHeld(leaf) {
			continue
		}
		if leaf.Node != "" && node == "" {
			if !p.probedMembers() || p.othersChange(leaf.Node) {
				return
			}
			node = leaf.Node
		}
		p.Issue[leaf.Secret] = from
	}
}

// downWithNewAddress returns a node whose voter its peers may refuse until it has a new certificate; empty if there is none.
// The nodes before it would wait for that voter for ever.
func (p *draft) downWithNewAddress() facts.NodeName {
	for i := range p.Leaves {
		leaf := &p.Leaves[i]
		isDown := func(m Member) bool { return m.Node == leaf.Node && m.Started && !m.Healthy && !m.Lost }
		if leaf.Good && leaf.LacksAddress && slices.ContainsFunc(p.Members, isDown) {
			return leaf.Node
		}
	}
	return ""
}

// successor returns the signer that a good certificate should be replaced from; empty if it should not, or not yet.
func (p *draft) successor(leaf *Leaf) CA {
	if p.valid(p.Newest) && leaf.Issuer != p.Newest.CA && p.trustsNewest(leaf.Node != "") {
		return p.Newest.CA
	}
	if p.valid(p.trusted) && (leaf.Asked || p.endsSoon(leaf.Until) && p.trusted.Until.Sub(leaf.Until) > minGain) {
		return p.trusted.CA
	}
	return ""
}

// trustsNewest: each member has proved that it trusts the new signer, and each API server runs with its CA, if that matters
// (invariant I13).
func (p *draft) trustsNewest(servers bool) bool {
	if !p.probedMembers() {
		return false
	}
	late := p.firstWithout([]CA{p.Newest.CA}, servers)
	if i := slices.IndexFunc(p.Members, func(m Member) bool { return m.Started && !m.Answers.Holds() }); late == "" && i >= 0 {
		late = etcdOn(&p.Members[i])
	}
	if late != "" {
		p.wait(reason.WaitingForTrust, p.Secret, late)
	}
	return late == ""
}

// othersChange: another node has not taken its new certificates yet, or its voter is not healthy. Nobody waits for a node that
// is lost.
func (p *draft) othersChange(node facts.NodeName) bool {
	for i := range p.Leaves {
		if leaf := &p.Leaves[i]; leaf.Node != "" && leaf.Node != node && !leaf.Good {
			// It is issued in this pass.
			p.wait(reason.WaitingForServedCertificate, string(leaf.Node), "")
			return true
		}
	}
	for i := range p.Members {
		switch m := &p.Members[i]; {
		case m.Node == node || m.Lost || !m.Started:
		case !m.Current.Holds():
			p.wait(reason.WaitingForServedCertificate, string(m.Node), "")
			return true
		case !m.Healthy:
			p.wait(reason.CertificatesWaitForVoter, string(m.Node), "")
			return true
		}
	}
	return false
}

// judgeSignerInUse: the newest signer is the one in use when nobody has a certificate from another one.
func (p *draft) judgeSignerInUse() {
	if !p.Newest.Stored.Holds() || p.Newest.CA == p.InUse.CA || p.trusted.CA != p.Newest.CA {
		return
	}
	if p.InUse.Stored.Fails() {
		p.MarkInUse = true
		return
	}
	if slices.ContainsFunc(p.Leaves, func(l Leaf) bool { return l.Issuer != p.Newest.CA }) || !p.probedMembers() {
		return
	}
	for i := range p.Members {
		if m := &p.Members[i]; m.Started && !m.Current.Holds() {
			p.wait(reason.WaitingForServedCertificate, string(m.Node), "")
			return
		}
	}
	p.MarkInUse = true
}

// judgeServers: API servers get a CA together with a certificate from its signer. So they begin anew only once, and whoever trusts
// the newest signer presents nothing older. If that signer was deleted, the next one waits for them.
func (p *draft) judgeServers() {
	p.ServersGetBundle = p.Newest.Stored.Fails() || p.Newest.Stored.Holds() && !slices.ContainsFunc(p.Leaves, func(l Leaf) bool { return l.Node == "" && l.Issuer != p.Newest.CA })
}

// judgeAge reports what should have been renewed long ago (rule R14.7). Certificates expire with their signer at the latest, so if
// the signer is late, it reports only the signer.
func (p *draft) judgeAge() {
	late := func(secret string, until time.Time) bool {
		if until.Sub(p.Now) >= Spare {
			return false
		}
		p.wait(reason.RenewalIsLate, secret, until.UTC().Format(time.DateOnly))
		return true
	}
	if p.trusted.Stored.Holds() && late(p.Secret, p.trusted.Until) {
		return
	}
	for i := range p.Leaves {
		if leaf := &p.Leaves[i]; leaf.Good {
			late(leaf.Secret, leaf.Until)
		}
	}
}
