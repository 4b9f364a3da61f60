package passtest

import (
	"context"
	"sync"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// Source is a pass.Source whose passes a test publishes. The zero value has none yet.
type Source struct {
	// Live returns what a pass is once all objects have been read live; nil: as it was.
	Live func(p *pass.Pass) *pass.Pass
	// ResourceUnread: JudgeAgain fails to read the etcd resource. Otherwise it is absent from a pass that does not have it.
	ResourceUnread bool

	mu     sync.Mutex
	latest *pass.Pass
	notify []func()
	asked  int
}

var _ pass.Source = (*Source)(nil)

// Publish makes p the latest pass, numbers it, and notifies the subscribers.
func (s *Source) Publish(p pass.Pass) {
	s.mu.Lock()
	p.Number = 1
	if s.latest != nil {
		p.Number = s.latest.Number + 1
	}
	s.latest = &p
	notify := s.notify
	s.mu.Unlock()
	for _, f := range notify {
		f()
	}
}

// Latest implements pass.Source.
func (s *Source) Latest() *pass.Pass {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.latest
}

// Subscribe implements pass.Source.
func (s *Source) Subscribe(notify func()) {
	s.mu.Lock()
	s.notify = append(s.notify, notify)
	known := s.latest != nil
	s.mu.Unlock()
	if known {
		notify()
	}
}

// JudgeAgain implements pass.Source.
func (s *Source) JudgeAgain(_ context.Context, p *pass.Pass) *pass.Pass {
	if s.Live != nil {
		p = s.Live(p)
	}
	now := *p
	if now.Objects.Etcd.Exists == facts.Unknown && !s.ResourceUnread {
		now.Objects.Etcd.Exists = facts.False
	}
	return &now
}

// AskForPass implements pass.Source.
func (s *Source) AskForPass() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked++
}

// Asked returns how often AskForPass was called.
func (s *Source) Asked() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.asked
}
