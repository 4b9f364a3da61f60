package hold

import (
	"strings"
	"testing"
	"time"
)

func at(t *testing.T, text string) time.Time {
	t.Helper()
	if text == "" {
		return time.Time{}
	}
	parsed, err := time.Parse("2006-01-02 15:04:05", text)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

// All times are UTC. 2027-01-02 is a Saturday. Berlin's clocks skip an hour on 2027-03-28, and repeat one on 2027-10-31.
func TestWhenAHoldIsInForce(t *testing.T) {
	for _, test := range []struct {
		name, value, now string
		inForce          bool
		changes          string
	}{
		{"before its end", "until 2027-01-02T10:00:00Z", "2027-01-02 09:59:59", true, "2027-01-02 10:00:00"},
		{"at its end", "until 2027-01-02T10:00:00Z", "2027-01-02 10:00:00", false, ""},
		{"an offset", "until 2027-01-02T10:00+05:30", "2027-01-02 04:00:00", true, "2027-01-02 04:30:00"},
		{"before the window", "outside Sat 02:00-06:00", "2027-01-02 01:59:30", true, "2027-01-02 02:00:00"},
		{"as it opens", "outside Sat 02:00-06:00", "2027-01-02 02:00:00", false, "2027-01-02 06:00:00"},
		{"as it closes", "outside Sat 02:00-06:00", "2027-01-02 06:00:00", true, "2027-01-09 02:00:00"},
		{"before midnight", "outside Sat 22:00-04:00", "2027-01-02 23:00:00", false, "2027-01-03 04:00:00"},
		{"past the end of Go's week", "outside Sat 22:00-04:00", "2027-01-03 03:59:00", false, "2027-01-03 04:00:00"},
		{"past the end of the ISO week", "outside Sun 22:00-04:00", "2027-01-04 01:00:00", false, "2027-01-04 04:00:00"},
		{"the morning of the day it opens", "outside Sat 22:00-04:00", "2027-01-02 03:00:00", true, "2027-01-02 22:00:00"},
		{"until midnight", "outside Sat 22:00-00:00", "2027-01-02 23:00:00", false, "2027-01-03 00:00:00"},
		{"whole days in a range that wraps", "outside Fri-Mon 00:00-24:00", "2027-01-01 12:00:00", false, "2027-01-05 00:00:00"},
		{"a list", "outside Tue,Thu 01:00-02:00", "2027-01-05 02:00:00", true, "2027-01-07 01:00:00"},
		{"always open", "outside Mon-Sun 00:00-24:00", "2027-01-02 00:00:00", false, ""},
		{"another day in its zone", "outside Sun 01:00-03:00 Pacific/Auckland", "2027-01-02 12:00:00", false, "2027-01-02 14:00:00"},
		{"a zone with odd minutes", "outside Sat 12:00-13:00 Asia/Kathmandu", "2027-01-02 00:00:00", true, "2027-01-02 06:15:00"},
		{"a night that is shorter", "outside Sat 22:00-04:00 Europe/Berlin", "2027-03-27 21:00:00", false, "2027-03-28 02:00:00"},
		{"a night that is longer", "outside Sat 22:00-04:00 Europe/Berlin", "2027-10-30 20:00:00", false, "2027-10-31 03:00:00"},
		{"a window that is skipped", "outside Sun 02:00-03:00 Europe/Berlin", "2027-03-21 02:00:00", true, "2027-04-04 00:00:00"},
		{"an end within a window", "until 2027-01-02T03:00:10Z; outside Sat 02:00-06:00", "2027-01-02 02:30:00", true, "2027-01-02 03:00:10"},
		{"an end between windows", "outside Sat 02:00-06:00;until 2027-02-01T00:00Z", "2027-01-02 02:30:00", true, "2027-02-06 02:00:00"},
		{"the window outlives the end", "until 2027-01-01T00:00Z; outside Sat 02:00-06:00", "2027-01-02 02:30:00", false, "2027-01-02 06:00:00"},
		{"as people type it", " Outside\tsaturday,  SUN  2:00-6:00\r\n", "2027-01-03 02:30:00", false, "2027-01-03 06:00:00"},
	} {
		t.Run(test.name, func(t *testing.T) {
			h, err := Parse(test.value)
			if err != nil {
				t.Fatal(err)
			}
			inForce, changes := h.At(at(t, test.now))
			if inForce != test.inForce || !changes.Equal(at(t, test.changes)) {
				t.Errorf("got %t until %s, want %t until %s", inForce, changes, test.inForce, test.changes)
			}
		})
	}
}

func TestAnInvalidValueNamesItsFault(t *testing.T) {
	for value, want := range map[string]string{
		"":                              `expected "until TIME"`,
		"true":                          `expected "until TIME"`,
		"until":                         "not a time",
		"until 2027-01-02T10:00:00":     "with an offset",
		"until 2027-02-30T10:00Z":       "not a time",
		"until 0001-01-01T00:00Z":       "not a time",
		"until 0001-01-01T00:00:00.5Z":  "not a time",
		"until 9999-12-31T23:59-01:00":  "not a time",
		"outside Sat":                   "not a weekly window",
		"outside Sat 02:00 - 06:00":     "not a weekly window",
		"outside Sa 02:00-06:00":        `"Sa" is not a weekday`,
		"outside Sat- 02:00-06:00":      `"Sat-" is not a weekday`,
		"outside Sat 02:00-02:00":       "two different times",
		"outside Sat 24:00-02:00":       "two different times",
		"outside Sat 02:00-25:00":       "two different times",
		"outside Sat 02:00-06:00 CEST":  "not an IANA time zone",
		"outside Sat 02:00-06:00 Local": "not an IANA time zone",
		"outside \x1b[2J 02:00-06:00":   `"\x1b[2J" is not a weekday`,

		"outside Sat 02:00-06:00; outside Sun 02:00-06:00": "one of each",
		"until 2027-01-02T10:00Z; until 2027-01-03T10:00Z": "one of each",
		strings.Repeat("x", MaxLength+1):                   "longer than 200 bytes",
	} {
		if _, err := Parse(value); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", value, err, want)
		}
	}
}

func FuzzAHoldInForceHasAnEndAndKeepsItsMeaning(f *testing.F) {
	f.Add("until 2027-01-02T10:00+01:00; outside Fri-Mon 22:00-04:00 Europe/Berlin", uint32(1_800_000_000))
	f.Fuzz(func(t *testing.T, value string, seconds uint32) {
		h, err := Parse(value)
		if err != nil || len(h.String()) > MaxLength {
			return
		}
		now := time.Unix(int64(seconds), 0)
		inForce, changes := h.At(now)
		if later, _ := h.At(changes); inForce && (!changes.After(now) || later) {
			t.Errorf("%q is in force at %s, and does not end at %s", value, now, changes)
		}
		if again, err := Parse(h.String()); err != nil || again.String() != h.String() {
			t.Errorf("%q is written as %q, which is read as %q, %v", value, h, again, err)
		}
	})
}
