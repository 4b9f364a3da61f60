package etcd

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	labfacts "github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

func TestContract(t *testing.T) {
	etcdclienttest.RunContract(t, etcdclienttest.Implementation{New: newSubject, Run: synctest.Test})
}

// subject implements etcdclienttest.Subject.
type subject struct {
	cluster *Cluster
	byID    map[facts.MemberID]*Server
	cut     map[string]bool
	places  int
}

func newSubject(t *testing.T, options etcdclienttest.Options) etcdclienttest.Subject {
	s := &subject{byID: map[facts.MemberID]*Server{}, cut: map[string]bool{}}
	s.cluster = &Cluster{MaxLearners: cmp.Or(options.MaxLearners, 8), Link: func(a, b string) Link { return Link{Cut: s.cut[a] || s.cut[b]} }}
	for id := facts.MemberID(1); int(id) <= options.Voters; id++ {
		s.byID[id] = s.cluster.Start(id.String(), labfacts.HostOf(s.Place(t)), NewData(id))
	}
	s.cluster.Bootstrap()
	var running sync.WaitGroup
	running.Go(func() { s.cluster.Run(t.Context()) })
	t.Cleanup(running.Wait)
	time.Sleep(3 * healthInterval)
	return s
}

func (*subject) Send(ctx context.Context, _ string, serve func(context.Context) (any, error)) (any, error) {
	return serve(ctx)
}
func (*subject) Reaches(string) (bool, error) { return true, nil }
func (*subject) TLS() etcdclient.TLSFiles     { return etcdclient.TLSFiles{} }

func (s *subject) Dial(urls []string, load func() (*tls.Config, error)) (etcdclient.Conn, error) {
	return s.cluster.Dialer(s)(urls, load)
}

func (s *subject) Endpoints() (urls []string) {
	for _, server := range s.byID {
		urls = append(urls, members.ClientURL(server.Address))
	}
	return urls
}

func (s *subject) Place(testing.TB) string {
	s.places++
	return members.PeerURL(fmt.Sprint("192.0.2.", s.places))
}

func (s *subject) Start(_ testing.TB, id facts.MemberID) {
	s.cluster.Do(func() {
		data := cmp.Or(s.byID[id], &Server{Data: NewData(id)}).Data
		s.byID[id] = s.cluster.Start(id.String(), labfacts.HostOf(s.byID[1].member(id).PeerURLs[0]), data)
	})
}

func (s *subject) Kill(_ testing.TB, id facts.MemberID) { s.cluster.Do(s.byID[id].Kill) }
func (s *subject) Pause(_ testing.TB, id facts.MemberID) {
	s.cluster.Do(func() { s.byID[id].Paused = true })
}

func (s *subject) Resume(_ testing.TB, id facts.MemberID) {
	s.cluster.Do(func() { s.byID[id].Paused = false })
}

func (s *subject) CutOff(_ testing.TB, id facts.MemberID) {
	s.cluster.Do(func() { s.cut[s.byID[id].Address] = true })
}

func (s *subject) Reconnect(_ testing.TB, id facts.MemberID) {
	s.cluster.Do(func() { delete(s.cut, s.byID[id].Address) })
}

func (s *subject) everywhere(t testing.TB, apply func(*Server)) {
	if err := s.cluster.Connect(s, s.byID[1].Address).do(t.Context(), "", write(apply)); err != nil {
		t.Fatal(err)
	}
}

func (s *subject) Write(t testing.TB, entries int) {
	for range entries {
		s.everywhere(t, func(s *Server) { s.put("key", nil) })
	}
}

func (s *subject) Exhaust(t testing.TB, id facts.MemberID) {
	s.everywhere(t, func(s *Server) {
		s.alarms = append(s.alarms, etcdclient.Alarm{Member: id, Kind: etcdclient.AlarmNoSpace})
	})
}

func (s *subject) MarkCorrupt(t testing.TB, id facts.MemberID) {
	s.everywhere(t, func(s *Server) {
		s.alarms = append(s.alarms, etcdclient.Alarm{Member: id, Kind: etcdclient.AlarmCorrupt})
	})
}

func (s *subject) Delete(t testing.TB, free int64) {
	s.everywhere(t, func(s *Server) { s.fileBytes += free })
}

func (s *subject) Copy(_ testing.TB, id facts.MemberID) func() {
	s.cluster.Do(func() { s.byID[id].copies++ })
	return func() { s.cluster.Do(func() { s.byID[id].copies-- }) }
}

func (s *subject) Damage(_ testing.TB, id facts.MemberID) {
	s.cluster.Do(func() { s.byID[id].hashes[s.byID[id].revision()]++ })
}

// RotateCertificates only restarts the members: package world checks certificates.
func (s *subject) RotateCertificates(t testing.TB) {
	for id := range s.byID {
		s.Kill(t, id)
		s.Start(t, id)
	}
}

func (s *subject) Connections(_ testing.TB, id facts.MemberID) (count int) {
	s.cluster.Do(func() { count = s.byID[id].connections })
	return count
}
