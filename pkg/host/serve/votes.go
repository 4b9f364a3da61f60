package serve

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

const (
	// VotesPath is answered with Votes.
	VotesPath = "/v1/votes"

	votesFormat = "etcd-host-votes/v1"
)

// Votes is Raft's own configuration, as the WAL on one host has it (rule R17.13).
type Votes struct {
	Format string `json:"format"`
	// Index is that of the last entry of the WAL.
	Index uint64 `json:"index"`
	// Members is keyed by the hexadecimal ID.
	Members map[string]wal.Vote `json:"members"`
}

// VotesIn returns the handler of VotesPath for an etcd data directory.
func VotesIn(directory string) http.Handler {
	return votesFrom(func() (map[uint64]wal.Vote, uint64, error) { return wal.ReadVotes(directory) })
}

func votesFrom(read func() (map[uint64]wal.Vote, uint64, error)) http.Handler {
	// A disk that hangs blocks only one thread.
	var reading sync.Mutex
	// unsent came too late for its request. Without it, a host that always reads for longer than the operator waits would
	// never answer. Its Index says how old it is.
	var unsent *Votes
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !reading.TryLock() {
			http.Error(w, "the WAL is still being read for another request", http.StatusServiceUnavailable)
			return
		}
		defer reading.Unlock()
		if unsent == nil {
			members, index, err := read()
			if err != nil {
				http.Error(w, err.Error(), http.StatusServiceUnavailable)
				return
			}
			unsent = &Votes{Format: votesFormat, Index: index, Members: map[string]wal.Vote{}}
			for id, vote := range members {
				unsent.Members[facts.MemberID(id).String()] = vote
			}
		}
		if r.Context().Err() != nil {
			return
		}
		w.Header().Set("Content-Type", "application/json")
		// An error means that the client is gone.
		_ = json.NewEncoder(w).Encode(unsent)
		unsent = nil
	})
}

// AskVotes returns the Votes of another host, which reads its whole WAL for that. config must have a client
// certificate. The error is ErrNotFound for a host of an older release.
func AskVotes(ctx context.Context, address string, config *tls.Config) (Votes, error) {
	votes, err := Route[Votes](VotesPath).Ask(ctx, address, config)
	if err == nil && votes.Format != votesFormat {
		return Votes{}, fmt.Errorf("the votes of %s have format %q, want %q", address, votes.Format, votesFormat)
	}
	return votes, err
}
