package parts

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"
)

// reportInterval is that of hack/progress.sh, which does the same for make.
const reportInterval = 15 * time.Second

// counter reads what `go build -v` prints: the name of each package that it
// compiles, and problems.
type counter struct {
	mutex    sync.Mutex
	rest     []byte
	compiled int
	last     string
	problems []string
}

func (c *counter) Write(data []byte) (int, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.rest = append(c.rest, data...)
	for {
		line, rest, whole := bytes.Cut(c.rest, []byte("\n"))
		if !whole {
			return len(data), nil
		}
		c.rest = rest
		c.read(string(line))
	}
}

func (c *counter) read(line string) {
	switch {
	case strings.HasPrefix(line, "go: downloading "):
		c.last = strings.TrimPrefix(line, "go: ")
	case strings.Contains(line, " "):
		c.problems = append(c.problems, line)
	default:
		c.compiled, c.last = c.compiled+1, line
	}
}

// report says how far the build is until stop is called, also while the linker is silent.
func (c *counter) report(progress io.Writer) (stop func()) {
	began, ticks, done := time.Now(), time.Tick(reportInterval), make(chan struct{})
	go func() {
		for {
			select {
			case <-done:
				return
			case <-ticks:
				c.mutex.Lock()
				fmt.Fprintf(progress, "   after %s: %d packages, last: %s\n", time.Since(began).Round(time.Second), c.compiled, c.last)
				c.mutex.Unlock()
			}
		}
	}()
	return func() { done <- struct{}{} }
}
