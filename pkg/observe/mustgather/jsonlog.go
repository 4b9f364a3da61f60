package mustgather

import (
	"io"
	"regexp"
	"strings"
)

// jsonDocument matches the beginning of JSON that is indented, an array, or all in one line.
var jsonDocument = regexp.MustCompile(`\A\s*(\[\s*\{|\{\n|\{.*\s*\z)`)

// entryPerLine returns a log with one entry in each line, if its head shows that jq or a log store has laid it out otherwise.
func entryPerLine(head []byte, in io.Reader) io.Reader {
	if !jsonDocument.Match(head) {
		return in
	}
	return &jsonLines{from: in}
}

// jsonLines moves the line breaks of JSON. A decoder would hold a whole export in memory, and stop where one is cut.
type jsonLines struct {
	from              io.Reader
	inString, escaped bool
	// arrays has a bit for each open container, the innermost lowest. objects counts those that are objects.
	arrays  uint64
	objects int
	last    byte
}

func (j *jsonLines) Read(p []byte) (int, error) {
	n, err := j.from.Read(p)
	out := p[:0]
	for _, c := range p[:n] {
		inEntry := j.objects > 0 || c == '{'
		switch {
		case j.inString:
			j.inString, j.escaped = c != '\n' && (j.escaped || c != '"'), !j.escaped && c == '\\'
		case c <= ' ' && inEntry:
			continue
		case c == '"':
			j.inString = true
		case c == '{':
			j.arrays, j.objects = j.arrays<<1, j.objects+1
		case c == '}':
			j.arrays, j.objects = j.arrays>>1, max(j.objects-1, 0)
		case c == '[':
			j.arrays = j.arrays<<1 | 1
		case c == ']':
			j.arrays >>= 1
		case c == ',' && j.arrays&1 == 1 && (j.last == '}' || j.last == ']'):
			inEntry = false
		}
		if j.last = c; !inEntry && strings.IndexByte("[,]", c) >= 0 {
			c = '\n'
		}
		out = append(out, c)
	}
	return len(out), err
}
