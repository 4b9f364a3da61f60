package pass

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"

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
	line, err := withRules(d)
	if err == nil {
		line = append(line, '\n')
		if r.broken {
			line = append([]byte{'\n'}, line...)
		}
		_, err = r.to.Write(line)
	}
	if err != nil && !r.broken {
		logger.Error(err, "Cannot record passes")
	}
	r.broken = err != nil
}

// withRules encodes decisions, and adds to each Reason the rule that it belongs to, for readers that do not have the table of
// Reasons.
func withRules(d *decide.Decisions) ([]byte, error) {
	plain, err := json.Marshal(d)
	if err != nil {
		return nil, err
	}
	// Inside a string, these quotes would be escaped.
	const key = `"Reason":"`
	parts := bytes.Split(plain, []byte(key))
	line := slices.Clone(parts[0])
	for _, part := range parts[1:] {
		if name, _, _ := bytes.Cut(part, []byte(`"`)); len(name) > 0 {
			line = fmt.Appendf(line, `"Rule":%q,`, reason.Finding{Reason: reason.Reason(name)}.Rule())
		}
		line = append(append(line, key...), part...)
	}
	return line, nil
}
