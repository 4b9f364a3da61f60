package hold

import (
	"errors"
	"fmt"
	"strings"
	"time"
)

const (
	// Annotation is on the etcd resource or on a Node. Its value is "until TIME", "outside WINDOW", or both with a
	// semicolon between them.
	Annotation = "etcd.openshift.io/hold"
	// MaxLength is the longest value, in bytes.
	MaxLength = 200
	// horizon covers two weeks, because the start of daylight saving time can skip a short window.
	horizon = 15 * 24 * time.Hour
)

// Hold is a parsed value. It is in force before Until, and outside Window.
type Hold struct {
	// Until is zero, and Window nil, if the value has none.
	Until  time.Time
	Window *Window
}

// Parse reads the value of the annotation.
func Parse(value string) (Hold, error) {
	if len(value) > MaxLength {
		return Hold{}, fmt.Errorf("it is longer than %d bytes", MaxLength)
	}
	var h Hold
	for clause := range strings.SplitSeq(value, ";") {
		keyword, rest, _ := strings.Cut(strings.Join(strings.Fields(clause), " "), " ")
		var err error
		switch {
		case strings.EqualFold(keyword, "until") && h.Until.IsZero():
			h.Until, err = ParseTime(rest)
		case strings.EqualFold(keyword, "outside") && h.Window == nil:
			h.Window, err = ParseWindow(rest)
		default:
			err = errors.New(`expected "until TIME", "outside WINDOW", or one of each with a semicolon between them`)
		}
		if err != nil {
			return Hold{}, err
		}
	}
	return h, nil
}

// ParseTime reads an RFC 3339 time, with or without seconds. The offset is required, because the operator does not know
// the administrator's time zone.
func ParseTime(text string) (time.Time, error) {
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04Z07:00"} {
		t, err := time.Parse(layout, strings.ToUpper(text))
		// The first second of year 1 would mean no end, and RFC 3339 cannot write year 10000.
		if t = t.UTC().Truncate(time.Second); err == nil && t.Year() > 1 && t.Year() <= 9999 {
			return t, nil
		}
	}
	return time.Time{}, fmt.Errorf("%q is not a time with an offset, such as 2030-01-31T18:00Z or 2030-01-31T19:00+01:00", text)
}

// String returns the value of the annotation.
func (h Hold) String() string {
	var clauses []string
	if !h.Until.IsZero() {
		clauses = append(clauses, "until "+h.Until.UTC().Format(time.RFC3339))
	}
	if h.Window != nil {
		clauses = append(clauses, "outside "+h.Window.String())
	}
	return strings.Join(clauses, "; ")
}

// At reports whether the hold is in force at a time, and when that changes next; the zero time if it never does.
func (h Hold) At(now time.Time) (inForce bool, changes time.Time) {
	inForce = now.Before(h.Until) || h.Window != nil && !h.Window.contains(now)
	switch {
	case h.Window == nil && inForce:
		return true, h.Until
	case h.Window == nil:
		return false, time.Time{}
	case now.Before(h.Until):
		now = h.Until
	}
	// Asking the wall clock for each minute needs no special case for midnight, the end of the week or daylight saving time.
	for t := now; t.Sub(now) < horizon; t = t.Truncate(time.Minute).Add(time.Minute) {
		if h.Window.contains(t) == inForce {
			return inForce, t.UTC()
		}
	}
	return inForce, time.Time{}
}
