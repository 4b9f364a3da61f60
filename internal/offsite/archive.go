package offsite

import (
	"archive/tar"
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
)

const (
	copyFormat    = "etcd-offsite-copy/v1"
	receiptFormat = "etcd-offsite-receipt/v1"
	pieceFormat   = "etcd-offsite-journal/v1"
	slotFormat    = "etcd-offsite-journal-receipt/v1"

	// SignatureFile comes first in a copy, so that a forged one is refused before anything is unpacked.
	SignatureFile = "signature.json"
	// maxSignatureBytes is more than a statement about maxSegments files takes.
	maxSignatureBytes = 64 << 10
	window            = 4 << 20
)

// ErrForged means that an object has no signature by any of the signing keys, or one for another name.
var ErrForged = errors.New("it is not a copy that this cluster made")

// File is one file of a backup.
type File struct {
	Name    string      `json:"name"`
	Bytes   int64       `json:"bytes"`
	SHA256  string      `json:"sha256"`
	Content io.ReaderAt `json:"-"`
}

// statement is what a host signs. Anyone can encrypt for a public key, so encryption alone does not show who made a copy.
type statement struct {
	Format string `json:"format"`
	// Object is the name of the copy, without its directory.
	Object string `json:"object"`
	// Files are in a copy's statement, and Bytes, the size of the copy, in a receipt.
	Files []File `json:"files,omitempty"`
	Bytes int64  `json:"bytes,omitempty"`
	// Cluster, etcd's ID, and Recipients, a hash of the public keys, are in a receipt.
	Cluster    string `json:"cluster,omitempty"`
	Recipients string `json:"recipients,omitempty"`
	// Revision is in the receipt of a copy. Segments and Since are in that of a piece of the journal, as in Piece.
	Revision int64             `json:"revision,omitempty"`
	Segments []journal.Segment `json:"segments,omitempty"`
	Since    time.Time         `json:"since,omitzero"`
}

type envelope struct {
	Signed json.RawMessage `json:"signed"`
	HMAC   []byte          `json:"hmacSHA256"`
}

func mac(key string, message []byte) []byte {
	sum := hmac.New(sha256.New, []byte(key))
	_, _ = sum.Write(message)
	return sum.Sum(nil)
}

func (s statement) sign(key string) []byte {
	// Strings, numbers and bytes always encode.
	signed, _ := json.Marshal(s)
	content, _ := json.Marshal(envelope{Signed: signed, HMAC: mac(key, signed)})
	return content
}

// readStatement checks the signature unless keys is nil.
func readStatement(from io.Reader, format string, keys []string) (s statement, err error) {
	content, err := io.ReadAll(io.LimitReader(from, maxSignatureBytes))
	if err != nil {
		return s, err
	}
	var e envelope
	if json.Unmarshal(content, &e) != nil || json.Unmarshal(e.Signed, &s) != nil {
		return s, fmt.Errorf("%w: its signature is unreadable", ErrForged)
	}
	if keys != nil && !slices.ContainsFunc(keys, func(key string) bool { return hmac.Equal(e.HMAC, mac(key, e.Signed)) }) {
		return s, fmt.Errorf("%w: its signature matches no line of %s (if that key was replaced, add the earlier one)",
			ErrForged, SigningKey)
	}
	if s.Format != format {
		return s, fmt.Errorf("it has the format %.40q, and this version reads %s", s.Format, format)
	}
	return s, nil
}

// pack writes a copy. It uses one core, because etcd runs on the same host.
func pack(to io.Writer, s statement, key string, recipients []age.Recipient) error {
	encrypted, err := age.Encrypt(to, recipients...)
	if err != nil {
		return err
	}
	compressed, err := zstd.NewWriter(encrypted, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(window))
	if err != nil {
		return err
	}
	archive, now := tar.NewWriter(compressed), time.Now()
	signature := s.sign(key)
	_, sum := digests(signature)
	first := File{Name: SignatureFile, Bytes: int64(len(signature)), SHA256: sum, Content: bytes.NewReader(signature)}
	for _, f := range append([]File{first}, s.Files...) {
		if err := archive.WriteHeader(&tar.Header{Name: f.Name, Size: f.Bytes, Mode: 0o600, ModTime: now}); err != nil {
			return err
		}
		if err := f.copy(archive, io.NewSectionReader(f.Content, 0, f.Bytes)); err != nil {
			return err
		}
	}
	return cmp.Or(archive.Close(), compressed.Close(), encrypted.Close())
}

// copy returns an error if the content is not that of the file.
func (f File) copy(to io.Writer, content io.Reader) error {
	sum := sha256.New()
	if _, err := io.Copy(io.MultiWriter(to, sum), content); err != nil {
		return err
	}
	if hex.EncodeToString(sum.Sum(nil)) != f.SHA256 {
		return fmt.Errorf("%q has changed since the backup was made: its SHA-256 is wrong", f.Name)
	}
	return nil
}

// unpack writes the files of a copy into a directory. accept is called before the first one.
func unpack(from io.Reader, format, directory string, identities []age.Identity, keys []string, accept func(statement) error) error {
	decrypted, err := age.Decrypt(from, identities...)
	if _, ok := errors.AsType[*age.NoIdentityMatchError](err); ok {
		return errors.New("it was not encrypted for this private key: use the key of one of the recipients of that time")
	}
	if err != nil {
		return damaged(err)
	}
	decompressed, err := zstd.NewReader(decrypted, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(8*window))
	if err != nil {
		return err
	}
	defer decompressed.Close()
	archive := tar.NewReader(decompressed)
	if _, err := archive.Next(); err != nil {
		return damaged(err)
	}
	s, err := readStatement(damageReader{archive}, format, keys)
	if err != nil {
		return err
	}
	if err := accept(s); err != nil {
		return err
	}
	for _, f := range s.Files {
		header, err := archive.Next()
		if err != nil {
			return damaged(err)
		}
		if header.Name != f.Name || header.Size != f.Bytes || filepath.Base(f.Name) != f.Name || !filepath.IsLocal(f.Name) {
			return fmt.Errorf("%w: it has the unexpected file %.80q", ErrForged, header.Name)
		}
		if err := f.save(directory, damageReader{archive}); err != nil {
			return err
		}
	}
	// age notices a missing or longer end only when it gets there. All that may be left is tar's padding.
	const padding = 2048
	switch _, err := io.CopyN(io.Discard, decompressed, padding); {
	case err == nil:
		return fmt.Errorf("%w: something follows its last file", ErrForged)
	case !errors.Is(err, io.EOF):
		return damaged(err)
	}
	return nil
}

func (f File) save(directory string, content io.Reader) error {
	file, err := os.OpenFile(filepath.Join(directory, f.Name), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(f.copy(&syncingWriter{file: file}, content), file.Close())
}

// syncingWriter keeps unwritten pages from piling up, behind which the syncs of a running etcd would wait.
type syncingWriter struct {
	file    *os.File
	pending int
}

func (w *syncingWriter) Write(p []byte) (int, error) {
	n, err := w.file.Write(p)
	if w.pending += n; err == nil && w.pending >= partBytes {
		w.pending, err = 0, w.file.Sync()
	}
	return n, err
}

// damaged explains an error of decryption or decompression. age's own text can quote the object, so it is escaped.
func damaged(err error) error {
	return fmt.Errorf("it is truncated, altered or not an off-site copy (%.200q): use another one", err.Error())
}

// damageReader tells errors of the copy from those of the disk that it is written to.
type damageReader struct{ io.Reader }

func (r damageReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		err = damaged(err)
	}
	return n, err
}
