package main

import (
	"fmt"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/hack/rulebook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const reasonsFile = "docs/reasons.md"

const reasonsHead = `# Reasons

<!-- Written by hack/gendocs from pkg/decide/reason; make update. -->

A Reason is a stable word for what the operator does or waits for. Conditions, events, metrics and explanations show it with the sentences below. A finding that lasts longer than its deadline turns Degraded; one that says "at once" is Degraded as soon as it is found.

In the sentences, *subject* is the member, node or Machine that the finding is about, *other* the one that it depends on; *have* and *need* are numbers. In commands they stand in angle brackets. The operator fills them in: a real message has a node name or a revision number there. A last resort destroys something, so it is shown only when a quorum is healthy, the state of every member is known, and no healthy member is affected ([R9.7](rules.md#r9-7)).
`

// render returns the text of reasonsFile.
func render(entries []reason.Entry) string {
	var b strings.Builder
	b.WriteString(reasonsHead)
	group := ""
	for _, e := range entries {
		if e.Group != group {
			group = e.Group
			fmt.Fprintf(&b, "\n## %s\n\n| Reason | rule | meaning | remedy | Degraded |\n| --- | --- | --- | --- | --- |\n", group)
		}
		fmt.Fprintf(&b, "| `%s` | [%s](rules.md#%s) | %s | %s | %s |\n", e.Reason, e.Rule, rulebook.Anchor(string(e.Rule)), readable(e.Message), remedy(e), deadline(e.DegradedAfter))
	}
	return b.String()
}

var placeholders = strings.NewReplacer("{subject}", "*subject*", "{other}", "*other*", "{have}", "*have*", "{need}", "*need*", "|", `\|`)

// inCommands are the placeholders within a command, where Markdown has no emphasis.
var inCommands = strings.NewReplacer("{subject}", "<subject>", "{other}", "<other>", "{have}", "<have>", "{need}", "<need>", "|", `\|`)

func readable(template string) string {
	parts := strings.Split(template, "`")
	for i, part := range parts {
		parts[i] = []*strings.Replacer{placeholders, inCommands}[i%2].Replace(part)
	}
	return strings.Join(parts, "`")
}

// lastResorts are the words for what a last resort destroys.
var lastResorts = map[reason.Loss]string{
	reason.LosesHost:    "delete its Machine, or its Node if it has none",
	reason.LosesMachine: "delete it",
	reason.LosesMember:  "run `etcdctl member remove ID`",
	reason.LosesData:    "move /var/lib/etcd/member to a safe place",
}

func remedy(e reason.Entry) string {
	text := e.Unblock
	if e.WithoutMachines != "" {
		text += ". **Without the Machine API:** " + e.WithoutMachines
	}
	if e.OnClusterAPI != "" {
		text += ". **With Cluster API:** " + e.OnClusterAPI
	}
	if e.Destroys != 0 {
		text += ". **Last resort:** " + strings.Replace(e.LastResort, "{destroy}", lastResorts[e.Destroys], 1)
	}
	return readable(text)
}

// deadline puts Entry.DegradedAfter into words.
func deadline(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d == 0:
		return "never"
	case d == reason.AtOnce:
		return "at once"
	case d == time.Hour:
		return "after 1 hour"
	case d > day && d%day == 0:
		return fmt.Sprintf("after %d days", d/day)
	case d%time.Hour == 0:
		return fmt.Sprintf("after %d hours", d/time.Hour)
	default:
		return fmt.Sprintf("after %d minutes", int(d/time.Minute))
	}
}
