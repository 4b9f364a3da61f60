package defrag

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const (
	day = 24 * time.Hour
	// foresight is how many times as far a prediction reaches as the time that it rests on.
	foresight = 7
	// mostNamed is how many types of objects are named.
	mostNamed = 3
)

// Content is how many bytes objects of each type took in the database.
type Content struct {
	Time   time.Time
	Stored map[string]int64
}

// FillsUp says when the database will be full, and which objects fill it (rule R18.3); the zero Finding if that is not in sight. room is how many
// bytes are left. earlier are from old to new: the one of a day before counts, or the oldest.
func FillsUp(now Content, earlier []Content, room int64) reason.Finding {
	var before Content
	var span time.Duration
	for _, c := range earlier {
		if age := now.Time.Sub(c.Time); c.Time.Before(now.Time) && len(c.Stored) > 0 && (span == 0 || age >= day) {
			before, span = c, age
		}
	}
	grown := map[string]int64{}
	maps.Copy(grown, now.Stored)
	for name, bytes := range before.Stored {
		grown[name] -= bytes
	}
	var all int64
	for _, bytes := range grown {
		all += bytes
	}
	if span == 0 || room <= 0 || all <= room/foresight {
		return reason.Finding{}
	}
	var named []string
	for _, name := range slices.SortedFunc(maps.Keys(grown), func(a, b string) int { return cmp.Or(cmp.Compare(grown[b], grown[a]), cmp.Compare(a, b)) }) {
		if len(named) == 0 || len(named) < mostNamed && grown[name] >= all/10 {
			named = append(named, fmt.Sprintf("%.0f MiB of %s", float64(grown[name])/(1<<20)*day.Hours()/span.Hours(), name))
		}
	}
	hours := span.Hours() * float64(room) / float64(all)
	left := fmt.Sprintf("%.0f hours", hours)
	if hours >= 48 {
		left = fmt.Sprintf("%.0f days", hours/24)
	}
	return reason.Finding{Reason: reason.DatabaseFillsUp, Subject: strings.Join(named, ", "), Other: left}
}
