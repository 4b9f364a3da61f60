package offsite

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
)

const (
	// maxReceipts limits the receipts of an hour. A restore, new recipients or a deleted copy each add one.
	maxReceipts = 50
	// RecentHours is enough to see two clusters alternate, even if each sees the other's copy only in the next hour.
	RecentHours = 3
)

var errShared = errors.New("several etcd clusters write to this directory")

// receipt says that a copy was read back. Those of the previous release name neither cluster nor recipients.
type receipt struct {
	Copy
	recipients string
	revision   int64
}

// receiptKey is predictable, so that hosts find each other's receipts without permission to list the bucket.
func receiptKey(directory string, hour time.Time, number int) string {
	name := hour.UTC().Format("2006-01-02_15")
	if number > 0 {
		name += fmt.Sprint(".", number)
	}
	return path.Join(directory, "receipts", name+".json")
}

// isMissing also accepts AccessDenied, which S3 answers for a missing object unless the caller may list the bucket.
func isMissing(err error) bool {
	code := responseOf(err).Code
	return code == minio.NoSuchKey || code == minio.AccessDenied
}

// receipts returns the genuine receipts of an hour, and the first free number. A forged or replayed one only takes a number.
func (s *Store) receipts(ctx context.Context, directory string, hour time.Time) (all []receipt, free int, err error) {
	return s.receiptsIn(ctx, directory, hour, nil)
}

// receiptsIn reads certain versions of the receipts, by key.
func (s *Store) receiptsIn(ctx context.Context, directory string, hour time.Time, versions map[string]string) (all []receipt, free int, err error) {
	keys, err := s.signingKeys()
	if err != nil {
		return nil, 0, err
	}
	for ; free < maxReceipts; free++ {
		key := receiptKey(directory, hour, free)
		object, err := s.download(ctx, key, versions[key])
		if isMissing(err) {
			s.passOver(copyReceipts, key, err)
			break
		}
		if err != nil {
			return nil, 0, fmt.Errorf("read from %s: %w", s.URL(), err)
		}
		said, err := readStatement(object, receiptFormat, keys)
		if _ = object.Close(); object.err != nil {
			return nil, 0, object.err
		}
		r := receipt{s.copyAt(path.Join(directory, said.Object), said.Bytes), said.Recipients, said.Revision}
		if r.Cluster = said.Cluster; err != nil || !sameHour(r.Time, hour) {
			s.passOver(copyReceipts, key, cmp.Or(err, errMisplaced))
		} else if !slices.Contains(all, r) {
			all = append(all, r)
		}
	}
	return all, free, nil
}

func sameHour(a, b time.Time) bool { return a.Truncate(time.Hour).Equal(b.Truncate(time.Hour)) }

// receiptsUntil returns the receipts of so many hours, of which the last is that of a time.
func (s *Store) receiptsUntil(ctx context.Context, directory string, last time.Time, hours int) (all []receipt, err error) {
	for back := range hours {
		found, _, err := s.receipts(ctx, directory, last.Add(-time.Duration(back)*time.Hour))
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// substitute returns a copy that makes the upload of a backup unnecessary; the zero Copy if there is none.
func (s *Store) substitute(ctx context.Context, b Backup, receipts []receipt) (own Copy, err error) {
	for _, r := range receipts {
		if !sameHour(r.Time, b.Time) || !b.beginsJournal(r.Time) && b.beginsJournal(b.Time) || r.Cluster != b.Cluster || r.recipients != s.settings.recipientsHash() ||
			r.LacksKeys && (!b.LacksKeys || r.Node != b.Node) {
			continue
		}
		switch info, err := s.client.StatObject(ctx, s.bucket, s.keyOf(r.Copy), minio.StatObjectOptions{}); {
		case isMissing(err), err == nil && info.Size != r.Bytes:
		case err != nil:
			return Copy{}, fmt.Errorf("look for %s: %w", r.URL, err)
		case r.LacksKeys:
			own = r.Copy
		default:
			return r.Copy, nil
		}
	}
	return own, nil
}

// checkOneCluster returns errShared if clusters alternate. After a restore one follows the other, which is no fault.
func checkOneCluster(receipts []receipt) error {
	receipts = slices.DeleteFunc(slices.Clone(receipts), func(r receipt) bool { return r.Cluster == "" })
	slices.SortStableFunc(receipts, func(a, b receipt) int { return a.Time.Compare(b.Time) })
	newest, alternate := map[string]string{}, false
	for i, r := range receipts {
		alternate = alternate || newest[r.Cluster] != "" && receipts[i-1].Cluster != r.Cluster
		newest[r.Cluster] = r.URL
	}
	if !alternate {
		return nil
	}
	var lines []string
	for cluster, url := range newest {
		lines = append(lines, fmt.Sprintf("the newest copy of cluster %s is %s", cluster, url))
	}
	slices.Sort(lines)
	return fmt.Errorf("%w: %s", errShared, strings.Join(lines, ", "))
}

// putReceipt writes a receipt under the first free number of its hour.
func (s *Store) putReceipt(ctx context.Context, hour time.Time, content []byte) error {
	_, number, err := s.receipts(ctx, s.directory, hour)
	if err != nil {
		return err
	}
	for ; number < maxReceipts; number++ {
		if taken, err := s.create(ctx, receiptKey(s.directory, hour, number), content); !taken {
			return err
		}
	}
	return fmt.Errorf("this hour already has %d receipts: check what else writes to the bucket", maxReceipts)
}

// create writes a small object, and reports whether another host was faster.
func (s *Store) create(ctx context.Context, key string, content []byte) (taken bool, err error) {
	weak, strong := digests(content)
	err = createOnly(func(options minio.PutObjectOptions) error {
		options.ServerSideEncryption = s.encryption
		_, err := s.client.PutObject(ctx, s.bucket, key, bytes.NewReader(content), int64(len(content)), weak, strong, options)
		return err
	})
	if status := responseOf(err).StatusCode; status == http.StatusPreconditionFailed || status == http.StatusConflict {
		return true, nil
	}
	return false, err
}
