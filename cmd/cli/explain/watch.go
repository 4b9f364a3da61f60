package explain

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/term"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
)

const (
	// pollInterval is how often the members are asked, since no object shows their health.
	pollInterval = 10 * time.Second
	// settleTime is the wait for more changes of objects, since they come in bursts.
	settleTime = 500 * time.Millisecond
)

// watchCluster prints the document of a running cluster whenever it changes, until it is interrupted.
func watchCluster(ctx context.Context, cluster *livegather.Cluster, format string, out io.Writer) error {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	file, isFile := out.(*os.File)
	p := printer{out: out, format: format, terminal: isFile && term.IsTerminal(int(file.Fd())) && os.Getenv("TERM") != "dumb"}
	read := func() (*explain.Explanation, error) { return explainCluster(ctx, cluster) }
	return watch(ctx, read, cluster.Changes(ctx), p.print)
}

// watch calls show with each document that says something new. Only a failure of the first read is an error. A later one
// is shown, so that "healthy" does not stay on the screen while the API server is down.
func watch(
	ctx context.Context, read func() (*explain.Explanation, error), changes <-chan struct{}, show func(*explain.Explanation) error,
) error {
	for last := []byte(nil); ; {
		document, err := read()
		switch {
		case ctx.Err() != nil:
			return nil
		case err != nil && last == nil:
			return err
		case err != nil:
			document = unreachable(err)
		}
		said, err := gist(*document)
		if err == nil && !bytes.Equal(said, last) {
			last, err = said, show(document)
		}
		if err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(pollInterval):
		case <-changes:
			time.Sleep(settleTime)
			select {
			case <-changes:
			default:
			}
		}
	}
}

// gist leaves out the times, sizes and counts that change with each read.
func gist(e explain.Explanation) ([]byte, error) {
	e.ObservedAt = nil
	e.Members = slices.Clone(e.Members)
	for i := range e.Members {
		e.Members[i].DBSizeBytes = nil
	}
	if d := e.Diagnosis; d != nil {
		e.Diagnosis = &diagnosis.Report{Verdict: d.Verdict, NotLookedAt: d.NotLookedAt}
		for _, w := range d.Waits {
			w.Age = ""
			e.Diagnosis.Waits = append(e.Diagnosis.Waits, w)
		}
		for _, f := range d.Findings {
			e.Diagnosis.Findings = append(e.Diagnosis.Findings, diagnosis.Finding{Code: f.Code, Severity: f.Severity, Members: f.Members})
		}
	}
	return json.Marshal(e)
}

// printer writes one document after the other; text on a terminal replaces the last one.
type printer struct {
	out               io.Writer
	format            string
	terminal, printed bool
}

func (p *printer) print(document *explain.Explanation) error {
	before := ""
	switch isText := p.format == "text" || p.format == detailedText; {
	case isText && p.terminal:
		before = "\x1b[H\x1b[2J\x1b[3J"
	case isText && p.printed:
		before = "\n" + strings.Repeat("=", 100) + "\n\n"
	case p.format == "yaml" && p.printed:
		before = "---\n"
	}
	p.printed = true
	text, err := encode(document, p.format)
	if err != nil {
		return err
	}
	if _, err := p.out.Write(append([]byte(before), text...)); err != nil {
		return fmt.Errorf("write explanation: %w", err)
	}
	return nil
}
