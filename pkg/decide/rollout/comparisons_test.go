package rollout_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

const day = 24 * time.Hour

// comparer is an operator that has just started in a healthy cluster, and what has happened to it since.
type comparer struct {
	*testing.T
	rollout.Situation
	known rollout.Comparisons
}

type event func(*comparer)

func play(t *testing.T, events []event) *comparer {
	o := &comparer{T: t, Situation: rollout.Situation{Now: time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)}}
	o.known = rollout.NewComparisons(o.Now)
	sees()(o)
	for _, happen := range events {
		happen(o)
	}
	return o
}

func sees(edits ...world.Edit) event {
	return func(o *comparer) {
		s := world.New(edits...)
		o.View = facts.NewView(&s)
	}
}

func after(wait time.Duration) event { return func(o *comparer) { o.Now = o.Now.Add(wait) } }

func rolloutSays(why reason.Reason) event { return func(o *comparer) { o.Rollout = why } }

func (o *comparer) begin() (begins bool) {
	o.known, begins = o.known.Begin(o.Situation)
	return begins
}

func begins(o *comparer) {
	if !o.begin() {
		o.Fatal("an earlier comparison does not begin")
	}
}

func beginsNone(o *comparer) {
	if o.begin() {
		o.Fatal("a comparison begins too early")
	}
}

func ends(deviation string, err error) event {
	return func(o *comparer) { o.known = o.known.End(o.Snapshot, o.Now, deviation, err) }
}

var (
	equal, differ, fails = ends("", nil), ends("the data of node-b", nil), ends("", errors.New("no answer"))
	rolloutWaits         = rolloutSays(reason.WaitingForComparison)
	rolloutGoesOn        = rolloutSays(reason.InstallingRevision)
	firstIsDue           = after(time.Hour + 1)
	voterDown            = sees(world.Unhealthy(b, 0))
	upgraded             = sees(latest(2, a, b, c))
)

func upgrading(o *comparer)      { o.Upgrading = true }
func differedBefore(o *comparer) { o.DifferedBefore = true }
func membersChange(o *comparer)  { o.MembersChange = true }

// R15.7, R19
func TestWhenVotersAreCompared(t *testing.T) {
	for name, test := range map[string]struct {
		events []event
		want   bool
	}{
		"a rollout waits":                       {[]event{rolloutWaits}, true},
		"a rollout waits, with a voter down":    {[]event{rolloutWaits, voterDown}, true},
		"a rollout is stopped by a difference":  {[]event{rolloutSays(reason.VotersDiffer), voterDown}, true},
		"not twice at a time":                   {[]event{rolloutWaits, begins}, false},
		"not while the last one counts":         {[]event{rolloutWaits, begins, equal, after(time.Hour - 1)}, false},
		"when the last one counts no more":      {[]event{rolloutWaits, begins, equal, after(time.Hour)}, true},
		"not while a member defragments":        {[]event{rolloutWaits, sees(world.Facts(func(s *facts.Snapshot) { s.Defragmenting = 1 }))}, false},
		"not while one is about to":             {[]event{rolloutWaits, func(o *comparer) { o.Defrag = reason.Defragmenting }}, false},
		"not right after a failure":             {[]event{rolloutWaits, begins, fails, after(time.Minute - 1)}, false},
		"a minute after a failure":              {[]event{rolloutWaits, begins, fails, after(time.Minute)}, true},
		"after the last voter of a rollout":     {[]event{rolloutWaits, begins, equal, rolloutGoesOn, upgraded}, true},
		"not before that one is back":           {[]event{rolloutWaits, begins, equal, rolloutGoesOn, sees(latest(2, a, b))}, false},
		"only once after it":                    {[]event{rolloutWaits, begins, equal, rolloutGoesOn, upgraded, begins, equal, after(time.Hour)}, false},
		"again if that fails":                   {[]event{rolloutWaits, begins, equal, rolloutGoesOn, upgraded, begins, fails, after(time.Minute)}, true},
		"after a restart during an upgrade":     {[]event{upgrading}, true},
		"after a restart with a difference":     {[]event{differedBefore}, true},
		"once for that difference":              {[]event{differedBefore, begins, beginsNone, equal, after(time.Hour)}, false},
		"each hour while the voters differ":     {[]event{firstIsDue, begins, differ, after(time.Hour)}, true},
		"not in the first hour":                 {[]event{after(time.Hour)}, false},
		"after the first hour":                  {[]event{firstIsDue}, true},
		"not twice a day":                       {[]event{firstIsDue, begins, equal, after(day)}, false},
		"once a day":                            {[]event{firstIsDue, begins, equal, after(day + 1)}, true},
		"a daily one that failed rests an hour": {[]event{firstIsDue, begins, fails, after(time.Hour)}, false},
		"and is then tried again":               {[]event{firstIsDue, begins, fails, after(time.Hour + 1)}, true},
		"no daily one while a voter is down":    {[]event{firstIsDue, voterDown}, false},
		"no daily one while members change":     {[]event{firstIsDue, membersChange}, false},
		"no daily one before a defragmentation": {[]event{firstIsDue, sees(world.Facts(func(s *facts.Snapshot) { s.PlannedDefragmentation = b.Node() }))}, false},
		"no daily one of a single voter":        {[]event{firstIsDue, sees(gone(b), gone(c))}, false},
		"a daily one of two voters":             {[]event{firstIsDue, sees(gone(c))}, true},
	} {
		t.Run(name, func(t *testing.T) {
			if got := play(t, test.events).begin(); got != test.want {
				t.Errorf("a comparison begins: %t, want %t", got, test.want)
			}
		})
	}
}

// R15.7
func TestHowLongAComparisonCounts(t *testing.T) {
	for name, test := range map[string]struct {
		events []event
		want   facts.Fact
	}{
		"there was none":                      {nil, facts.Unknown},
		"it failed":                           {[]event{fails}, facts.Unknown},
		"for an hour":                         {[]event{equal, after(time.Hour - 1)}, facts.True},
		"no longer":                           {[]event{equal, after(time.Hour)}, facts.Unknown},
		"a voter has gone down":               {[]event{equal, voterDown}, facts.True},
		"a voter has come back":               {[]event{voterDown, equal, sees()}, facts.Unknown},
		"one that missed the last is back":    {[]event{equal, voterDown, equal, sees()}, facts.Unknown},
		"a learner has come back":             {[]event{sees(world.Learner(d), world.Unhealthy(d, 0)), equal, sees(world.Learner(d))}, facts.True},
		"a member has left":                   {[]event{equal, sees(world.MemberGone(c))}, facts.Unknown},
		"there is another revision":           {[]event{equal, sees(latest(2))}, facts.Unknown},
		"a voter has got it":                  {[]event{sees(latest(2)), equal, sees(latest(2, a))}, facts.Unknown},
		"it is another cluster":               {[]event{equal, sees(world.Facts(func(s *facts.Snapshot) { s.ClusterID++ }))}, facts.Unknown},
		"nodes are listed in another order":   {[]event{equal, sees(world.Facts(func(s *facts.Snapshot) { slices.Reverse(s.Nodes) }))}, facts.True},
		"a difference outlasts all of that":   {[]event{differ, after(day), upgraded, fails}, facts.False},
		"until the voters are found to agree": {[]event{differ, equal}, facts.True},
	} {
		o := play(t, test.events)
		if got, deviation := o.known.VotersAgree(o.Snapshot, o.Now); got != test.want || (deviation != "") != got.Fails() {
			t.Errorf("%s: the voters agree: %s, want %s; deviation %q", name, got, test.want, deviation)
		}
	}
}

// R15.7, R19
func TestWhatComparisonsReport(t *testing.T) {
	type reasons = []reason.Reason
	for name, test := range map[string]struct {
		events []event
		want   reasons
		retry  time.Duration
	}{
		"nothing at rest":                      {nil, nil, 0},
		"a rollout waits":                      {[]event{rolloutWaits, begins}, reasons{reason.WaitingForComparison}, 0},
		"a failure says more than the wait":    {[]event{rolloutWaits, begins, fails, beginsNone}, reasons{reason.ComparisonFailed}, time.Minute},
		"it stays during the next attempt":     {[]event{rolloutWaits, begins, fails, after(time.Minute), begins}, reasons{reason.ComparisonFailed}, 0},
		"a success ends it":                    {[]event{upgrading, begins, fails, after(time.Minute), begins, equal}, nil, 0},
		"a failure does not hide a difference": {[]event{differ, after(time.Hour), begins, fails}, reasons{reason.VotersDiffer, reason.ComparisonFailed}, time.Minute},
		"a daily one has failed":               {[]event{firstIsDue, begins, fails, beginsNone}, reasons{reason.DailyComparisonFailed}, 0},
		"that ends when none can be tried":     {[]event{firstIsDue, begins, fails, voterDown, beginsNone}, nil, 0},
		"or when an upgrade needs one":         {[]event{firstIsDue, begins, fails, upgrading, begins}, nil, 0},
		"but not during the next attempt":      {[]event{firstIsDue, begins, fails, firstIsDue, begins, voterDown, beginsNone}, reasons{reason.DailyComparisonFailed}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			o := play(t, test.events)
			findings, next := o.known.Findings(reason.Finding{Reason: o.Rollout, Subject: "node-a"}, o.Now)
			var got reasons
			for _, f := range findings {
				got = append(got, f.Reason)
				reasontest.Complete(t, f)
			}
			var want time.Time
			if test.retry != 0 {
				want = o.Now.Add(test.retry)
			}
			if !slices.Equal(got, test.want) || !next.Equal(want) {
				t.Errorf("got %q and the next pass at %s, want %q and %s", got, next, test.want, want)
			}
		})
	}
}
