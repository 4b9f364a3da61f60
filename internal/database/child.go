package database

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"syscall"
	"time"

	"go.etcd.io/bbolt"
	bbolterrors "go.etcd.io/bbolt/errors"
	"google.golang.org/protobuf/encoding/protowire"
)

// bucketVariable makes the process a reader of the database on its standard input. If its value is empty, the reader
// checks the whole file and sends all buckets.
const bucketVariable = "ETCD_MEMBER_READ_BUCKET"

// These are values of bucketVariable too. withoutValues is like the empty one, but leaves out what clients have stored under
// their keys, which is nearly all of a database.
const allButKey, withoutValues = "!key", "!values"

// The exit codes of the child. Go's runtime also exits with exitDamaged after a panic or a fault.
const (
	exitDamaged = iota + 2
	exitInUse
	exitUnreadable
)

const lockTimeout = time.Second

// The hook is here and not in main, so that it works in every binary that links this package, tests included.
func init() {
	if bucket, ok := os.LookupEnv(bucketVariable); ok {
		exit(send(bucket))
	}
}

func exit(err error) {
	var errno syscall.Errno
	code := exitDamaged
	switch {
	case err == nil:
		syscall.Exit(0)
	case errors.Is(err, bbolterrors.ErrTimeout):
		code = exitInUse
	case errors.As(err, &errno) && errno != syscall.EFAULT:
		code = exitUnreadable
	}
	fmt.Fprintln(os.Stderr, err)
	syscall.Exit(code)
}

// send writes each key to standard output: the lengths of bucket name, key and value, and then these three.
func send(only string) error {
	only, strip := strings.CutPrefix(only, withoutValues)
	stdin := func(string, int, os.FileMode) (*os.File, error) { return os.Stdin, nil }
	options := &bbolt.Options{ReadOnly: true, Timeout: lockTimeout, OpenFile: stdin}
	if only == "" {
		options.MmapFlags = populate
	}
	db, err := bbolt.Open("", 0, options)
	if err != nil {
		return err
	}
	tx, err := db.Begin(false)
	if err != nil {
		return err
	}
	limitMemory(tx.Size())
	if only == "" {
		if err := checkPages(tx); err != nil {
			return err
		}
	}
	out := bufio.NewWriterSize(os.Stdout, bufferSize)
	err = tx.ForEach(func(name []byte, bucket *bbolt.Bucket) error {
		if bucket == nil {
			return fmt.Errorf("%.40q is not a bucket", name)
		}
		if only != "" && only != string(name) && (only != allButKey || string(name) == "key") {
			return nil
		}
		return sendBucket(out, name, bucket, strip && string(name) == "key")
	})
	return errors.Join(err, out.Flush())
}

func checkPages(tx *bbolt.Tx) error {
	if err := verdict(tx.Check()); err != nil {
		return err
	}
	// Check accepts a page that extends past the end of the database.
	pages := int(tx.Size()) / tx.DB().Info().PageSize
	for id := 2; id < pages; id++ {
		page, err := tx.Page(id)
		if err != nil {
			return err
		}
		if page.Type != "free" {
			if id += page.OverflowCount; id >= pages {
				return fmt.Errorf("page %d is too long", page.ID)
			}
		}
	}
	return nil
}

// verdict waits for the result of bbolt's check. The checker also closes its channel when it panics, a moment before the
// panic kills the process. So the check has passed only once no goroutine is left in bbolt.
func verdict(problems <-chan error) error {
	if err := <-problems; err != nil {
		return err
	}
	stacks := make([]byte, 1<<20)
	for bytes.Contains(stacks[:runtime.Stack(stacks, true)], []byte("go.etcd.io/bbolt.")) {
		time.Sleep(time.Millisecond)
	}
	return nil
}

func sendBucket(out *bufio.Writer, name []byte, bucket *bbolt.Bucket, strip bool) error {
	var previous []byte
	return bucket.ForEach(func(key, value []byte) (err error) {
		// bbolt does not check the order in small buckets. This also stops a walk through pages that form a cycle.
		if bytes.Compare(previous, key) >= 0 {
			return fmt.Errorf("key %.20x of bucket %.40q is out of order", key, name)
		}
		if previous = key; value == nil {
			return fmt.Errorf("bucket %.40q contains another bucket", name)
		}
		if strip {
			value = stripValue(value)
		}
		lengths := out.AvailableBuffer()
		for _, part := range [][]byte{name, key, value} {
			lengths = binary.LittleEndian.AppendUint32(lengths, uint32(len(part)))
		}
		// A bufio.Writer keeps its first error.
		for _, part := range [][]byte{lengths, name, key, value} {
			_, err = out.Write(part)
		}
		return err
	})
}

// stripValue cuts the field Value out of an encoded mvccpb.KeyValue. What does not decode stays, for the parent to find.
func stripValue(encoded []byte) []byte {
	const valueField = 5
	for at := 0; ; {
		field, kind, length := protowire.ConsumeField(encoded[at:])
		if length < 0 {
			return encoded
		}
		if field == valueField && kind == protowire.BytesType {
			return slices.Concat(encoded[:at], encoded[at+length:])
		}
		at += length
	}
}

// limitMemory exits before a cycle of pages or a wrong page count uses up the host's memory. An intact database needs
// some dozen bytes for each page.
func limitMemory(size int64) {
	debug.SetMaxStack(16 << 20)
	limit := uint64(256<<20 + size/8)
	go func() {
		heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
		for range time.Tick(10 * time.Millisecond) {
			if metrics.Read(heap); heap[0].Value.Uint64() > limit {
				exit(errors.New("its pages do not form a tree"))
			}
		}
	}()
}
