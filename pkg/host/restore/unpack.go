package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const (
	// piece is how much of the database goes to the disk at a time, and checkEvery about the time in which etcdutl writes it.
	piece      = 8 << 20
	checkEvery = 10 * time.Millisecond
	// progressEvery is how much is copied between two lines of progress.
	progressEvery = 256 << 20
)

// unpack has etcdutl restore a snapshot into a data directory. An error has the cause from its output.
//
// etcdutl syncs the whole database at the end, and the writes of the member would wait behind that. So the file is
// synced while it grows.
func (r *restoring) unpack(ctx context.Context, snapshot, directory string, progress io.Writer, flags ...string) error {
	var output strings.Builder
	command := exec.CommandContext(ctx, r.program("etcdutl"), append([]string{"snapshot", "restore", snapshot, "--data-dir=" + directory}, flags...)...)
	command.Stdout, command.Stderr = &output, &output
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := command.Start(); err != nil {
		return err
	}
	ended := make(chan error)
	go func() { ended <- command.Wait() }()
	var written int64
	var unwritten error
	for {
		select {
		case err := <-ended:
			if err == nil {
				return unwritten
			}
			return errors.Join(ctx.Err(), fmt.Errorf("%s (%w)", causeIn(output.String()), err))
		case <-time.After(checkEvery):
		}
		info, err := os.Stat(start.DatabaseIn(directory))
		if err != nil || info.Size() < written+piece {
			continue
		}
		if err := files.Sync(start.DatabaseIn(directory)); err != nil {
			unwritten = err
		}
		if info.Size()/progressEvery > written/progressEvery {
			fmt.Fprintf(progress, "  %d of %d MiB\n", min(info.Size(), r.size)>>20, r.size>>20)
		}
		written = info.Size()
	}
}

// crash matches the line before a stack trace: that of Go's runtime, or of etcdutl's logger in either format.
var crash = regexp.MustCompile(`(?m)^(panic: |fatal error: |\S+\t(panic|fatal)\t|\{"level":"(panic|fatal)").*`)

// causeIn returns the line of etcdutl's output that says why it failed.
func causeIn(output string) string {
	output = strings.TrimSpace(output)
	return cmp.Or(crash.FindString(output), output[strings.LastIndexByte(output, '\n')+1:])
}
