package serve

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

func TestVotesThatComeTooLateAnswerTheNextRequest(t *testing.T) {
	var reads uint64
	handler := votesFrom(func() (map[uint64]wal.Vote, uint64, error) {
		reads++
		return map[uint64]wal.Vote{10: wal.Voter}, reads, nil
	})
	ask := func(ctx context.Context) string {
		answer := httptest.NewRecorder()
		handler.ServeHTTP(answer, httptest.NewRequestWithContext(ctx, http.MethodGet, VotesPath, nil))
		return answer.Body.String()
	}
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	ask(gone)
	for _, want := range []string{`"index":1,"members":{"a":"voter"}`, `"index":2,`} {
		if got := ask(t.Context()); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
