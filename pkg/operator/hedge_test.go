package operator

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// slowServer takes as long for each attempt as takes says, the last time for all further ones. It answers with the body.
type slowServer struct {
	takes    []time.Duration
	attempts atomic.Int32
}

func (s *slowServer) RoundTrip(r *http.Request) (*http.Response, error) {
	body, err := io.ReadAll(r.Body)
	select {
	case <-time.After(s.takes[min(int(s.attempts.Add(1)), len(s.takes))-1]):
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
	return &http.Response{Request: r, Body: io.NopCloser(strings.NewReader(string(body)))}, err
}

// R10.7
func TestRequestsThatHangAtACutOffVoterAreSentAgain(t *testing.T) {
	const timeout, hangs = 10 * time.Second, time.Hour
	twoHang := []time.Duration{hangs, hangs, 0}
	for name, test := range map[string]struct {
		method, path, query, content, body string
		dead                               bool
		// seenAfter is when a pass finds the voter that hangs.
		seenAfter time.Duration
		// others is how many repeats of other requests are in flight.
		others   int32
		takes    []time.Duration
		want     time.Duration
		attempts int32
	}{
		"a read":                 {method: "GET", takes: twoHang, want: 2 * hedgeInterval, attempts: 3},
		"an update":              {method: "PUT", takes: twoHang, want: 2 * hedgeInterval, attempts: 3},
		"an apply":               {method: "PATCH", content: "application/apply-patch+yaml", takes: twoHang, want: 2 * hedgeInterval, attempts: 3},
		"the conditions":         {method: "PATCH", path: "etcds/cluster/status", content: "application/merge-patch+json", takes: twoHang, want: 2 * hedgeInterval, attempts: 3},
		"sent before that pass":  {method: "GET", seenAfter: time.Second, takes: twoHang, want: 4 * hedgeInterval, attempts: 3},
		"another merge patch":    {method: "PATCH", content: "application/merge-patch+json", takes: twoHang, want: timeout, attempts: 1},
		"the API server is slow": {method: "GET", takes: []time.Duration{time.Second}, want: time.Second, attempts: 3},
		"all hang":               {method: "GET", takes: []time.Duration{hangs}, want: timeout, attempts: maxAttempts},
		"too many are in flight": {method: "GET", others: maxRepeats - 1, takes: twoHang, want: timeout, attempts: 2},
		"the voter is dead":      {method: "GET", dead: true, takes: twoHang, want: timeout, attempts: 1},
		"a watch":                {method: "GET", query: "watch=true", takes: twoHang, want: timeout, attempts: 1},
		"an informer's list":     {method: "GET", query: "limit=500", takes: twoHang, want: timeout, attempts: 1},
		"adding a hook":          {method: "PATCH", content: "application/json-patch+json", body: `[{"op":"test","path":"/metadata/generation","value":1}]`, takes: twoHang, want: 2 * hedgeInterval, attempts: 3},
		"another JSON patch":     {method: "PATCH", content: "application/json-patch+json", body: `[{"op":"test","path":"/metadata/uid","value":"a"}]`, takes: twoHang, want: timeout, attempts: 1},
		"a creation":             {method: "POST", takes: twoHang, want: timeout, attempts: 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			h, server, s := new(hedge), &slowServer{takes: test.takes}, factstest.New(factstest.Unhealthy(factstest.C, 0))
			if s.Members[2].Version = "3.6.0"; test.dead {
				s.Members[2].Version = ""
			}
			h.repeats.Store(test.others)
			time.AfterFunc(test.seenAfter, func() { h.see(&s) })
			synctest.Wait()
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			sent := cmp.Or(test.body, "body")
			request, err := http.NewRequestWithContext(ctx, test.method, "https://api.invalid/"+test.path+"?"+test.query, strings.NewReader(sent))
			if err != nil {
				t.Fatal(err)
			}
			request.Header.Set("Content-Type", test.content)
			began := time.Now()
			response, err := hedgedTransport{h, server}.RoundTrip(request)
			synctest.Wait()
			if took := time.Since(began); took != test.want || server.attempts.Load() != test.attempts || (err != nil) != (took == timeout) {
				t.Fatalf("%s: got %v after %s and %d attempts", name, err, took, server.attempts.Load())
			}
			if got := h.repeats.Load(); got != test.others {
				t.Errorf("%s: %d repeats are still counted", name, got)
			}
			if err == nil {
				defer response.Body.Close()
				if body, _ := io.ReadAll(response.Body); string(body) != sent || response.Request.Context().Err() != nil {
					t.Errorf("%s: got %q, and the context says %v", name, body, response.Request.Context().Err())
				}
			}
		})
	}
}

func TestRequestsAreRepeatedBesideALateVoterIfAnotherIsPrompt(t *testing.T) {
	for weaknesses, want := range map[[3]facts.Weakness]bool{
		{}:                                       false,
		{facts.WeakUnsteady}:                     true,
		{facts.WeakFullDisk, facts.WeakStarting}: false,
		{facts.WeakSlowDisk, facts.WeakSilent, facts.WeakSilent}: false,
	} {
		h, s := new(hedge), factstest.New()
		for i, weakness := range weaknesses {
			s.Members[i].Version, s.Members[i].Weakness = "3.6.5", weakness
		}
		if h.see(&s); h.on.Load() != want {
			t.Errorf("%q: requests are repeated: %t", weaknesses, !want)
		}
	}
}

func TestRequestsAreRepeatedWhileAPIServersMayUseARemovedVoterThatHangs(t *testing.T) {
	for name, test := range map[string]struct {
		version string
		remain  int
		after   time.Duration
		want    bool
	}{
		"it was removed":          {"3.6.5", 2, usedAfterRemoval - time.Second, true},
		"it was removed long ago": {"3.6.5", 2, usedAfterRemoval, false},
		"it has recovered":        {"3.6.5", 3, 0, false},
		"it was dead":             {"", 2, 0, false},
	} {
		h, before, after := new(hedge), factstest.New(factstest.Unhealthy(factstest.C, 0)), factstest.New()
		before.Members[2].Version = test.version
		h.see(&before)
		after.Members, after.ObservedAt = after.Members[:test.remain], time.Unix(1, 0)
		h.see(&after)
		after.ObservedAt = after.ObservedAt.Add(test.after)
		if h.see(&after); h.isOn() != test.want {
			t.Errorf("%s: requests are repeated: %t", name, h.isOn())
		}
	}
}

func TestRequestsAreRepeatedUntilTheFirstPass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := new(hedge)
		h.starting.Store(true)
		for _, want := range []int32{3, 1} {
			server := &slowServer{takes: []time.Duration{time.Second}}
			request, _ := http.NewRequestWithContext(t.Context(), http.MethodPut, "https://api.invalid/", strings.NewReader("body"))
			response, err := hedgedTransport{h, server}.RoundTrip(request)
			if err != nil || server.attempts.Load() != want {
				t.Fatalf("got %v after %d attempts, want %d", err, server.attempts.Load(), want)
			}
			response.Body.Close()
			h.see(&facts.Snapshot{})
		}
	})
}
