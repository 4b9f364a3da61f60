package mustgather

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

const (
	progressDelay    = 2 * time.Second
	progressInterval = 250 * time.Millisecond
)

// showProgress keeps one line of a terminal current, beginning after progressDelay. stop erases it.
func showProgress(terminal io.Writer, status func() string) (stop func()) {
	width := 0
	step := progress.Start(progressDelay, progressInterval, func(int64) {
		line := status()
		width = max(width, len(line))
		_, _ = fmt.Fprintf(terminal, "\r%-*s", width, line)
	})
	return func() {
		// Spaces also work in a Windows console without escape sequences.
		if step.Stop(); width > 0 {
			_, _ = fmt.Fprintf(terminal, "\r%s\r", strings.Repeat(" ", width))
		}
	}
}
