package backupcmd

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
)

const (
	// filesPerExec keeps the URL of an exec short enough for proxies.
	filesPerExec = 40
	// flushed is when the journal has a change that a script has made just before this command.
	flushed = 1200 * time.Millisecond
)

// Shelf is the backups and journals of all hosts of a running cluster.
type Shelf struct {
	Connection *command.Connection
	Log        io.Writer

	hosts []host
}

// List implements backupfile.Shelf.
func (s *Shelf) List(ctx context.Context, _, _ time.Time) (all backupfile.List, err error) {
	if s.hosts == nil {
		if s.hosts, err = findHosts(ctx, s.Connection); err != nil {
			return all, err
		}
		time.Sleep(flushed)
	}
	lists := ask(ctx, s.hosts, "--offsite=false")
	all = backupfile.Merge(lists...)
	for _, l := range lists {
		all.Segments = append(all.Segments, l.Segments...)
	}
	// A requested one may be encrypted, or share its directory with others.
	all.Backups = slices.DeleteFunc(all.Backups, func(e backupfile.Entry) bool { return e.Kind == backupfile.Requested })
	return all, nil
}

// Fetch implements backupfile.Shelf.
func (s *Shelf) Fetch(ctx context.Context, node string, locations []string, directory string) error {
	i := slices.IndexFunc(s.hosts, func(h host) bool { return h.node == node })
	if i < 0 {
		return fmt.Errorf("node %q has no etcd pod", node)
	}
	for some := range slices.Chunk(locations, filesPerExec) {
		in, out := io.Pipe()
		var stderr bytes.Buffer
		sent := make(chan error)
		go func() {
			err := s.hosts[i].run(ctx, out, &stderr, append([]string{"send-backups", "--"}, some...)...)
			_ = out.CloseWithError(err)
			sent <- err
		}()
		err := backupfile.Receive(in, directory, s.Log)
		if err == nil {
			_, err = io.Copy(io.Discard, in)
		}
		_ = in.CloseWithError(err)
		if err = cmp.Or(err, <-sent); err != nil {
			return fmt.Errorf("fetch from node %s: %w: %s; run the command again", node, err, strings.TrimSpace(stderr.String()))
		}
	}
	return nil
}
