package report

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/parts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// reason is the text for people about a Reason, with {subject}, {other}, {have}
// and {need} for what differs.
type reason struct{ meaning, remedy string }

// reasons come from docs/reasons.md, since the operator's record leaves sentences out.
// Outside of a checkout there are none, and a Reason is shown as it is.
var reasons = sync.OnceValue(func() map[string]reason {
	repository, err := parts.Repository()
	if err != nil {
		return nil
	}
	document, err := os.ReadFile(filepath.Join(repository, "docs", "reasons.md"))
	if err != nil {
		return nil
	}
	return parseReasons(string(document))
})

// parseReasons reads the rows of the document's tables.
func parseReasons(document string) map[string]reason {
	named := strings.NewReplacer("*subject*", "{subject}", "*other*", "{other}", "*have*", "{have}", "*need*", "{need}", "**", "")
	found := map[string]reason{}
	for line := range strings.Lines(document) {
		cells := strings.Split(strings.Trim(strings.TrimSpace(line), "|"), " | ")
		if len(cells) < 4 {
			continue
		}
		word, isReason := strings.CutPrefix(strings.TrimSpace(cells[0]), "`")
		if word, closed := strings.CutSuffix(word, "`"); isReason && closed {
			found[word] = reason{meaning: named.Replace(cells[2]), remedy: named.Replace(cells[3])}
		}
	}
	return found
}

// sentence says what a finding says, and what unblocks it unless nothing needs to;
// a Reason without a row is shown as it is.
func sentence(f history.Finding) (meaning, remedy string) {
	entry, known := reasons()[f.Reason]
	if !known {
		return f.Brief(), ""
	}
	fill := strings.NewReplacer("{subject}", f.Subject, "{other}", f.Other, "{have}", strconv.Itoa(f.Have), "{need}", strconv.Itoa(f.Need))
	if needsNoAction(f.Reason) {
		return fill.Replace(entry.meaning), ""
	}
	return fill.Replace(entry.meaning), fill.Replace(entry.remedy)
}

// needsNoAction reports whether the operator continues without help, in the
// words of its own document.
func needsNoAction(word string) bool { return reasons()[word].remedy == "nothing" }
