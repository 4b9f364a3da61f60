package database

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"time"

	"go.etcd.io/bbolt"
)

// Member is an entry of the bucket "members". etcd lists its members in the same form on its peer port.
type Member struct {
	ID         uint64   `json:"id"`
	Name       string   `json:"name,omitempty"`
	PeerURLs   []string `json:"peerURLs"`
	ClientURLs []string `json:"clientURLs,omitempty"`
	Learner    bool     `json:"isLearner,omitempty"`
}

// Members returns the members that a database lists.
func Members(ctx context.Context, path string) (members []Member, err error) {
	err = walk(ctx, path, "members", func(_ string, _, value []byte) error {
		members = append(members, Member{})
		return json.Unmarshal(value, &members[len(members)-1])
	})
	return members, err
}

// SetPeerURLs replaces the peer URLs of members in one transaction, and skips members that are not listed. It calls
// bbolt in this process, so it is only for a database that etcd is about to open anyway.
func SetPeerURLs(path string, urls map[uint64]string) error {
	// bbolt would create the file.
	if _, err := os.Stat(path); err != nil {
		return err
	}
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{Timeout: 10 * time.Second, NoFreelistSync: true})
	if err != nil {
		return fmt.Errorf("open the database: %w", err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		bucket := tx.Bucket([]byte("members"))
		for id, url := range urls {
			key := []byte(strconv.FormatUint(id, 16))
			if bucket == nil || bucket.Get(key) == nil {
				continue
			}
			member, err := WithPeerURL(bucket.Get(key), url)
			if err == nil {
				err = bucket.Put(key, member)
			}
			if err != nil {
				return fmt.Errorf("update member %s: %w", key, err)
			}
		}
		return nil
	})
	return errors.Join(err, db.Close())
}

// WithPeerURL returns etcd's JSON of a member with another peer URL. It keeps fields that it does not know.
func WithPeerURL(member []byte, url string) ([]byte, error) {
	fields := map[string]json.RawMessage{}
	if err := json.Unmarshal(member, &fields); err != nil || fields == nil {
		return nil, fmt.Errorf("%.40q is not a member", member)
	}
	// Strings always encode.
	fields["peerURLs"], _ = json.Marshal([]string{url})
	return json.Marshal(fields)
}
