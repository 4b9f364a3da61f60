package journal

import (
	"slices"
	"testing"
	"time"
)

func TestAChainTakesAnArbitersSegmentOnlyToCrossAGap(t *testing.T) {
	first, second, afterGap := Segment{First: 1, Last: 10}, Segment{First: 10, Last: 20}, Segment{First: 25, Last: 40}
	arbiters := Segment{First: 1, Last: 30, Arbiter: true}
	for _, all := range [][]Segment{{arbiters, first, second, afterGap}, {afterGap, second, first, arbiters}} {
		if got := Stretches(all)[0].Chain(5, 40, time.Time{}); !slices.Equal(got, []Segment{first, second, arbiters, afterGap}) {
			t.Errorf("%+v", got)
		}
	}
}
