package offsite

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"sync"

	"github.com/minio/minio-go/v7"
)

// unread collects what a reader had to pass over. Anyone who can write to the bucket can add a bad receipt, so that must
// not stop a restore. But it may also stand for the newest data, so the administrator is told.
type unread struct {
	mu sync.Mutex
	// keys has the set of keys for each kind of object and cause.
	keys map[[2]string]map[string]bool
}

var errMisplaced = errors.New("it was signed for another time or cluster")

// passOver records that something could not be read. It does nothing on a store that uploads.
func (s *Store) passOver(kind, key string, err error) {
	response := responseOf(err)
	if s.unread == nil || err == nil || response.Code == minio.NoSuchKey || response.StatusCode == http.StatusNotImplemented {
		return
	}
	cause := s.settings.redact(err).Error()
	switch denied := response.Code == minio.AccessDenied; {
	case denied && kind == listings:
		cause = "access is denied; s3:ListBucketVersions would show what was deleted from a locked bucket"
	case denied:
		cause = "access is denied; check s3:GetObject and kms:Decrypt. Without s3:ListBucket, that is also the answer for those that do not exist"
	case errors.Is(err, ErrForged):
		cause = "the signature is damaged, or matches no line of " + SigningKey + "; if that key was replaced, the settings need both keys"
	}
	s.unread.mu.Lock()
	defer s.unread.mu.Unlock()
	group := [2]string{kind, cause}
	if s.unread.keys[group] == nil {
		s.unread.keys[group] = map[string]bool{}
	}
	s.unread.keys[group][key] = true
}

// The kinds of what is passed over.
const listings, journalPieces, copyReceipts = "listings of the bucket", "pieces of the journal", "receipts of copies"

// problems returns one sentence for each kind and cause.
func (s *Store) problems() (all []string) {
	for group, keys := range s.unread.keys {
		all = append(all, fmt.Sprintf("%d of the %s could not be read, so the bucket may have other or later data: %s (the first is %s)",
			len(keys), group[0], group[1], s.url(slices.Min(slices.Collect(maps.Keys(keys))))))
	}
	slices.Sort(all)
	return all
}

// Problems says what could not be read so far.
func (j *Journal) Problems() []string { return j.store.problems() }
