package pass

import (
	"encoding/json"
	"fmt"
	"io"
	"regexp"

	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// recorder writes each pass as one line of JSON.
type recorder struct {
	to io.Writer
	// broken: the last line may have been written in part.
	broken bool
}

// write logs the first failure of several in a row: a record that cannot be written holds nothing up.
func (r *recorder) write(logger klog.Logger, d *decide.Decisions) {
	if r.to == nil {
		return
	}
	line, err := json.Marshal(d)
	if err == nil {
		line = append(withRules(line), '\n')
		if r.broken {
			line = append([]byte{'\n'}, line...)
		}
		_, err = r.to.Write(line)
	}
	if err != nil && !r.broken {
		logger.Error(err, "Passes are not recorded")
	}
	r.broken = err != nil
}

var reasonField = regexp.MustCompile(`"Reason":"(\w+)"`)

// withRules adds to each Reason the rule that it belongs to, for readers that do not have the table of Reasons. A quoted name
// followed by a colon is always a field: within a text, quotes are escaped.
func withRules(line []byte) []byte {
	return reasonField.ReplaceAllFunc(line, func(field []byte) []byte {
		rule := reason.Finding{Reason: reason.Reason(reasonField.FindSubmatch(field)[1])}.Rule()
		return fmt.Appendf(nil, `"Rule":%q,%s`, rule, field)
	})
}
