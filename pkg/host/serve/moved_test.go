package serve

import (
	"net"
	"testing"
	"testing/synctest"
	"time"
)

// R5.5
func TestOnlyALostAddressEndsTheMetricsServer(t *testing.T) {
	old, other := net.ParseIP("192.0.2.1"), net.ParseIP("192.0.2.2")
	for name, test := range map[string]struct {
		readings [][]net.IP
		ends     bool
	}{
		"renewed":           {[][]net.IP{{old}, {old}}, false},
		"one more address":  {[][]net.IP{{old}, {other, old}}, false},
		"unreadable":        {[][]net.IP{{old}, nil, {old}}, false},
		"moved":             {[][]net.IP{{old}, nil, {other}}, true},
		"moved in two goes": {[][]net.IP{{old}, {old, other}, {other}}, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			reads := 0
			ctx := untilMoved(t.Context(), func() []net.IP {
				reads++
				return test.readings[min(reads, len(test.readings))-1]
			})
			time.Sleep(time.Minute)
			if (ctx.Err() != nil) != test.ends {
				t.Errorf("%s: the context's error is %v", name, ctx.Err())
			}
		})
	}
}
