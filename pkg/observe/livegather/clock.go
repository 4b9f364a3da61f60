package livegather

import (
	"net/http"
	"sync/atomic"
	"time"
)

// serverClock follows the Date header of the API server's responses, because the clock of this machine may be wrong.
type serverClock struct {
	next http.RoundTripper
	// ahead is the server's time minus the local one, in nanoseconds.
	ahead atomic.Int64
}

func (c *serverClock) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := c.next.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	if date, err := http.ParseTime(response.Header.Get("Date")); err == nil {
		c.ahead.Store(int64(time.Until(date)))
	}
	return response, nil
}

func (c *serverClock) now() time.Time {
	return time.Now().Add(time.Duration(c.ahead.Load())).UTC().Truncate(time.Second)
}
