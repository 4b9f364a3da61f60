package reason

import (
	"cmp"
	"strconv"
	"strings"
)

// Finding is one sentence of a decision before it is put into words: the Reason and what the sentence is
// about. It holds no message of its own, so that deciding costs little and every report says the same.
type Finding struct {
	Reason Reason
	// Subject is the object that the sentence is about, Other the one that it depends on; empty when there is none.
	Subject, Other string
	// Have and Need are counts or seconds, as the Reason's sentence says.
	Have, Need int
	// Remedy replaces that of the Reason if it is set: the host of a member that is down has said why (rule R12.7).
	Remedy string `json:",omitempty"`
	// Advice fits the remedy to the cluster (rule R9.7).
	Advice Advice `json:",omitzero"`
}

var byReason = func() map[Reason]Entry {
	m := make(map[Reason]Entry, len(Entries))
	for _, e := range Entries {
		m[e.Reason] = e
	}
	return m
}()

// Lookup returns the entry of a Reason; ok is false for a word that is not a Reason.
func Lookup(r Reason) (entry Entry, ok bool) {
	entry, ok = byReason[r]
	return entry, ok
}

// Rule returns the rule that a reader opens to learn why.
func (f Finding) Rule() Rule { return byReason[f.Reason].Rule }

// Message says what is so. It has no relative times, so it changes only when the finding does (rule R9.1).
func (f Finding) Message() string { return f.Fill(byReason[f.Reason].Message) }

// Unblock says what would change it: Nothing when the operator goes on by itself. It advises destroying only what Advice names.
func (f Finding) Unblock() string {
	if f.Remedy != "" {
		return f.Remedy
	}
	entry := byReason[cmp.Or(f.Advice.As, f.Reason)]
	if f.Advice.NoMachines {
		entry.Unblock = cmp.Or(entry.WithoutMachines, entry.Unblock)
	}
	if f.Advice.ClusterAPI {
		entry.Unblock = cmp.Or(entry.OnClusterAPI, entry.Unblock)
	}
	remedy := f.Fill(entry.Unblock)
	if f.Advice.Destroy.Kind != "" {
		remedy += "; " + strings.Replace(entry.LastResort, "{destroy}", f.Advice.Destroy.Instruction(), 1)
	}
	return remedy
}

// Fill puts the fields of f into a sentence as a Message has it, with {subject}, {other}, {have} and {need}. Within a command,
// which stands between backquotes, a name is quoted if a shell would interpret it.
func (f Finding) Fill(template string) string {
	if f.Advice.ClusterAPI {
		template = toClusterAPI.Replace(template)
	}
	parts := strings.Split(template, "`")
	for i, part := range parts {
		subject, other := f.Subject, f.Other
		if i%2 == 1 {
			subject, other = ShellWord(subject), ShellWord(other)
		}
		parts[i] = strings.NewReplacer(
			"{subject}", subject, "{other}", other, "{have}", strconv.Itoa(f.Have), "{need}", strconv.Itoa(f.Need),
		).Replace(part)
	}
	return strings.Join(parts, "`")
}
