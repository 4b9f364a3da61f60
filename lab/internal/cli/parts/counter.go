package parts

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"time"
)

// every is how often somebody who waits hears how far the build is.
const every = 30 * time.Second

// counter reads what `go build -v` prints: the name of each package that it
// compiles, and problems.
type counter struct {
	progress io.Writer
	now      func() time.Time
	began    time.Time
	// said is when progress was written to last.
	said time.Time

	rest     []byte
	compiled int
	problems []string
}

func (c *counter) Write(data []byte) (int, error) {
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
	if strings.Contains(line, " ") {
		if !strings.HasPrefix(line, "go: downloading ") {
			c.problems = append(c.problems, line)
		}
		return
	}
	c.compiled++
	if now := c.now(); now.Sub(c.said) >= every {
		c.said = now
		fmt.Fprintf(c.progress, "   after %s: %d packages, now %s\n", now.Sub(c.began).Round(time.Second), c.compiled, line)
	}
}
