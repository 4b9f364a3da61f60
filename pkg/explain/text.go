package explain

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"
	"unicode/utf8"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/remedy"
)

// columns is how wide a line is that is wrapped.
const columns = 100

// JSON returns the document as indented JSON. Characters that a terminal would obey are escaped.
func (e *Explanation) JSON() ([]byte, error) {
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(e); err != nil {
		return nil, fmt.Errorf("encode explanation: %w", err)
	}
	var safe bytes.Buffer
	for _, r := range out.String() {
		if r == '\n' || strconv.IsPrint(r) || r > 0xffff {
			safe.WriteRune(r)
		} else {
			fmt.Fprintf(&safe, `\u%04x`, r)
		}
	}
	return safe.Bytes(), nil
}

// Printable makes a string fit for a terminal: one line, and nothing in it that is obeyed instead of shown.
func Printable(s string) string { return facts.Printable(s, math.MaxInt, "") }

// PrintableLines keeps the lines of a text, and shows whatever else a terminal would obey.
func PrintableLines(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = Printable(line)
	}
	return strings.Join(lines, "\n")
}

// String is the sentence, with its rule and Reason.
func (f Finding) String() string { return f.Message + " [" + f.Rule + " " + f.Reason + "]" }

// withRemedy adds to a sentence what a person can do.
func withRemedy(sentence, unblock string) string {
	if what := remedyLine(unblock); what != "" {
		return sentence + "; " + what
	}
	return sentence
}

func remedyLine(unblock string) string {
	if unblock == reason.Nothing || unblock == "" {
		return ""
	}
	if unblock == waitForRestore {
		return "no need to act: " + remedy.MembersRejoin
	}
	return "to unblock: " + unblock
}

// advise writes a finding, and below it the remedy if there is one.
func (p *page) advise(label string, f Finding, unblock string) {
	p.say(label, f.String())
	if what := remedyLine(unblock); what != "" {
		p.say("         ", what)
	}
}

// Text returns the whole document for people.
func (e *Explanation) Text() string {
	p := &page{}
	p.verdict(e)
	p.heading(e)
	p.headline(e)
	if e.growsBack() {
		p.members(e)
		p.warnings(e)
		return p.String()
	}
	p.facts(e)
	p.members(e)
	p.databases(e.Diagnosis)
	p.machines(e)
	if e.rulesApply() {
		p.drains(e)
		p.rollout(e)
		p.refused(e)
	}
	if len(e.Conditions) > 0 && !e.outdatesAdvice() && (len(e.Members) == 0 || slices.ContainsFunc(e.Members, func(m Member) bool { return m.Health == "Unknown" })) {
		// The operator may know more than a directory does.
		p.section("CONDITIONS (what the operator itself reports)")
		for _, c := range e.Conditions {
			p.say("  - ", c.Type+" is "+c.Status+": "+strings.ReplaceAll(c.Message, "\n", "; ")+" ["+c.Reason+"]")
		}
	}
	p.warnings(e)
	if len(e.Assumed) > 0 {
		p.section("ASSUMED")
	}
	for _, a := range e.Assumed {
		p.say("  - ", a)
	}
	return p.String()
}

func (p *page) refused(e *Explanation) {
	if len(e.Refused) > 0 {
		p.section(e.ifOurs("REFUSED"))
	}
	for _, r := range e.Refused {
		p.say("  ", strings.TrimSpace(r.Action+" "+e.subject(&r))+": "+r.Finding.String())
	}
}

func (p *page) warnings(e *Explanation) {
	if len(e.Warnings) > 0 {
		p.section("WARNINGS")
	}
	for _, w := range e.Warnings {
		p.say("  - ", w.Message+" ["+w.Reason+"]")
	}
}

// page is text that is written from top to bottom.
type page struct{ strings.Builder }

func (p *page) section(title string) { p.WriteString("\n" + title + "\n") }

// say writes text behind a first prefix, its further lines behind spaces of the same width.
func (p *page) say(first, text string) {
	line, used := first, utf8.RuneCountInString(first)
	indent, start := min(used, columns/2), used
	for _, word := range unbreakable(Printable(text)) {
		length := utf8.RuneCountInString(word)
		if used > start && used+1+length > columns {
			p.WriteString(line + "\n")
			line, used, start = strings.Repeat(" ", indent), indent, indent
		}
		if used > start {
			line, used = line+" ", used+1
		}
		line, used = line+word, used+length
	}
	p.WriteString(strings.TrimRight(line, " ") + "\n")
}

// table writes rows under a head.
func (p *page) table(head string, rows [][]string) {
	w := tabwriter.NewWriter(p, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "  "+strings.Join(strings.Split(head, ","), "\t"))
	for _, row := range rows {
		for i := range row {
			if row[i] = Printable(row[i]); row[i] == "" {
				row[i] = "-"
			}
		}
		fmt.Fprintln(w, "  "+strings.Join(row, "\t"))
	}
	// A strings.Builder takes everything.
	_ = w.Flush()
}

func (p *page) heading(e *Explanation) {
	at := "at an unknown time"
	if e.ObservedAt != nil {
		at = "at " + e.ObservedAt.Format(time.RFC3339)
	}
	if e.Source == SourceLive {
		p.line("etcd cluster " + orUnknown(e.ClusterID) + ", as its operator sees it; this last changed " + at)
		return
	}
	from := "a directory"
	if e.Source == SourceCluster {
		from = "the running cluster"
	}
	p.line("etcd cluster " + orUnknown(e.ClusterID) + ", judged from " + from + ", as it was " + at)
}

// headline says what happens next, and what is waited for.
func (p *page) headline(e *Explanation) {
	p.WriteByte('\n')
	if !e.rulesApply() {
		if e.Quorum.Held.Fails() {
			p.say("QUORUM   ", e.Quorum.Finding.String())
		}
		p.say("UNKNOWN  ", "what this operator would do is not shown: that requires a consistent member list, known alarms and quorum")
		return
	}
	label := "NEXT     "
	if p.whyStopped(e) {
		label = "WOULD    "
	}
	if q := e.Quorum; !q.Held.Holds() && (e.Facts.MembersKnown || e.Source == SourceLive) {
		p.advise("QUORUM   ", q.Finding, q.Unblock)
	}
	p.restore(e)
	for _, h := range e.Holds {
		p.advise("HOLD     ", h.Finding, h.Unblock)
	}
	if !e.growsBack() {
		p.changes(e, label)
	}
	for _, u := range e.Urgent {
		p.advise("ALSO     ", u.Finding, u.Unblock)
	}
}

// changes says what the operator changes next, and what members and drains wait for.
func (p *page) changes(e *Explanation, label string) {
	m, next := e.Membership, p.nextSteps(e, label)
	if m.Reason == string(reason.MembershipAsExpected) && !e.calm() {
		// Its count of healthy voters knows nothing of the findings.
		m.Message = "the member list needs no change, which does not resolve the findings above"
	}
	waiting := "WAITING  "
	if e.StockOperator {
		waiting = "WOULD    wait: "
	}
	switch {
	case m.Action == "Wait" && m.Reason != string(reason.MembershipAsExpected):
		p.advise(waiting, m.Finding, m.Unblock)
	case m.Action == "Wait" && !next:
		p.say("NOTHING  ", m.Finding.String())
	case m.Action == "Wait":
		p.say("MEMBERS  ", m.Finding.String())
	}
	switch g := e.Guard; {
	case g.Passing != "":
		p.say("DRAINS   ", string(g.Passing))
	case len(g.Holds) > 0 && e.Facts.ManagementState != "" && !e.StockOperator:
		more := ""
		if n := len(g.Holds) - 1; n > 0 {
			more = fmt.Sprintf(", and for %d more (see drains)", n)
		}
		p.say("DRAINS   ", g.Holds[0].Finding.String()+more)
	}
}

// whyStopped says why the operator writes nothing, if that is so.
func (p *page) whyStopped(e *Explanation) bool {
	switch state := e.Facts.ManagementState; {
	case e.OperatorUnknown:
		p.say("UNKNOWN  ", "neither the etcd resource nor an etcd pod was read, so it is not known which operator runs this cluster. "+
			"The rest is what this operator would do and advise")
	case e.StockOperator:
		p.say("STOCK    ", "as far as can be seen, the stock operator runs this cluster. "+
			"The rest is what this operator would do and advise after a takeover")
	case state == "":
		p.say("UNKNOWN  ", "the etcd resource was not read, or is missing, so the operator changes nothing. "+
			"The rest shows what it would do if it is Managed and no install is running [R9.5 R10.1]")
	case Stopped(operatorv1.ManagementState(state)):
		p.say("STOPPED  ", "spec.managementState of the etcd resource is "+string(state)+": the operator changes nothing; the rest shows what it would do otherwise [R9.5]")
		p.say("         ", remedyLine(SetManaged))
	default:
		return e.NotRunning() != ""
	}
	return true
}

// nextSteps says what the operator changes next, and which Machines it no longer holds.
func (p *page) nextSteps(e *Explanation, label string) (said bool) {
	do := func(text string, f Finding, dependsOn []string) {
		said = true
		f.Message = text
		if len(dependsOn) == 0 || e.Facts.ManagementState == "" {
			p.say(label, f.String())
			return
		}
		p.say("DEPENDS  ", f.String()+", unless the missing data changes that:")
		for _, why := range dependsOn {
			p.say("         ", why)
		}
	}
	m := e.Membership
	if m.Action != "Wait" {
		text := m.Message
		if m.PeerURL != "" {
			text += ", peer URL " + string(m.PeerURL)
		}
		if m.MoveLeaderTo != "" {
			text += ", after leadership has moved to " + string(m.MoveLeaderTo)
		}
		do(text, m.Finding, m.DependsOn)
	}
	for _, machine := range e.Machines {
		switch {
		case machine.Action != "None":
			do(machine.Message, machine.Finding, nil)
		case reason.Reason(machine.Reason).Is(reason.PastHook) && len(machine.HeldBy) > 0:
			said = true
			p.say("HELD     ", "Machine "+machine.Name+" is being deleted and etcd no longer blocks that; it is held by: "+machine.held())
		case machine.Reason == string(reason.HookStrippedFromDeletingMachine):
			said = true
			p.say("UNHELD   ", "Machine "+machine.Name+" is deleting without the hook and hosts a member: once its node is drained, its host is shut down "+
				"with the member still in etcd; it is held by: "+machine.held()+" ["+machine.Rule+" "+machine.Reason+"]")
		}
	}
	for _, pod := range e.Guard.Pods {
		if pod.Action == "Create" || pod.Action == "Delete" {
			do(pod.Message, pod.Finding, nil)
		}
	}
	if g := e.Guard; g.Budget == "Set" && g.MinAvailable != nil {
		do(fmt.Sprintf("the PodDisruptionBudget is set to minAvailable %d", *g.MinAvailable), g.Finding, g.DependsOn)
	}
	if e.Rollout.Step != "None" {
		do(e.Rollout.Message, e.Rollout.Finding, nil)
	}
	if n := e.Rollout.Restart; n != nil && n.Allowed {
		do(n.Message, n.Finding, nil)
	}
	return said
}

// held lists what keeps the Machine from going.
func (m *Machine) held() string {
	return cmp.Or(strings.Join(m.HeldBy, "; "), "no hook or budget; its drain or the deletion of its instance is unfinished")
}

func (p *page) facts(e *Explanation) {
	f := e.Facts
	p.section("FACTS")
	desired, voters := "unknown", "unknown"
	if f.DesiredReplicas != nil {
		desired = fmt.Sprintf("%d, from %s", *f.DesiredReplicas, f.DesiredFrom)
	}
	if f.MembersKnown {
		voters = fmt.Sprintf("%d, of which healthy %d; quorum %d; leader %s", f.Voters, f.HealthyVoters, f.Quorum, orUnknown(f.Leader))
	}
	if f.MembersKnown && e.Quorum.Held == facts.Unknown {
		voters = fmt.Sprintf("%d, whose health is not fully known; quorum %d; leader %s", f.Voters, f.Quorum, orUnknown(f.Leader))
	}
	p.say("  replicas wanted   ", desired)
	p.say("  topology          ", orUnknown(f.Topology))
	p.say("  Machine API       ", f.MachineAPI)
	p.say("  voters            ", voters)
	p.say("  bootstrap         ", word(f.BootstrapComplete, "complete", "not complete"))
	p.say("  revisions         ", word(f.RolloutStable, "the latest is rolled out", "being rolled out"))
	p.say("  etcd-endpoints    ", word(f.EndpointsMatch, "matches the voters", "does not match the voters"))
	if f.Backups != "" {
		p.say("  backups           ", string(f.Backups))
	}
	if f.Space != "" {
		p.say("  space             ", string(f.Space))
	}
}

func word(fact facts.Fact, yes, no string) string {
	return map[facts.Fact]string{facts.True: yes, facts.False: no, facts.Unknown: "unknown"}[fact]
}

func orUnknown(s Text) string { return cmp.Or(string(s), "unknown") }

func (p *page) memberTable(e *Explanation) {
	p.section("MEMBERS")
	if len(e.Members) == 0 {
		p.say("  ", "the member list is not known")
	}
	var rows [][]string
	for _, m := range e.Members {
		rows = append(rows, []string{m.label(), m.role(), strings.Join(append([]string{e.healthOf(&m)}, m.Alarms...), " "), string(m.Version), string(m.Node), string(m.Machine)})
	}
	if len(rows) > 0 {
		p.table("NAME,ROLE,HEALTH,VERSION,NODE,MACHINE", rows)
	}
}

func (p *page) members(e *Explanation) {
	p.memberTable(e)
	for _, m := range e.Members {
		if m.Error != "" {
			p.say("  "+Printable(m.label())+": ", string(m.Error))
		}
	}
	p.podTroubles(e, false)
}

// label names a member as findings do.
func (m *Member) label() string {
	id, _ := names.ParseID(m.MemberID)
	addresses, _ := facts.PeerAddresses("", m.PeerURLs)
	named := facts.Member{ID: facts.MemberID(id), Name: m.Name, PeerAddresses: addresses}
	return named.Label()
}

// subject is whom a refusal is about.
func (e *Explanation) subject(r *Refusal) string {
	for _, m := range e.Members {
		if r.MemberID == Text(m.MemberID) && r.Action != "RemoveHook" {
			return m.label()
		}
	}
	if r.Machine != "" && r.Node == "" {
		return string(r.Machine)
	}
	return string(r.Node)
}

func (m *Member) role() string {
	role := facts.StartedRole(!m.Voting, m.Leader)
	if !m.Started {
		role = facts.RoleUnstarted + " " + role
	}
	return string(role)
}

// podTroubles are those of guards, or of etcd pods.
func (p *page) podTroubles(e *Explanation, guards bool) {
	for _, t := range e.PodTroubles {
		if t.Guard == guards {
			p.say("  pod "+Printable(t.Pod)+": ", t.Message)
		}
	}
}

func (p *page) machines(e *Explanation) {
	if len(e.Machines) == 0 {
		return
	}
	p.section("MACHINES")
	var rows [][]string
	for _, m := range e.Machines {
		rows = append(rows, []string{m.Name, string(m.Phase), map[bool]string{true: "yes", false: "no"}[m.Deleting], strings.TrimRight(m.Hook+" "+string(m.HookOwner), " "), string(m.Node)})
	}
	p.table("NAME,PHASE,DELETING,HOOK,NODE", rows)
	for _, m := range e.Machines {
		if m.AuthoritativeAPI != "" {
			p.say("  "+Printable(m.Name)+" has authoritative API: ", m.AuthoritativeAPI)
		}
		for _, t := range m.Troubles {
			p.say("  "+Printable(m.Name)+" says: ", t)
		}
		if m.Deleting {
			p.say("  "+Printable(m.Name)+" is held by: ", m.held())
			p.say("      ", withRemedy(m.Finding.String(), m.Unblock))
		}
	}
}

func (p *page) drains(e *Explanation) {
	g := e.Guard
	p.section(e.ifOurs("DRAINS"))
	if g.Reason == string(reason.SingleReplicaNeedsNoGuard) {
		p.say("  ", g.Message)
		return
	}
	p.say("  budget  ", fmt.Sprintf("minAvailable wanted %s, set %s; disruptions allowed now %s", number(g.MinAvailable), number(g.Current), number(g.DisruptionsAllowed)))
	if g.Passing != "" {
		p.say("          ", string(g.Passing))
	}
	if g.Misshapen {
		p.say("          ", "its spec was changed: until the operator repairs it, it may select the wrong pods and block no drain")
	}
	var rows [][]string
	for _, pod := range g.Pods {
		rows = append(rows, []string{pod.Node, word(pod.Ready, "ready", "not ready"), strings.ToLower(pod.Action), pod.Reason})
	}
	if len(rows) > 0 {
		p.table("GUARD ON NODE,READINESS,ACTION,WHY", rows)
	}
	p.podTroubles(e, true)
	switch {
	case len(g.Spare) > 0 && !e.grave():
		p.say("  ", "one of these nodes may be drained, and the operator then deletes its guard: "+strings.Join(g.Spare, ", ")+
			"; other drains are blocked:")
	case len(g.Holds) > 0:
		p.say("  ", "no node with a guard should be drained now:")
	case e.grave():
		p.say("  ", "drain no control-plane node until the findings above are resolved, whatever the PodDisruptionBudget allows")
	case g.DisruptionsAllowed != nil && *g.DisruptionsAllowed <= 0:
		p.say("  ", "no node with a guard may be drained now: the PodDisruptionBudget's status allows no eviction yet, although the operator would allow one: "+g.Finding.String())
	default:
		var nodes []string
		for _, pod := range g.Pods {
			if pod.mayGo() {
				nodes = append(nodes, pod.Node)
			}
		}
		p.say("  ", "one of these nodes may be drained: "+strings.Join(nodes, ", ")+"; "+g.Finding.String())
	}
	for _, h := range g.Holds {
		p.say("  - ", withRemedy(h.Finding.String(), h.Unblock))
	}
}

func number(n *int) string {
	if n == nil {
		return "unknown"
	}
	return strconv.Itoa(*n)
}

func (p *page) rollout(e *Explanation) {
	r := e.Rollout
	p.section(e.ifOurs("ROLLOUT"))
	say := func(what string, allowed facts.Fact, f Finding, unblock string) {
		if allowed.Holds() {
			unblock = reason.Nothing
		}
		p.say("  "+what+" "+word(allowed, "allowed", "refused")+": ", withRemedy(f.String(), unblock))
	}
	if r.Create.Allowed.Holds() && !e.calm() {
		r.Create.Message = "enough voters answer, but see the findings above first"
	}
	say("new revision", r.Create.Allowed, r.Create.Finding, r.Create.Unblock)
	for _, n := range r.Install {
		say("install on "+Printable(n.Node), facts.Known(n.Allowed), n.Finding, n.Unblock)
	}
	if n := r.Restart; n != nil {
		say("restart of "+Printable(n.Node)+" at its new address", facts.Known(n.Allowed), n.Finding, n.Unblock)
	}
	for _, n := range r.Nodes {
		if n.Target != nil || n.Failed != nil {
			p.say("  "+Printable(n.Node)+" ", n.String())
		}
	}
	if len(r.Install) == 0 && r.Restart == nil && e.Facts.RolloutStable != facts.Unknown {
		p.say("  nothing to install: ", r.Finding.String())
	}
}

// String says which revisions there are, and the first error of one that failed.
func (n *NodeRevision) String() string {
	text := fmt.Sprintf("runs revision %d", n.Current)
	if n.Target != nil {
		text += fmt.Sprintf("; revision %d is being installed", *n.Target)
	}
	f := n.Failed
	if f == nil {
		return text
	}
	text += fmt.Sprintf("; revision %d failed", f.Revision)
	if f.Times > 1 {
		text += fmt.Sprintf(" %d times", f.Times)
	}
	if f.At != nil {
		text += ", last at " + f.At.Format(time.RFC3339)
	}
	if f.Reason != "" {
		text += ": " + string(f.Reason)
	}
	if len(f.Errors) > 0 {
		text += ": " + f.Errors[0]
	}
	return text
}
