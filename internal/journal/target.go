package journal

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"
)

// Target is a moment to go back to. The zero value is none.
type Target struct {
	Time     time.Time
	Revision int64
	// Latest is the end of the journal.
	Latest bool
}

// AddFlags adds --at and --revision.
func (t *Target) AddFlags(flags *pflag.FlagSet) {
	set := func(parse func(string) (Target, error)) func(string) error {
		return func(text string) (err error) {
			if *t != (Target{}) {
				return errors.New("give only one --at or --revision")
			}
			*t, err = parse(text)
			return err
		}
	}
	flags.Func("at", "go back to this `TIME` with the journal: 2026-03-01T14:03:07Z, '14:03 UTC', '10m ago' or latest",
		set(func(text string) (Target, error) {
			if strings.EqualFold(text, "latest") || strings.EqualFold(text, "now") {
				return Target{Latest: true}, nil
			}
			at, err := ParseTime(text, time.Now())
			return Target{Time: at}, err
		}))
	flags.Func("revision", "go back to this `REVISION` of etcd with the journal, as oc etcd history prints it",
		set(func(text string) (Target, error) {
			revision, err := strconv.ParseInt(text, 10, 64)
			if err != nil || revision < 1 {
				return Target{}, errors.New("it must be a positive number")
			}
			return Target{Revision: revision}, nil
		}))
}

// TwoClusters is the error for a time at which segments of two clusters were recorded.
func TwoClusters(a, b Segment) error {
	return fmt.Errorf("two clusters served at that time, %s on node %s and %s on node %s: name a backup of the one that you mean",
		a.Cluster, a.Node, b.Cluster, b.Node)
}

// Choose returns the tick that stands for a time, and its segment. fetch makes the files of segments readable.
func Choose(segments []Segment, at time.Time, fetch func([]Segment) ([]Segment, error)) (chosen Tick, in Segment, err error) {
	near := slices.DeleteFunc(slices.Clone(segments), func(s Segment) bool { return s.From.After(at) || at.Sub(s.To) > Tolerance })
	if near, err = fetch(near); err != nil {
		return Tick{}, Segment{}, err
	}
	ticks := make([]Tick, len(near))
	for i, s := range near {
		if ticks[i], err = tickAt(s, at); err != nil {
			return Tick{}, Segment{}, err
		}
		if ticks[i].Time.After(chosen.Time) {
			chosen, in = ticks[i], s
		}
	}
	for i, s := range near {
		switch {
		case s.To.Before(at):
		case s.Cluster != in.Cluster:
			return Tick{}, Segment{}, TwoClusters(in, s)
		case s.Node == in.Node && ticks[i].Revision != chosen.Revision:
			return Tick{}, Segment{}, fmt.Errorf("the clock of node %s was set back, and showed that time twice: use --revision %d or --revision %d",
				s.Node, min(ticks[i].Revision, chosen.Revision), max(ticks[i].Revision, chosen.Revision))
		case ticks[i].Revision != chosen.Revision:
			earlier, _ := tickAt(s, at.Add(-Tolerance))
			later, _ := tickAt(s, at.Add(Tolerance))
			if earlier.Revision > chosen.Revision || later.Revision < chosen.Revision && later.Time.After(chosen.Time.Add(Tolerance/2)) {
				return Tick{}, Segment{}, fmt.Errorf("the clocks of the hosts differed: use --revision %d for that time on node %s, or --revision %d for that on node %s",
					chosen.Revision, in.Node, ticks[i].Revision, s.Node)
			}
		}
	}
	return chosen, in, nil
}

var (
	relative = regexp.MustCompile(`^-?((?:\d+(?:\.\d+)? ?(?:S|SECS?|SECONDS?|M|MINS?|MINUTES?|H|HRS?|HOURS?|D|DAYS?) ?)+)(?:AGO)?$`)
	amount   = regexp.MustCompile(`([\d.]+) ?([SMHD])`)
	// zone finds an offset or a name of UTC after a time of day. `date` puts the year behind it.
	zone     = regexp.MustCompile(`(:\d\d(?:\.\d+)?|[AP]M) ?(?:(?:UTC|GMT)?([+-])(\d\d?)(?::?([0-5]\d))?(?: [A-Z]{3,5})?|UTC|GMT|Z)( \d{4})?$`)
	zoneName = regexp.MustCompile(`:\d\d(?:\.\d+)?(?: ?[AP]M)? ([A-Z]{2,4}T|[A-Z]+/[A-Z_]+)\b`)
	dayFirst = regexp.MustCompile(`^\d\d?[./]\d\d?[./]\d\d`)

	dates  = []string{"2006-1-2T", "2006-1-2 ", "2006/1/2 ", "Mon Jan 2 2006 ", "Mon, 2 Jan 2006 ", "Mon 2 Jan 2006 ", "2 Jan 2006 ", "Jan 2 2006 ", "Jan 2, 2006 ", "Mon 2006-1-2 "}
	clocks = []string{"15:04:05", "15:04", "3:04:05 PM", "3:04 PM", "3:04:05PM", "3:04PM"}
)

// ParseTime reads a time in the past. It refuses what can mean more than one.
func ParseTime(text string, now time.Time) (time.Time, error) {
	at, err := parseTime(strings.ToUpper(strings.Join(strings.Fields(text), " ")), now)
	if err == nil && at.After(now) {
		err = fmt.Errorf("%s is in the future; it is %s now", at.UTC().Format(time.RFC3339), now.UTC().Format(time.RFC3339))
	}
	return at.UTC(), err
}

func parseTime(text string, now time.Time) (time.Time, error) {
	if found := relative.FindStringSubmatch(text); found != nil {
		var seconds float64
		for _, part := range amount.FindAllStringSubmatch(found[1], -1) {
			number, _ := strconv.ParseFloat(part[1], 64)
			seconds += number * map[string]float64{"S": 1, "M": 60, "H": 3600, "D": 86400}[part[2]]
		}
		return now.Add(-time.Duration(min(seconds, 1e9) * float64(time.Second))), nil
	}
	if seconds, err := strconv.ParseInt(strings.TrimPrefix(text, "@"), 10, 64); err == nil && strings.HasPrefix(text, "@") {
		return time.Unix(seconds, 0), nil
	}
	// The name of a backup is in UTC.
	if at, err := time.Parse("2006-01-02_150405", text); err == nil {
		return at, nil
	}
	found, offset := zone.FindStringSubmatch(text), 0
	if found != nil {
		hours, _ := strconv.Atoi(found[3])
		minutes, _ := strconv.Atoi(found[4])
		if offset = 3600*hours + 60*minutes; found[2] == "-" {
			offset = -offset
		}
		text = strings.TrimSuffix(text, found[0]) + found[1]
		if words := strings.SplitN(text, " ", 4); found[5] != "" && len(words) == 4 {
			text = strings.Join(words[:3], " ") + found[5] + " " + words[3]
		}
	}
	at, ambiguous, ok := parseIn(text, now.In(time.FixedZone("", offset)))
	switch name := zoneName.FindStringSubmatch(text); {
	case ambiguous && found != nil:
		return at, fmt.Errorf("it is ambiguous: that time has not come yet today, since it is %s now. "+
			"Check the time zone; if you mean yesterday, write %s", now.In(at.Location()).Format("15:04 -07:00"), at.Format(time.RFC3339))
	case ok && found != nil && max(offset, -offset) <= 14*3600:
		return at, nil
	case ok && found == nil:
		return at, errors.New("it has no time zone, and hosts and laptops rarely agree on one: add UTC, or an offset such as +01:00")
	case name != nil:
		return at, fmt.Errorf("the name of a time zone, such as %s, can mean several offsets: use UTC, or an offset such as +01:00", name[1])
	case dayFirst.MatchString(text):
		return at, errors.New("the order of day and month is ambiguous: write the date as 2026-03-01")
	}
	return at, errors.New("write a time with its zone, such as 2026-03-01T14:03:07Z or '14:03 UTC', or one such as '10m ago'")
}

// parseIn reads a time in the zone of now. Without a date, it is the last one that has passed. If that was yesterday, a
// wrong zone is more likely, so it is ambiguous unless midnight has only just passed.
func parseIn(text string, now time.Time) (_ time.Time, ambiguous, ok bool) {
	for _, clock := range clocks {
		for _, date := range dates {
			if at, err := time.ParseInLocation(date+clock, text, now.Location()); err == nil {
				return at, false, true
			}
		}
		for day, back := range map[string]int{"": 0, "TODAY ": 0, "YESTERDAY ": 1} {
			at, err := time.ParseInLocation(time.DateOnly+" "+clock, now.Format(time.DateOnly)+" "+strings.TrimPrefix(text, day), now.Location())
			if err != nil || !strings.HasPrefix(text, day) {
				continue
			}
			if day == "" && at.After(now) {
				at = at.AddDate(0, 0, -1)
				return at, now.Sub(at) > time.Hour, true
			}
			return at.AddDate(0, 0, -back), false, true
		}
	}
	return time.Time{}, false, false
}
