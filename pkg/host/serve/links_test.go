package serve

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestAHostTriesOnlyAFewIPAddresses(t *testing.T) {
	for query, want := range map[string]int{
		"peer=example.invalid":  http.StatusBadRequest,
		"peer=127.0.0.1:22":     http.StatusBadRequest,
		"peer=127.0.0.1%2Fpath": http.StatusBadRequest,
		"peer=":                 http.StatusBadRequest,
		strings.Repeat("peer=127.0.0.1&", maxPeers+1): http.StatusBadRequest,
		// Without its certificates a host knows nothing, and must not say that links are broken.
		strings.Repeat("peer=127.0.0.1&", maxPeers): http.StatusServiceUnavailable,
	} {
		answer := httptest.NewRecorder()
		Links{}.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, LinksPath+"?"+query, nil))
		if answer.Code != want {
			t.Errorf("%s: got %d %s, want %d", query, answer.Code, answer.Body, want)
		}
	}
}
