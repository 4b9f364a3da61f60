package restore

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func (c Config) checkOverrides() error {
	// RestoreFindsStranger states a fact that only the administrator can know, as --lost does. So --force does not stand for it.
	names := []reason.Reason{reason.RestoreFindsStranger}
	for _, e := range reason.Entries {
		if e.Reason.Is(reason.Overridable) {
			names = append(names, e.Reason)
		}
	}
	slices.Sort(names)
	for _, name := range c.Override {
		if !slices.Contains(names, reason.Reason(name)) {
			return fmt.Errorf("nothing was changed: --override does not take %q, but any of %s", name, names)
		}
	}
	return nil
}

func (c Config) overrides(why reason.Reason) bool {
	return why.Is(reason.Overridable) && (c.Force || slices.Contains(c.Override, string(why)))
}

// refuse notes refusals, and warns of those that are overridden. The checks go on, so that all are reported together.
func (r *restoring) refuse(why ...reason.Finding) {
	for _, f := range why {
		if f.Reason == reason.EncryptionKeyInBackup && r.backup.Replayed {
			const script = "restore-encryption-keys.sh "
			f.Remedy = strings.Replace(f.Unblock(), script, fmt.Sprintf("%s--revision %d ", script, r.contents.Revision), 1)
		}
		if r.overrides(f.Reason) {
			fmt.Fprintf(r.Out, "WARNING: %s.\n", f.Message())
		} else if !slices.Contains(r.refused, f) {
			r.refused = append(r.refused, f)
		}
	}
}

// refusal is an error that lists all findings, with what to do about each; nil if there are none.
func refusal(why []reason.Finding) error {
	if len(why) == 0 {
		return nil
	}
	var lines []string
	last := ""
	for _, f := range why {
		line := fmt.Sprintf("%s: %s", f.Message(), f.Unblock())
		if f.Reason.Is(reason.Overridable) {
			line += fmt.Sprintf(" (to go on anyway: --override %s)", f.Reason)
			last = "\n--force stands for every --override in parentheses"
		}
		lines = append(lines, line)
	}
	return errors.New(strings.Join(lines, "\n") + last)
}
