package objects

import (
	"regexp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// No API marks a custom resource as a one-time request, or says when it is over. Projects do agree on the words.
// Kinds are matched with their capitals, since a FeatureStore is no restore.
var (
	requestKind = regexp.MustCompile(`Restore|(Recovery|Rollback|Backup|Snapshot|Dump|Clone|Import|Export|Upload|Download|` +
		`Migration|Upgrade|Restart|Rebalance|Repair|Switchover|Failover|Job|Run|Task|Workflow|Request|Operation|Action|Session)(Set)?$`)
	// overwritingKind replaces data, and resultKind is over once it is ready.
	overwritingKind = regexp.MustCompile(`(Restore|Recovery|Rollback)(Job|Request|Session|Action)?$`)
	resultKind      = regexp.MustCompile(`(Restore|Backup|Snapshot|Dump|Clone|Rebalance)$`)
	recurringKind   = regexp.MustCompile(`Cron|Schedule|Recurring|Periodic`)

	scheduleField = regexp.MustCompile(`(?i)(schedules?|cron(Expression|Spec)?)$`)
	stateField    = regexp.MustCompile(`(?i)(phase|state|status|result)$`)
	endField      = regexp.MustCompile(`^(completion|completed|finish|finished|end|ended|stopped|termination)(At|Time|Timestamp)?$`)
	endWord       = regexp.MustCompile(`(^|[^a-z])(?i:succe|complete|fail(ed|ure)|error|done|finished|cancel|abort|reject)|` +
		`[a-z](Succe|Complete|Failed|Error|Done|Finished)`)
	readyWord = regexp.MustCompile(`(?i)^ready(ToUse)?$`)
	busyWord  = regexp.MustCompile(`(?i)ing\b|progress|^new$|^started$|^requested$`)
)

// hasFinished reports whether an object is a one-time request that is over. Without its status, it would be a new one.
func hasFinished(k keyspace.Key, o *object) bool {
	kind := o.GetKind()
	switch {
	case k.Type == "jobs":
		return slices.Contains(trueConditions(o), "Complete") || slices.Contains(trueConditions(o), "Failed")
	case k.Type == "pods", k.Type == "builds":
		return endWord.MatchString(o.text("status", "phase"))
	case !isCustom(k), isEmpty(o.field("status")), isRecurring(o):
		return false
	}
	words, hasEndTime := append(states(o.section("status")), trueConditions(o)...), false
	for name, value := range o.section("status") {
		if part, ok := value.(map[string]any); ok && stateField.MatchString(name) {
			words = append(words, states(part)...)
		}
		hasEndTime = hasEndTime || endField.MatchString(name) && o.text("status", name) != ""
	}
	says := func(word *regexp.Regexp) bool { return slices.ContainsFunc(words, word.MatchString) }
	if !requestKind.MatchString(kind) {
		// A database, too, can call itself Completed or Failed.
		return hasEndTime && says(endWord)
	}
	return hasEndTime || says(endWord) || resultKind.MatchString(kind) && says(readyWord) ||
		overwritingKind.MatchString(kind) && !says(busyWord)
}

func isRecurring(o *object) bool {
	for name, value := range o.section("spec") {
		// The schedule in a restore is that of its backup.
		if scheduleField.MatchString(name) && !isEmpty(value) && !overwritingKind.MatchString(o.GetKind()) {
			return true
		}
	}
	return recurringKind.MatchString(o.GetKind())
}

// states returns the phases in a status, and the names of its fields that are true.
func states(status map[string]any) (words []string) {
	for name, value := range status {
		if text, ok := value.(string); ok && stateField.MatchString(name) {
			words = append(words, text)
		} else if value == true {
			words = append(words, name)
		}
	}
	return words
}

func trueConditions(o *object) (types []string) {
	for _, condition := range o.items("status", "conditions") {
		if condition["status"] == "True" {
			types = append(types, wrap(condition).text("type"))
		}
	}
	return types
}

// warnOfRerun names a custom resource that is printed, and for which hasFinished may have been wrong.
func (r *recovery) warnOfRerun(k keyspace.Key, o *object) {
	switch {
	case !isCustom(k), isRecurring(o), hasFinished(k, o):
	case overwritingKind.MatchString(o.GetKind()):
		r.note("WARNING: these had not finished. They will start again, and overwrite data", r.name(k))
	case slices.ContainsFunc(states(o.section("status")), endWord.MatchString):
		r.note("WARNING: the status of these says that they had ended. If one is a one-time request, "+
			"delete it from the output, or it will run again", r.name(k))
	}
}
