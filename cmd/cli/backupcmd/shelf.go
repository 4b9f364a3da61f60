package backupcmd

import (
	"context"
	"fmt"
	"io"
	"slices"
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

	// hosts are those that still answer. lists is what they have said, and missing why others have not.
	hosts   []host
	lists   []backupfile.List
	missing backupfile.List
	asked   bool
}

// List implements backupfile.Shelf. It asks the hosts only once.
func (s *Shelf) List(ctx context.Context, _, _ time.Time) (all backupfile.List, err error) {
	if !s.asked {
		hosts, err := findHosts(ctx, s.Connection)
		if err != nil {
			return all, err
		}
		time.Sleep(flushed)
		s.hosts, s.lists, s.missing = ask(ctx, hosts, hostTimeout, "--offsite=false")
		s.asked = true
	}
	all = backupfile.Merge(append(s.lists, s.missing)...)
	for _, l := range s.lists {
		all.Segments = append(all.Segments, l.Segments...)
	}
	// A requested one may be encrypted, or share its directory with others.
	all.Backups = slices.DeleteFunc(all.Backups, func(e backupfile.Entry) bool { return e.Kind == backupfile.Requested })
	return all, nil
}

// Fetch implements backupfile.Shelf.
func (s *Shelf) Fetch(ctx context.Context, node string, locations []string, directory string) error {
	read := func(from io.Reader) error { return backupfile.Receive(from, directory, s.Log) }
	for some := range slices.Chunk(locations, filesPerExec) {
		if err := s.stream(ctx, node, read, append([]string{"send-backups", "--"}, some...)...); err != nil {
			return err
		}
	}
	return nil
}

// CanScan implements backupfile.Scanner.
func (s *Shelf) CanScan() bool {
	return !slices.ContainsFunc(s.lists, func(l backupfile.List) bool { return l.Scans != backupfile.ScanFormat })
}

// Scan implements backupfile.Scanner.
func (s *Shelf) Scan(ctx context.Context, node, request string, read func(io.Reader) error) error {
	return s.stream(ctx, node, read, "send-changes", request)
}

func (s *Shelf) stream(ctx context.Context, node string, read func(io.Reader) error, arguments ...string) error {
	timeout := hostTimeout
	if len(s.hosts) == 1 {
		timeout = listTimeout
	}
	i := slices.IndexFunc(s.hosts, func(h host) bool { return h.node == node })
	if i < 0 {
		return fmt.Errorf("node %q has no etcd pod", node)
	}
	if err := s.hosts[i].stream(ctx, timeout, read, arguments...); err != nil {
		s.hosts = slices.Delete(s.hosts, i, i+1)
		return fmt.Errorf("fetch from node %s: %w", node, err)
	}
	return nil
}
