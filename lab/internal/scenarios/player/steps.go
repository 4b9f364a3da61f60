package player

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// Deadlines of steps that give none.
const (
	waitDeadline   = 2 * time.Minute
	expectDeadline = 30 * time.Second
	refusedSpan    = 10 * time.Second
	drainDeadline  = 2 * time.Minute
	rebootDeadline = 5 * time.Minute
	runDeadline    = 30 * time.Second
	fightInterval  = 3 * time.Second
	// attemptTimeout bounds the requests that a step makes for one sample.
	attemptTimeout = 10 * time.Second
	// offSpan is how long a host is off while it reboots.
	offSpan = 3 * time.Second
)

// do takes a step; what goes on after it is done under background.
func (p *Player) do(ctx, background context.Context, step scenario.Step) error {
	switch action := step.Action.(type) {
	case *scenario.Create:
		return p.create(ctx, action)
	case *scenario.Delete:
		return p.delete(ctx, action)
	case *scenario.ForceDelete:
		return p.forceDelete(ctx, action.Machine)
	case *scenario.Host:
		if action.IfDrained {
			if drained, err := p.drained(ctx, action.Host); err != nil || !drained {
				return err
			}
			p.say("%s %s", step.Kind, action.Host)
		}
		return p.host(background, step.Kind, action)
	case *scenario.Node:
		if step.Kind == "move-operator" {
			return p.moveOperator(ctx, action.Node)
		}
		if step.Kind == "uncordon" {
			p.endDrain(action.Node)
		}
		return p.cordon(ctx, action.Node, step.Kind == "cordon")
	case *scenario.Drain:
		if action.Background {
			return p.drainMeanwhile(ctx, background, action)
		}
		return p.drain(ctx, action)
	case *scenario.Evict:
		return p.evict(ctx, action)
	case *scenario.Reboot:
		return p.reboot(ctx, background, action)
	case *scenario.Strip:
		return p.strip(ctx, action.Machine, action.As)
	case *scenario.Fight:
		p.fight(background, action)
		return nil
	case *scenario.Edit:
		if action.Every > 0 {
			p.background.Go(func() {
				for ; background.Err() == nil && !decided(p.tryEdit(background, action)); p.pass(background, time.Duration(action.Every)) {
				}
			})
		}
		return p.edit(ctx, action)
	case *scenario.Member:
		return p.member(ctx, step.Kind, action.Member)
	case *scenario.Fragment:
		return p.fragment(ctx, action.Megabytes)
	case *scenario.Intercept:
		return p.intercept(ctx, action)
	case *scenario.Deliver:
		p.deliver(action.Lose)
		return nil
	case *scenario.Operator:
		return p.operator(ctx, background, action.Do)
	case *scenario.Wait:
		return p.wait(ctx, action)
	case *scenario.Hold:
		return p.hold(ctx, action)
	case *scenario.Expect:
		return p.expect(ctx, action)
	case *scenario.Assert:
		p.begin(action.Assertion)
		return nil
	case *scenario.Release:
		p.release(action.Name)
		return nil
	case *scenario.Sleep:
		p.sleep(ctx, action)
		return context.Cause(ctx)
	case *scenario.Run:
		return p.run(ctx, action)
	default:
		return fmt.Errorf("step %s cannot be taken", step.Kind)
	}
}

// host does an act of package faults, and records while it keeps the member from
// answering, or a link cut.
func (p *Player) host(background context.Context, act string, step *scenario.Host) error {
	host := step.Host
	harm, undone := faults.Named(act)
	before, _, _ := p.now()
	if harm.Effect >= faults.Slow && !undone {
		// These two leave the operator's process in place, so recordUsage does not see them.
		withOperator := (act == "pause" || act == "partition") && p.operatorRunsOn(background, host)
		p.writer.Interval(history.Interval{From: p.writer.Now(), What: history.HostDown, Subject: host, WithOperator: withOperator})
	}
	if harm.Link && !undone && !harm.Bearable {
		p.writer.Interval(history.Interval{From: p.writer.Now(), What: history.LinkCut, Subject: host, Peer: step.Peer})
	}
	request := control.Request{Operation: control.Host, Name: host, Action: act, Peer: step.Peer, Stop: step.Stop.Or(0), Every: step.Every.Or(0)}
	if err := p.target.Ask(request); err != nil {
		return fmt.Errorf("%w: %w", errUntaken, err)
	}
	switch {
	case harm.Link && undone:
		p.writer.Interval(history.Interval{To: p.writer.Now(), What: history.LinkCut, Subject: host, Peer: step.Peer})
	case harm.Effect < faults.Slow:
	case undone:
		p.writer.Interval(history.Interval{To: p.writer.Now(), What: history.HostDown, Subject: host})
	case harm.Undo.Name == "":
		p.background.Go(func() { p.untilStartedAgain(background, before, host) })
	}
	return nil
}

// untilStartedAgain returns when another etcd than the one of that sample runs on the
// host and answers, and writes down that the host is not down any more.
func (p *Player) untilStartedAgain(ctx context.Context, before facts.Facts, host string) {
	for {
		f, _, next := p.now()
		if f.At > before.At && startedAgain(before, f, host) {
			p.writer.Interval(history.Interval{To: f.MembersAt, What: history.HostDown, Subject: host})
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-next:
		}
	}
}

func startedAgain(before, now facts.Facts, host string) bool {
	process := now.Process(host)
	return now.MembersProblem == "" && process.PID != 0 && process != before.Process(host) && now.Member(host).Healthy
}

func (p *Player) wait(ctx context.Context, action *scenario.Wait) error {
	return p.await(ctx, action.Until.Text, action.Within.Or(waitDeadline), func(f facts.Facts) (bool, error) {
		ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
		defer cancel()
		objects := map[string]any{}
		for name, reference := range action.Objects {
			client, err := p.resource(reference.APIVersion, reference.Kind, reference.Namespace)
			if err != nil {
				return false, err
			}
			object, err := client.Get(ctx, reference.Name, metav1.GetOptions{})
			if err != nil {
				return false, err
			}
			objects[name] = object.Object
		}
		return action.Until.HoldsWith(f, objects)
	})
}

func (p *Player) hold(ctx context.Context, action *scenario.Hold) error {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(action.For))
	defer cancel()
	for {
		f, _, next := p.now()
		// A sample that saw no member at all, as on a busy machine, proves nothing.
		if f.MembersProblem == "" {
			holds, err := action.That.Holds(f)
			if err != nil {
				return err
			}
			if !holds {
				return fmt.Errorf("did not hold all the time: %s", action.That.Text)
			}
		}
		select {
		case <-ctx.Done():
			if errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
				return nil
			}
			return context.Cause(ctx)
		case <-next:
		}
	}
}

func (p *Player) expect(ctx context.Context, action *scenario.Expect) error {
	within := action.Within.Or(expectDeadline)
	switch {
	case action.That.Given():
		if action.Within == 0 {
			f, _, _ := p.now()
			holds, err := action.That.Holds(f)
			if err == nil && !holds {
				err = fmt.Errorf("not so: %s", action.That.Text)
			}
			return err
		}
		return p.await(ctx, action.That.Text, within, action.That.Holds)
	case action.Condition != scenario.WantCondition{}:
		return p.expectCondition(ctx, action.Condition, within)
	case action.Pass != "":
		return p.await(ctx, "a pass with "+action.Pass, within, func(facts.Facts) (bool, error) {
			passes, err := os.ReadFile(filepath.Join(p.config.Folder, history.PassesFile))
			return bytes.Contains(passes, []byte(action.Pass)), err
		})
	default:
		return p.await(ctx, fmt.Sprintf("an event %+v", action.Event), within, func(facts.Facts) (bool, error) {
			return p.sawEvent(action.Event), nil
		})
	}
}

func (p *Player) sawEvent(want scenario.WantEvent) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, e := range p.events {
		if (want.Reason == "" || e.Reason == want.Reason) && (want.Object == "" || e.Object == want.Object) && strings.Contains(e.Message, want.Contains) {
			return true
		}
	}
	return false
}

func (p *Player) expectCondition(ctx context.Context, want scenario.WantCondition, within time.Duration) error {
	var seen facts.Condition
	err := p.await(ctx, fmt.Sprintf("condition %+v", want), within, func(f facts.Facts) (bool, error) {
		conditions := f.EtcdConditions
		if want.On == "clusteroperator" {
			conditions = f.OperatorConditions
		}
		seen = facts.ConditionOf(conditions, want.Type)
		return seen.Status != "" && (want.Status == "" || seen.Status == want.Status) &&
			(want.Reason == "" || seen.Reason == want.Reason) && strings.Contains(seen.Message, want.Contains), nil
	})
	if err != nil {
		return fmt.Errorf("%w; it was %q %q %q", err, seen.Status, seen.Reason, seen.Message)
	}
	return nil
}

func (p *Player) sleep(ctx context.Context, action *scenario.Sleep) {
	span := time.Duration(action.For)
	if span == 0 {
		from, to := time.Duration(action.From), time.Duration(action.To)
		span = from + time.Duration(p.random.Int64N(int64(to-from)+1))
	}
	p.pass(ctx, span)
}

// run runs a command until it succeeds.
func (p *Player) run(ctx context.Context, action *scenario.Run) error {
	within := action.Within.Or(runDeadline)
	ctx, cancel := context.WithTimeoutCause(ctx, within, fmt.Errorf("did not succeed within %s", within))
	defer cancel()
	for last := error(nil); ; {
		command := exec.CommandContext(ctx, action.Command[0], action.Command[1:]...)
		command.Env = append(os.Environ(), "ETCDCTL_ENDPOINTS="+p.endpoints())
		output, err := command.CombinedOutput()
		if err == nil {
			p.catchUp(ctx)
			return nil
		}
		// An attempt that the deadline cut short says less than the one before.
		if ctx.Err() == nil || last == nil {
			last = fmt.Errorf("%w: %s", err, strings.TrimSpace(string(output)))
		}
		if ctx.Err() == nil {
			p.pass(ctx, 500*time.Millisecond)
		}
		if ctx.Err() != nil {
			return fmt.Errorf("%w: %w", context.Cause(ctx), last)
		}
	}
}

// catchUp waits for a sample that was read from now on. An earlier one lacks what
// a command has just done or seen, and would end the next wait too soon.
func (p *Player) catchUp(ctx context.Context) {
	now := p.writer.Now()
	// No API server may answer, which is for the next step to judge.
	_ = p.await(ctx, "a new sample", attemptTimeout, func(f facts.Facts) (bool, error) {
		return f.ObjectsAt >= now || f.ObjectsProblem != "", nil
	})
}

// endpoints are the members that etcdctl can ask at the moment.
func (p *Player) endpoints() string {
	f, _, _ := p.now()
	var urls []string
	for _, m := range f.Members {
		if m.Voter && m.Healthy {
			urls = append(urls, members.ClientURL(m.Address))
		}
	}
	return strings.Join(urls, ",")
}
