package hold

import (
	"fmt"
	"strings"
	"time"
	_ "time/tzdata" // The image may have none.
)

const daysInWeek = 7

// Window is a weekly maintenance window, on the wall clock of a time zone.
type Window struct {
	text string
	// days are the weekdays on which the window opens.
	days [daysInWeek]bool
	// opens and closes are minutes after midnight. If closes is less, the window closes on the next day.
	opens, closes int
	zone          *time.Location
}

// ParseWindow reads "DAYS HH:MM-HH:MM [ZONE]", such as "Mon,Fri-Sun 22:00-04:00 Europe/Berlin". The default zone is UTC.
func ParseWindow(text string) (*Window, error) {
	fields := strings.Fields(strings.ReplaceAll(text, ", ", ","))
	if len(fields) == 2 {
		fields = append(fields, "UTC")
	}
	if len(fields) != 3 {
		return nil, fmt.Errorf(`%q is not a weekly window, such as "Sat,Sun 22:00-04:00 Europe/Berlin"`, text)
	}
	w := &Window{text: strings.Join(fields, " ")}
	for days := range strings.SplitSeq(fields[0], ",") {
		from, to, isRange := strings.Cut(days, "-")
		if !isRange {
			to = from
		}
		first, last := weekday(from), weekday(to)
		if first < 0 || last < 0 {
			return nil, fmt.Errorf("%q is not a weekday or a range of them, such as Sat or Mon-Fri", days)
		}
		for i := range (last-first+daysInWeek)%daysInWeek + 1 {
			w.days[(first+i)%daysInWeek] = true
		}
	}
	from, to, _ := strings.Cut(fields[1], "-")
	w.opens, w.closes = minuteOfDay(from), minuteOfDay(to)
	if to == "24:00" {
		w.closes = 24 * 60
	}
	if w.opens < 0 || w.closes < 0 || w.opens == w.closes {
		return nil, fmt.Errorf("%q is not two different times of day, such as 22:00-04:00 or 00:00-24:00", fields[1])
	}
	var err error
	// Local would mean one zone to the command and another to the operator.
	if w.zone, err = time.LoadLocation(fields[2]); err != nil || strings.HasPrefix(strings.ToLower(fields[2]), "local") {
		return nil, fmt.Errorf("%q is not an IANA time zone, such as UTC or America/New_York", fields[2])
	}
	return w, nil
}

// String returns the window as ParseWindow reads it.
func (w *Window) String() string { return w.text }

func (w *Window) contains(t time.Time) bool {
	t = t.In(w.zone)
	today, minute := t.Weekday(), t.Hour()*60+t.Minute()
	if w.opens < w.closes {
		return w.days[today] && w.opens <= minute && minute < w.closes
	}
	yesterday := (today + daysInWeek - 1) % daysInWeek
	return w.days[today] && w.opens <= minute || w.days[yesterday] && minute < w.closes
}

// weekday returns the number of a day from its English name or the first three letters of that; -1 for any other text.
func weekday(name string) int {
	for day := range daysInWeek {
		if full := time.Weekday(day).String(); strings.EqualFold(name, full) || strings.EqualFold(name, full[:3]) {
			return day
		}
	}
	return -1
}

// minuteOfDay returns -1 for a text that is not HH:MM.
func minuteOfDay(text string) int {
	t, err := time.Parse("15:04", text)
	if err != nil {
		return -1
	}
	return t.Hour()*60 + t.Minute()
}
