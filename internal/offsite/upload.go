package offsite

import (
	"bufio"
	"bytes"
	"context"
	"crypto/md5"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/encrypt"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
)

const (
	// partBytes is the size of all parts but the last. S3 takes 10,000 parts of at least 5 MiB, which makes 78 GiB here;
	// etcd's quota is at most 16 GiB.
	partBytes = 8 << 20
	maxParts  = 10_000
	// abortTimeout is short, because the container may be stopping.
	abortTimeout = 5 * time.Second
)

// Backup is a verified backup on a host.
type Backup struct {
	Time time.Time
	Node string
	// Cluster is etcd's ID, in hexadecimal.
	Cluster  string
	Revision int64
	// LacksKeys means that it has objects whose encryption keys are not among its files.
	LacksKeys bool
	Files     []File
	// JournalSince is the time from which the journal in the bucket has no gap; zero if it has none.
	JournalSince time.Time
}

// beginsJournal reports whether a replay of the journal in the bucket can begin with a backup of some time.
func (b Backup) beginsJournal(made time.Time) bool {
	return made.Add(journal.Tolerance).After(b.JournalSince)
}

// Upload returns the copy of the backup's hour. Unless the bucket has one of this cluster for the current recipients, it
// uploads the backup, reads it back and leaves a receipt. If the Cause of an error is DirectoryShared, the copy is valid.
func (s *Store) Upload(ctx context.Context, b Backup) (made Copy, err error) {
	defer func() { err = s.settings.redact(err) }()
	recipients, err := s.settings.recipients()
	if err != nil {
		return Copy{}, err
	}
	keys, err := s.settings.signingKeys()
	if err != nil {
		return Copy{}, err
	}
	recent, err := s.receiptsUntil(ctx, s.directory, b.Time, RecentHours)
	if err != nil {
		return Copy{}, err
	}
	if made, err = s.substitute(ctx, b, recent); err == nil && made.URL == "" {
		made, err = s.add(ctx, b, keys[0], recipients)
	}
	if err != nil {
		return Copy{}, err
	}
	return made, checkOneCluster(append(recent, receipt{Copy: made}))
}

// add writes a copy and its receipt.
func (s *Store) add(ctx context.Context, b Backup, signingKey string, recipients []age.Recipient) (Copy, error) {
	// Each attempt has a name of its own: what an earlier one has left can be neither replaced nor deleted.
	random := strings.ToLower(rand.Text()[:6])
	if b.LacksKeys {
		random = noKeys + random
	}
	name := fmt.Sprintf("%s_%s_%s%s", b.Time.UTC().Format(timeLayout), b.Node, random, suffix)
	key := path.Join(s.directory, name)
	size, err := s.put(ctx, key, func(to io.Writer) error {
		return pack(to, statement{Format: copyFormat, Object: name, Files: b.Files}, signingKey, recipients)
	})
	if err != nil {
		return Copy{}, err
	}
	said := statement{
		Format: receiptFormat, Object: name, Bytes: size, Cluster: b.Cluster, Revision: b.Revision, Recipients: s.settings.recipientsHash(),
	}
	if err := s.putReceipt(ctx, b.Time, said.sign(signingKey)); err != nil {
		return Copy{}, fmt.Errorf("write the receipt for %s: %w", s.url(key), err)
	}
	made := s.copyAt(key, size)
	made.Cluster = b.Cluster
	return made, nil
}

// put uploads an object in parts and reads it back. Nothing is buffered but one part.
func (s *Store) put(ctx context.Context, key string, write func(io.Writer) error) (size int64, err error) {
	id, err := s.client.NewMultipartUpload(ctx, s.bucket, key, minio.PutObjectOptions{ServerSideEncryption: s.encryption})
	if err != nil {
		return 0, fmt.Errorf("upload to %s: %w", s.URL(), err)
	}
	defer func() {
		if err != nil {
			// This frees the parts, and deletes no object. If it is refused, that is left to the bucket's lifecycle.
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), abortTimeout)
			defer cancel()
			_ = s.client.AbortMultipartUpload(ctx, s.bucket, key, id)
		}
	}()
	sum := sha256.New()
	// AWS refuses the encryption header on later requests of an upload. A policy of MinIO that demands it does so for all.
	var repeated encrypt.ServerSide
	parts := &partWriter{send: func(number int, content []byte) (minio.ObjectPart, error) {
		size += int64(len(content))
		part, err := s.putPart(ctx, key, id, number, content, repeated)
		if number == 1 && s.encryption != nil && responseOf(err).Code == minio.AccessDenied {
			repeated = s.encryption
			return s.putPart(ctx, key, id, number, content, repeated)
		}
		return part, err
	}}
	// It cuts the stream into parts, since age writes far less than a part at a time.
	buffered := bufio.NewWriterSize(parts, partBytes)
	if err = write(io.MultiWriter(buffered, sum)); err == nil {
		err = buffered.Flush()
	}
	if err != nil {
		return 0, fmt.Errorf("upload to %s: %w", s.URL(), err)
	}
	incomplete := createOnly(func(options minio.PutObjectOptions) error {
		options.ServerSideEncryption = repeated
		_, err := s.client.CompleteMultipartUpload(ctx, s.bucket, key, id, parts.done, options)
		return err
	})
	// If the store's answer was lost, the retry fails although the object is there. So reading it back decides.
	switch err := s.readBack(ctx, key, sum.Sum(nil)); {
	case err != nil && incomplete != nil:
		return 0, fmt.Errorf("complete the upload to %s: %w", s.URL(), incomplete)
	case err != nil:
		return 0, fmt.Errorf("read back %s: %w", s.url(key), err)
	}
	return size, nil
}

func (s *Store) putPart(
	ctx context.Context, key, id string, number int, content []byte, encryption encrypt.ServerSide,
) (part minio.ObjectPart, err error) {
	options := minio.PutObjectPartOptions{DisableContentSha256: true, CustomHeader: http.Header{}}
	if encryption != nil {
		encryption.Marshal(options.CustomHeader)
	}
	options.Md5Base64, options.Sha256Hex = digests(content)
	// The client retries broken connections and server errors, but not a part that was damaged on its way.
	for range attempts {
		part, err = s.client.PutObjectPart(ctx, s.bucket, key, id, number, bytes.NewReader(content), int64(len(content)), options)
		if !slices.Contains(digestCodes, responseOf(err).Code) {
			break
		}
	}
	return part, err
}

// digests returns Content-MD5, which a bucket with Object Lock requires, and the hash that the request's signature covers.
func digests(content []byte) (md5Base64, sha256Hex string) {
	weak, strong := md5.Sum(content), sha256.Sum256(content)
	return base64.StdEncoding.EncodeToString(weak[:]), hex.EncodeToString(strong[:])
}

// createOnly makes a write fail if the object exists, on stores that implement that condition. Others answer 501, or
// 400 as Google Cloud Storage does.
func createOnly(write func(minio.PutObjectOptions) error) error {
	conditional := minio.PutObjectOptions{DisableContentSha256: true}
	conditional.SetMatchETagExcept("*")
	err := write(conditional)
	r := responseOf(err)
	transient := slices.Contains(slowCodes, r.Code) || slices.Contains(digestCodes, r.Code)
	if r.StatusCode != http.StatusNotImplemented && (r.StatusCode != http.StatusBadRequest || transient) {
		return err
	}
	return write(minio.PutObjectOptions{DisableContentSha256: true})
}

// readBack reads twice before it blames the object: the first difference may have come about on the way.
func (s *Store) readBack(ctx context.Context, key string, want []byte) error {
	for range 2 {
		object, err := s.download(ctx, key, "")
		if err != nil {
			return err
		}
		sum := sha256.New()
		_, err = io.Copy(sum, object)
		_ = object.Close()
		if err != nil || bytes.Equal(sum.Sum(nil), want) {
			return err
		}
	}
	return errAltered
}

// partWriter sends each write as a part.
type partWriter struct {
	send func(number int, content []byte) (minio.ObjectPart, error)
	done []minio.CompletePart
}

func (w *partWriter) Write(p []byte) (int, error) {
	if len(w.done) == maxParts {
		return 0, errors.New("the copy needs more than the 10,000 parts that S3 allows")
	}
	part, err := w.send(len(w.done)+1, p)
	if err != nil {
		return 0, err
	}
	w.done = append(w.done, minio.CompletePart{PartNumber: part.PartNumber, ETag: part.ETag})
	return len(p), nil
}
