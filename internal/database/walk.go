package database

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// Any other error of this package says nothing about the file's contents.
var (
	ErrDamaged = errors.New("the database is damaged")
	ErrInUse   = errors.New("a running etcd has locked the database")
)

const bufferSize = 64 << 10

// Visitor gets one key. Its slices are valid until it returns. An error means that the key is damaged.
type Visitor func(bucket string, key, value []byte) error

// Walk checks the structure of a database, and visits each key of each bucket in order.
func Walk(ctx context.Context, path string, visit Visitor) error { return walk(ctx, path, "", visit) }

// WalkChanges visits the bucket "key" without checking the structure first. It fails only on damage that it runs into.
func WalkChanges(ctx context.Context, path string, visit Visitor) error {
	return walk(ctx, path, "key", visit)
}

func walk(ctx context.Context, path, bucket string, visit Visitor) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil || info.Size() == 0 {
		// etcd takes an empty file for a new database.
		return err
	}
	// This path also works after an upgrade has replaced the binary.
	self := "/proc/self/exe"
	if runtime.GOOS != "linux" {
		if self, err = os.Executable(); err != nil {
			return fmt.Errorf("start the database reader: %w", err)
		}
	}
	child := exec.CommandContext(ctx, self)
	child.Env = []string{bucketVariable + "=" + bucket, "GOTRACEBACK=none"}
	var stderr strings.Builder
	child.Stdin, child.Stderr = file, &stderr
	keys, err := child.StdoutPipe()
	if err == nil {
		err = child.Start()
	}
	if err != nil {
		return fmt.Errorf("start the database reader: %w", err)
	}
	from := bufio.NewReaderSize(io.TeeReader(keys, progress.PulseOf(ctx)), bufferSize)
	refused := receive(from, info.Size(), visit)
	if refused != nil {
		_ = child.Process.Kill()
	}
	err = child.Wait()
	cause, _, _ := strings.Cut(stderr.String(), "\n")
	switch code := child.ProcessState.ExitCode(); {
	case refused != nil:
		return fmt.Errorf("%w: %w", ErrDamaged, refused)
	case code == exitDamaged:
		return fmt.Errorf("%w: %.300s", ErrDamaged, cause)
	case code == exitInUse:
		return ErrInUse
	case err != nil:
		return fmt.Errorf("run the database reader: %w: %s", err, cause)
	}
	return nil
}

// receive reads what send writes. If that stops early, the child's exit code says why.
func receive(from io.Reader, fileSize int64, visit Visitor) error {
	var lengths [3]uint32
	var record []byte
	for binary.Read(from, binary.LittleEndian, lengths[:]) == nil {
		key := int64(lengths[0])
		value := key + int64(lengths[1])
		end := value + int64(lengths[2])
		if end > fileSize {
			return errors.New("a value is longer than the file")
		}
		record = slices.Grow(record[:0], int(end))[:end]
		if _, err := io.ReadFull(from, record); err != nil {
			break
		}
		if err := visit(string(record[:key]), record[key:value], record[value:]); err != nil {
			return err
		}
	}
	return nil
}
