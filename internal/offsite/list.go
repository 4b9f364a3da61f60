package offsite

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
)

const (
	timeLayout = "2006-01-02_150405"
	suffix     = ".tar.zst.age"
	// receiptHours is how far back copies are found if the credentials cannot list the bucket.
	receiptHours = 7 * 24
	// noKeys begins the random part of a name if the copy lacks encryption keys. Earlier releases accept such a name.
	noKeys = "nokeys"
)

// copyName matches TIME_NODE_RANDOM.tar.zst.age.
var copyName = regexp.MustCompile(`(\d{4}-\d\d-\d\d_\d{6})_([\w.-]+)_(` + noKeys + `)?[a-z0-9]+` + regexp.QuoteMeta(suffix))

// Copy is a backup in a bucket.
type Copy struct {
	URL string `json:"url"`
	// Time and Node are those of the backup.
	Time  time.Time `json:"time"`
	Node  string    `json:"node"`
	Bytes int64     `json:"bytes"`
	// Cluster is etcd's ID, if a receipt names it.
	Cluster string `json:"cluster,omitempty"`
	// LacksKeys is as in Backup.
	LacksKeys bool `json:"lacksKeys,omitempty"`
	// Deleted means that a delete marker or a later version hides the copy. Fetch still finds it.
	Deleted bool `json:"deleted,omitempty"`
}

// copyAt returns the zero Copy if the key is not that of a copy.
func (s *Store) copyAt(key string, size int64) Copy {
	found := copyName.FindStringSubmatch(path.Base(key))
	if found == nil || found[0] != path.Base(key) {
		return Copy{}
	}
	made, err := time.Parse(timeLayout, found[1])
	if err != nil {
		return Copy{}
	}
	return Copy{URL: s.url(key), Time: made, Node: found[2], Bytes: size, LacksKeys: found[3] != ""}
}

// List returns the copies below an s3:// URL, for an administrator who has only the settings. It needs no private key.
func List(ctx context.Context, location string, o Options) ([]Copy, error) {
	settings, _, err := o.readSettings(location)
	if err != nil {
		return nil, err
	}
	store, err := o.open(location, settings)
	if err != nil {
		return nil, err
	}
	defer store.Close()
	all, err := store.List(ctx, time.Now())
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("there is no copy in %s: check the bucket and the prefix", store.URL())
	}
	return all, err
}

// List returns the copies below the directory, from old to new. It goes by their names: only Fetch shows that one is genuine.
// It tries a listing of versions, a plain listing and the receipts, since stores and credentials may lack the first two.
func (s *Store) List(ctx context.Context, now time.Time) ([]Copy, error) {
	all, err := s.listObjects(ctx, true)
	s.passOver(listings, s.directory, err)
	if len(all) == 0 && answers(err) {
		all, err = s.listObjects(ctx, false)
	}
	if len(all) == 0 && answers(err) {
		receipts, unread := s.receiptsUntil(ctx, s.directory, now, receiptHours)
		for _, r := range receipts {
			all = append(all, r.Copy)
		}
		if len(all) > 0 || err != nil && unread != nil {
			err = unread
		}
	}
	if responseOf(err).Code == minio.AccessDenied {
		return nil, fmt.Errorf("%w; use credentials that allow s3:ListBucket, or add the cluster's directory to the URL, "+
			"which is its infrastructure name", s.settings.redact(fmt.Errorf("list %s: %w", s.URL(), err)))
	}
	if err != nil {
		return nil, s.settings.redact(fmt.Errorf("list %s: %w", s.URL(), err))
	}
	// Of two copies of one backup, the later upload is for the later recipients.
	slices.SortStableFunc(all, func(a, b Copy) int { return a.Time.Compare(b.Time) })
	return all, nil
}

// answers reports whether another kind of request is worth trying.
func answers(err error) bool {
	return responseOf(err).StatusCode != 0 || Cause(err) != StoreUnreachable && Cause(err) != CertificateUntrusted
}

func (s *Store) listObjects(ctx context.Context, versions bool) (all []Copy, err error) {
	objects, err := s.originals(ctx, strings.TrimPrefix(s.directory+"/", "/"), versions)
	for _, object := range objects {
		if c := s.copyAt(object.Key, object.Size); c.URL != "" {
			c.Deleted = !object.IsLatest
			all = append(all, c)
		}
	}
	return all, err
}

// originals returns the first version of each object with a prefix, in the order of upload. Hosts never delete or
// overwrite, so that version is theirs, whatever was done to a locked bucket since. It does not descend into a journal,
// which has thousands of objects for each day.
func (s *Store) originals(ctx context.Context, prefix string, versions bool) (all []minio.ObjectInfo, err error) {
	first, count, below := map[string]minio.ObjectInfo{}, map[string]int{}, map[string]bool{}
	options := minio.ListObjectsOptions{Prefix: prefix, WithVersions: versions}
	for object := range s.client.ListObjectsIter(ctx, s.bucket, options) {
		if object.Err != nil {
			return nil, object.Err
		}
		if strings.HasSuffix(object.Key, "/") {
			if object.Key != prefix && !journalDirectory.MatchString(object.Key) {
				below[object.Key] = true
			}
			continue
		}
		count[object.Key]++
		// Versions come from new to old.
		if later, found := first[object.Key]; !object.IsDeleteMarker && (!found || !object.LastModified.After(later.LastModified)) {
			first[object.Key] = object
		}
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	for directory := range below {
		more, err := s.originals(ctx, directory, versions)
		if err != nil {
			return nil, err
		}
		all = append(all, more...)
	}
	for key, object := range first {
		object.IsLatest = count[key] == 1
		all = append(all, object)
	}
	slices.SortFunc(all, func(a, b minio.ObjectInfo) int {
		return cmp.Or(a.LastModified.Compare(b.LastModified), cmp.Compare(a.Key, b.Key))
	})
	return all, nil
}
