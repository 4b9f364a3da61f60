package live

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

// linkInterval is how often links are asked for between observations (rule R21.4).
const linkInterval = 10 * time.Second

// AskLinks returns a Link from each member to each other one. It takes no longer than the probe of a member.
type AskLinks func(ctx context.Context, members []etcdclient.Member) []facts.Link

// AskLinksWith asks hosts and members with a client certificate. An observer that looks only once has no history.
func AskLinksWith(files etcdclient.TLSFiles, history *serve.ProberHistory) AskLinks {
	return func(ctx context.Context, members []etcdclient.Member) []facts.Link {
		return serve.AskLinks(ctx, members, files, history)
	}
}

// lastLinks is what the last observation found.
type lastLinks struct {
	members []etcdclient.Member
	links   []facts.Link
	at      time.Time
}

// askLinks begins to ask for the links between members, and returns a function that adds them to the observation.
func (l *observation) askLinks(ctx context.Context, members []etcdclient.Member) (wait func()) {
	if l.AskLinks == nil {
		return func() {}
	}
	// A snapshot fills a slow link. Probes would slow it down, and blame the link for the packets that it drops.
	members = slices.DeleteFunc(slices.Clone(members), func(m etcdclient.Member) bool { return m.ID == l.receiving })
	answer := make(chan []facts.Link, 1)
	go func() { answer <- l.AskLinks(ctx, members) }()
	return func() {
		l.Etcd.Links, l.Etcd.LinksAsked = <-answer, true
		l.lastLinks.Store(&lastLinks{members, l.Etcd.Links, l.Clock.Now()})
	}
}

// watchLinks asks for an observation when a link breaks or heals, of which nothing else would tell. No fact is made of it.
func (o *Observer) watchLinks(ctx context.Context) {
	for wait := linkInterval; ; {
		select {
		case <-ctx.Done():
			return
		case <-o.Clock.After(wait):
		}
		last := cmp.Or(o.lastLinks.Load(), &lastLinks{})
		if wait = linkInterval - o.Clock.Since(last.at); wait > 0 {
			continue
		}
		wait = linkInterval
		if !slices.EqualFunc(last.links, o.AskLinks(ctx, last.members), func(a, b facts.Link) bool { return a.Reaches == b.Reaches }) {
			o.onChange()
		}
	}
}
