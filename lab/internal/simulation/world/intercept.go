package world

import (
	"context"
	"regexp"

	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// interception is an intercept step that is in force.
type interception struct {
	scenario.Intercept
	pattern           *regexp.Regexp
	matched           int
	caught, delivered chan struct{}
	// lost is set before delivered is closed.
	lost error
}

// intercept takes the lock, as does deliver.
func (w *world) intercept(step *scenario.Intercept) (caught <-chan struct{}, deliver func(lose bool)) {
	i := &interception{Intercept: *step, pattern: regexp.MustCompile(step.Request), caught: make(chan struct{}), delivered: make(chan struct{})}
	w.Do(func() { w.interceptions = append(w.interceptions, i) })
	return i.caught, func(lose bool) {
		if lose {
			i.lost = errReset
		}
		w.Do(func() { w.interceptions = nil; w.log("deliver", i.Request, i.lost) })
		close(i.delivered)
	}
}

// catch takes the lock. It returns nil if a request or its answer passes.
func (w *world) catch(what string, answer bool) *interception {
	return read(w, func() *interception {
		return facts.First(w.interceptions, func(i *interception) bool {
			if i.Answer != answer || !i.pattern.MatchString(what) {
				return false
			}
			if i.matched++; i.matched == i.Skip+1 {
				w.log("intercept", what)
				close(i.caught)
			}
			return i.matched > i.Skip
		})
	})
}

func (i *interception) wait(ctx context.Context) error {
	if i == nil {
		return nil
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-i.delivered:
		return i.lost
	}
}

// serveLate has a request served when it is delivered, whether or not its sender still waits.
func (i *interception) serveLate(ctx context.Context, serve func(context.Context) (any, error)) (any, error) {
	var result any
	served := make(chan error, 1)
	go func() {
		err := i.wait(context.Background())
		if err == nil {
			ctx, cancel := context.WithTimeout(context.Background(), etcdclient.WriteTimeout)
			defer cancel()
			result, err = serve(ctx)
		}
		served <- err
	}()
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case err := <-served:
		return result, err
	}
}
