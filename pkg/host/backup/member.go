package backup

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// source is the member on this host.
type source struct {
	decide.Member
	// silence is why it does not answer.
	silence error
	// waitsForQuorum: it runs all the same.
	waitsForQuorum bool
	header         etcdclient.Header
	// database is the size of its database in bytes, and room how many more it may use.
	database, room int64
	// empty: nothing has been written to it yet.
	empty bool
	// place is its place among all voters.
	place, voters int
	copy          func(ctx context.Context, to io.Writer) error
	// defragmenting is the name of a member that does; empty for none.
	defragmenting string
	// cluster returns what shows a replacement or a rollout. It is nil if there is no quorum to ask.
	cluster func(ctx context.Context) decide.Cluster
	// heldSince is when a due backup began to wait for one; zero if it has not.
	heldSince time.Time
	// allHealthy reports whether every member is a healthy voter.
	allHealthy func(ctx context.Context) facts.Fact
	// differs reports whether a majority of the voters has other data. It is nil if there is no quorum to ask.
	differs func(ctx context.Context) bool
}

// compared adds what the other voters say about the member's data. That costs them time, so it is done only for a backup.
func (s source) compared(ctx context.Context) source {
	s.Outvoted = s.Outvoted || s.differs != nil && s.differs(ctx)
	return s
}

// ask asks the member what it is worth. Another member could answer for it, but a backup is of this one.
func (c Config) ask(ctx context.Context, client *etcdclient.Client) source {
	s := source{
		copy:       func(ctx context.Context, to io.Writer) error { return client.Snapshot(ctx, c.Endpoint, to) },
		allHealthy: func(ctx context.Context) facts.Fact { return c.areAllHealthy(ctx, client) },
	}
	var status etcdclient.Status
	if s.header, status, s.silence = client.Status(ctx, c.Endpoint); s.silence != nil {
		s.silence = cmp.Or(c.TLS.Check(), s.silence)
		return s
	}
	s.Runs, s.database, s.room = facts.True, status.DatabaseBytes, status.DatabaseLimit-status.DatabaseUsed
	s.empty = status.Revision <= 1
	// It is linearizable: a member that gives one has all that a quorum had when it was asked.
	list, err := client.MemberList(ctx, []string{c.Endpoint})
	self := list.Find(s.header.Member)
	if err != nil || self == nil {
		return s
	}
	s.Current = facts.True
	for _, m := range list.Members {
		if !m.Learner {
			s.voters++
			if m.ID < self.ID {
				s.place++
			}
		}
	}
	self.ClientURLs = []string{c.Endpoint}
	s.differs = func(ctx context.Context) bool {
		return start.Config{DataDirectory: c.DataDirectory, Log: c.Log}.Differs(ctx, client, list, c.Endpoint, 0)
	}
	probes, _ := client.Probe(ctx, list)
	s.cluster = func(ctx context.Context) decide.Cluster { return askCluster(ctx, client, list) }
	for _, p := range probes {
		if p.ID == self.ID {
			s.Corrupt = p.Corrupt
		}
		if p.Defragmenting {
			s.defragmenting = p.Name
		}
	}
	return s
}

func askCluster(ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList) (cluster decide.Cluster) {
	for _, m := range list.Members {
		if m.Learner {
			cluster.Learners++
			continue
		}
		// A voter that does not answer may be restarting.
		uptime, _ := client.Uptime(ctx, m.ClientURLs)
		cluster.Uptimes = append(cluster.Uptimes, uptime)
	}
	return cluster
}

// askPatiently is ask for a backup that nobody tries again. It waits while the member defragments.
func (c Config) askPatiently(ctx context.Context, client *etcdclient.Client) source {
	from := c.ask(ctx, client)
	if from.silence == nil || !client.Activity(ctx, c.Endpoint).Defragmenting {
		return from
	}
	fmt.Fprintf(c.Log, "etcd is defragmenting its database; waiting for at most %s\n", snapshotTimeout)
	for began := time.Now(); !from.Current.Holds() && ctx.Err() == nil && time.Since(began) < snapshotTimeout; {
		time.Sleep(time.Second)
		from = c.ask(ctx, client)
	}
	return from
}

// errSilent: the database is in use, so its file cannot be copied.
var errSilent = errors.New("etcd runs, but does not answer")

// findSource returns the member, or its files if it does not run. While etcd starts or ends, as in a rollout, it holds its database and
// does not listen. That is waited for.
func (c Config) findSource(ctx context.Context, client *etcdclient.Client) (source, error) {
	const pause, longest = 2 * time.Second, time.Minute
	for waited := time.Duration(0); ; waited += pause {
		from := c.askPatiently(ctx, client)
		if from.silence == nil {
			return from, nil
		}
		from, err := c.fromFiles(ctx, from.silence)
		if !errors.Is(err, errSilent) || !isRefused(err) || waited >= longest {
			return from, err
		}
		fmt.Fprintln(c.Log, "waiting for etcd, which is starting or stopping")
		time.Sleep(pause)
	}
}

// awaitsQuorum reports whether the member has started without quorum. Then it answers its peers but no client, and does
// not change its database. One that hangs answers nobody.
func (c Config) awaitsQuorum(ctx context.Context) bool {
	config, err := c.TLS.Load()
	endpoint, malformed := url.Parse(c.Endpoint)
	if err != nil || malformed != nil {
		return false
	}
	answers := func(address string) bool {
		presented, _ := etcdclient.Meet(ctx, address, config.Certificates[0])
		return presented != nil
	}
	return !answers(endpoint.Host) && answers(net.JoinHostPort(endpoint.Hostname(), strconv.Itoa(start.PeerPort)))
}

// fromFiles makes a source of the files of a member that does not run, or has started without quorum.
func (c Config) fromFiles(ctx context.Context, silence error) (source, error) {
	data, err := start.ReadData(c.DataDirectory)
	if err != nil {
		return source{}, err
	}
	path := start.DatabaseIn(c.DataDirectory)
	file, err := os.Open(path)
	if err != nil {
		return source{}, errors.Join(silence, err)
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return source{}, err
	}
	runs := isOpen(file)
	if runs && (isRefused(silence) || !c.awaitsQuorum(ctx)) {
		return source{}, fmt.Errorf("%w: %w", errSilent, silence)
	}
	return source{
		Member:  decide.Member{Outvoted: start.Outvoted(filepath.Join(c.DataDirectory, "member"))},
		silence: silence, waitsForQuorum: runs, database: info.Size(),
		header: etcdclient.Header{ClusterID: data.Cluster, Member: data.Member},
		copy:   func(_ context.Context, to io.Writer) error { return copyDatabase(path, to) },
	}, nil
}

// isRefused reports whether nothing listens. gRPC keeps only the text of the cause.
func isRefused(err error) bool { return strings.Contains(err.Error(), unix.ECONNREFUSED.Error()) }

// isOpen reports whether etcd has locked its database.
func isOpen(file *os.File) bool {
	if err := unix.Flock(int(file.Fd()), unix.LOCK_SH|unix.LOCK_NB); err != nil {
		return true
	}
	// etcd would wait for the lock.
	return unix.Flock(int(file.Fd()), unix.LOCK_UN) != nil
}

// copyDatabase writes the database of a member that takes no writes as the member would have sent it.
func copyDatabase(path string, to io.Writer) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	before, err := file.Stat()
	if err != nil {
		return err
	}
	sum := sha256.New()
	if _, err := io.Copy(io.MultiWriter(to, sum), file); err != nil {
		return err
	}
	after, err := file.Stat()
	if err == nil && !after.ModTime().Equal(before.ModTime()) {
		err = errors.New("etcd has changed its database in the meantime; run the backup again")
	}
	if err != nil {
		return err
	}
	_, err = to.Write(sum.Sum(nil))
	return err
}
