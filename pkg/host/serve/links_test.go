package serve

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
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

// R21.6: one good attempt opens nothing.
func TestALinkCountsOnlyIfItWorksNowAndHasWorkedThroughout(t *testing.T) {
	for _, test := range []struct {
		failure        string
		measured, kept facts.Weakness
		want           facts.Fact
	}{
		{"", "", "", facts.True},
		{"", facts.WeakStarting, facts.WeakStarting, facts.Unknown},
		{"", facts.WeakRecovering, facts.WeakRecovering, facts.False},
		{"", facts.WeakSilent, facts.WeakSilent, facts.False},
		{"", facts.WeakSize, facts.WeakSize, facts.False},
		{"", "OfALaterRelease", "OfALaterRelease", facts.False},
		{"timeout", "", "", facts.False},
		{"timeout", facts.WeakStarting, facts.WeakStarting, facts.False},
		{"timeout", facts.WeakRecovering, facts.WeakSilent, facts.False},
	} {
		var l facts.Link
		if judgeLink(&l, test.failure, test.measured); l.Reaches != test.want || l.Weakness != test.kept || (l.Error != "") != test.want.Fails() {
			t.Errorf("%+v: got %+v", test, l)
		}
	}
}
