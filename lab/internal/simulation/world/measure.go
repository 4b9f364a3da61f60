package world

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"syscall"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/etcd"
	labfacts "github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve/servetest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// peerTimeout is how long a host waits for a peer port.
const peerTimeout = 3 * time.Second

func (h *host) freeBytes() int64 {
	if h.full {
		return 32 << 20
	}
	return 64 << 30
}

func (h *host) startMeasuring(pod *etcdPod) {
	w, local := h.world, h.Connect(pod.health, h.address)
	pod.member = &servetest.Member{Etcd: servetest.Etcd{
		Read: func(ctx context.Context) error {
			err := local.Await(ctx)
			if status.Code(err) == codes.Unavailable {
				return syscall.ECONNREFUSED
			}
			return err
		},
		Syncs: func(ctx context.Context) (syncs servetest.Syncs, _ error) {
			err := w.Await(ctx, func() (bool, error) {
				s := w.At(h.address)
				if s == nil {
					return true, syscall.ECONNREFUSED
				}
				syncs = servetest.Syncs{Count: s.Syncs, Seconds: s.SyncSeconds, HasLeader: s.Leader() != 0, Defragmenting: s.Defragmenting()}
				return !s.Paused, nil
			})
			return syncs, err
		},
		Free: func() (int64, error) { return read(w, h.freeBytes), nil },
		ID: func() (uint64, facts.MemberID) {
			return etcd.ClusterID, read(w, func() facts.MemberID { return cmp.Or(h.data, &etcd.Data{}).ID })
		},
	}}
	go pod.member.Run(pod.health.ctx)
	pod.links = servetest.NewLinks(pod.health.ctx, func(address string) (func(context.Context) servetest.Sample, func()) {
		return func(ctx context.Context) servetest.Sample { return h.probeLink(ctx, address, 23) }, func() {}
	})
}

// probeLink sends a request of some packets to a peer port, and returns what the kernel would report.
func (h *host) probeLink(ctx context.Context, address string, packets int) (s servetest.Sample) {
	ctx, cancel := context.WithTimeout(ctx, peerTimeout)
	defer cancel()
	var link etcd.Link
	began := time.Now()
	s.Err = h.Await(ctx, func() (bool, error) {
		peer := h.At(address)
		if link = h.linkTo(h.hostAt(address)); link.Cut || h.paused {
			return false, nil
		}
		if s.Connect, s.Refused = servetest.AtOnce, peer == nil; s.Refused {
			return true, syscall.ECONNREFUSED
		}
		return !peer.Paused, nil
	})
	if s.Err != nil {
		return s
	}
	var slowest time.Duration
	for range packets {
		if retries := link.Transit(); link.Narrow && packets > 1 {
			slowest, s.Resent = peerTimeout, s.Resent+1448
		} else if retries > 0 {
			slowest, s.Resent = max(slowest, retries), s.Resent+1448
		}
	}
	if link.Transit() > 0 {
		s.Connect = servetest.AfterLoss
	}
	s.RoundTrip = 2*link.Delay + time.Millisecond
	s.Err, s.Took = sleep(ctx, s.RoundTrip+slowest), time.Since(began)
	return s
}

// askHost makes a request of the etcd pod at an address.
func askHost[T any](ctx context.Context, p *process, route, address string, answer func(context.Context, *host, *etcdPod) T) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, etcdclient.ProbeTimeout-time.Second)
	defer cancel()
	result, err := p.Send(ctx, "host "+route+" at "+address, func(ctx context.Context) (any, error) {
		var h *host
		var pod *etcdPod
		if err := p.Await(ctx, func() (bool, error) {
			reaches, err := p.Reaches(address)
			if h = p.hostAt(address); !reaches || h.paused {
				return false, nil
			}
			// The helper containers have no hook, so they exit before etcd.
			if pod = h.pod; pod == nil || pod.stopping && route == "status" {
				return true, syscall.ECONNREFUSED
			}
			if route == "handshake" {
				return true, nil
			}
			return true, err
		}); err != nil {
			return nil, err
		}
		return answer(ctx, h, pod), ctx.Err()
	})
	typed, _ := result.(T)
	return typed, err
}

func (p *process) askStatus(ctx context.Context, address string) (facts.HostStatus, error) {
	return askHost(ctx, p, "status", address, func(ctx context.Context, h *host, pod *etcdPod) facts.HostStatus {
		weakness := pod.member.Await(ctx)
		return read(p.world, func() facts.HostStatus {
			s := facts.NewHostStatus("", "")
			if pod.process != nil && pod.etcd == nil {
				s = cmp.Or(pod.waits, s)
			}
			if s.FreeBytes, s.Measures, s.Weakness = new(h.freeBytes()), true, weakness; h.data != nil {
				s.DataCluster, s.DataMember = fmt.Sprintf("%x", etcd.ClusterID), h.data.ID.String()
			}
			return s
		})
	})
}

func (p *process) askVotes(ctx context.Context, address string) (serve.Votes, error) {
	return askHost(ctx, p, "votes", address, func(_ context.Context, h *host, _ *etcdPod) serve.Votes {
		return read(p.world, func() serve.Votes {
			config, index := cmp.Or(h.data, &etcd.Data{}).Votes()
			votes := serve.Votes{Index: index, Members: map[string]wal.Vote{}}
			for vote, ids := range map[wal.Vote][]uint64{wal.Voter: config.Voters, wal.Learner: config.Learners} {
				for _, id := range ids {
					votes.Members[facts.MemberID(id).String()] = vote
				}
			}
			return votes
		})
	})
}

func (p *process) askLinks(ctx context.Context, list []etcdclient.Member) []facts.Link {
	links := make([][]facts.Link, len(list))
	var asked sync.WaitGroup
	for i, from := range list {
		peers := slices.Delete(slices.Clone(list), i, i+1)
		var unknown []facts.Link
		for _, to := range peers {
			unknown = append(unknown, facts.Link{From: from.ID, To: to.ID})
		}
		asked.Go(func() {
			var err error
			if links[i], err = askHost(ctx, p, "links", labfacts.HostOf(from.PeerURLs[0]), func(ctx context.Context, h *host, pod *etcdPod) []facts.Link {
				return h.reportLinks(ctx, pod, peers, slices.Clone(unknown))
			}); err != nil {
				links[i] = unknown
			}
		})
	}
	asked.Wait()
	return slices.Concat(links...)
}

func (h *host) reportLinks(ctx context.Context, pod *etcdPod, peers []etcdclient.Member, links []facts.Link) []facts.Link {
	ctx, cancel := context.WithTimeout(ctx, peerTimeout)
	defer cancel()
	var probed sync.WaitGroup
	for i, peer := range peers {
		probed.Go(func() {
			address, failure := labfacts.HostOf(peer.PeerURLs[0]), ""
			if err := h.probeLink(ctx, address, 1).Err; err != nil {
				failure = err.Error()
			}
			servetest.JudgeLink(&links[i], failure, pod.links.Weakness(ctx, address, failure == ""))
		})
	}
	probed.Wait()
	return links
}
