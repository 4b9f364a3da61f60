package restore

import (
	"testing"
	"time"
)

var noon = time.Date(2027, 3, 1, 12, 0, 0, 0, time.UTC)

func TestEitherTheClockOrARecordRaisesTheRevision(t *testing.T) {
	// A rebuilt cluster took 10,000 writes a second for a day, and was restored twice.
	served, later := RebuildRevision(500, noon)+10_000*86_400+2*Margin, noon.Add(24*time.Hour)
	for name, h := range map[string]History{
		"a stale survivor":       {Highest: 500, Now: later},
		"a blank host":           {Highest: 500, Blank: true, Now: later},
		"a clock that is behind": {Highest: served - 1000, Now: noon.AddDate(-1, 0, 0)},
		"a clock that was reset": {Highest: served - 1000, Now: time.Unix(0, 0)},
		"a clock far ahead":      {Highest: 500, Now: noon.AddDate(5000, 0, 0)},
	} {
		for _, first := range []int64{FirstRevision(h), RebuildRevision(h.Highest, h.Now)} {
			if first <= served || first >= 1e15 {
				t.Errorf("%s: begins at %d, after %d", name, first, served)
			}
		}
	}
	if first := FirstRevision(History{Highest: 500, Complete: true, Now: noon}); first != 500+Margin {
		t.Errorf("with quorum, the clock counts: %d", first)
	}
	if twice := RebuildRevision(RebuildRevision(0, noon), noon.Add(time.Second)); twice >= RebuildRevision(0, noon.Add(time.Minute)) {
		t.Error("writing a directory twice gets ahead of the clock")
	}
}

func TestAHostThatWasAwayGoesAboveARebuildOfMinutesAgo(t *testing.T) {
	served := RebuildRevision(500, noon) + 10_000*600
	if first := FirstRevision(History{Highest: 500, Progress: noon, Now: noon.Add(10 * time.Minute)}); first <= served {
		t.Errorf("it begins at %d, after %d", first, served)
	}
}

func TestTheClockAloneSufficesOnceTheLeadHasEnded(t *testing.T) {
	// A rebuild, three restores, and 10,000 writes a second.
	served := RebuildRevision(500, noon) + 3*Margin + 10_000*int64(LeadEnds.Seconds())
	if first := FirstRevision(History{Highest: 500, Now: noon.Add(LeadEnds)}); first <= served {
		t.Errorf("it begins at %d, after %d", first, served)
	}
}

func TestAClockIsBehindOnlyIfThatLowersTheRevision(t *testing.T) {
	reset := time.Unix(0, 0)
	for h, want := range map[History]bool{
		{Blank: true, Now: reset}:                                    true,
		{Blank: true, Now: noon.Add(-2 * time.Hour)}:                 true,
		{Blank: true, Now: noon.Add(-time.Minute)}:                   false,
		{Complete: true, Now: reset}:                                 false,
		{Blank: true, Now: reset, Highest: RebuildRevision(0, noon)}: false,
	} {
		if got := ClockIsBehind(h, noon); got != want || ClockIsBehind(h, time.Time{}) {
			t.Errorf("%+v: %t", h, got)
		}
	}
}
