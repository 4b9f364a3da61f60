package player

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

var errNoOperator = errors.New("no operator is running")

// operatorDeadline is how long an operator may take to end or to be started.
const operatorDeadline = time.Minute

// operator does an act of package faults, and records while it keeps the operator down.
func (p *Player) operator(ctx, background context.Context, act string) error {
	harm, undone := faults.NamedOnOperator(act)
	signal := harm.Signal
	if undone {
		signal = harm.UndoSignal
	}
	if p.scenario.OperatorPod && signal != 0 {
		// Its pod may be moving to another node.
		if err := p.awaitOperator(ctx, true); err != nil {
			return err
		}
	}
	pid, err := p.findOperator(0)
	if err != nil && signal != 0 {
		return err
	}
	if undone && p.signalled != 0 {
		// Another operator may have been started meanwhile.
		pid = p.signalled
	}
	p.signalled = pid
	if p.scenario.OperatorPod && harm.Undo == "" {
		// recordUsage records that it is down.
		return unix.Kill(pid, signal)
	}
	if p.scenario.OperatorPod && harm.Holds {
		if _, err := control.Ask(control.Request{Operation: control.Operator, Action: act}); err != nil {
			return err
		}
		return p.awaitOperator(ctx, undone)
	}
	if !undone {
		p.writer.Interval(history.Interval{From: p.writer.Now(), What: history.OperatorDown})
	}
	// The lab hears of it before the signal, or it would start the operator again.
	if harm.Holds || harm.Cuts {
		if _, err := control.Ask(control.Request{Operation: control.Operator, Action: act}); err != nil {
			return err
		}
	}
	if signal != 0 {
		if err := unix.Kill(pid, signal); err != nil {
			return fmt.Errorf("send %v to the operator: %w", signal, err)
		}
	}
	if harm.Holds {
		if err := p.awaitOperator(ctx, undone); err != nil {
			return err
		}
	}
	if undone {
		p.writer.Interval(history.Interval{To: p.writer.Now(), What: history.OperatorDown})
	} else if harm.Undo == "" {
		p.background.Go(func() { p.untilAnotherOperator(background, pid) })
	}
	return nil
}

// untilAnotherOperator waits for another operator than that one, and records that it runs.
func (p *Player) untilAnotherOperator(ctx context.Context, pid int) {
	for ctx.Err() == nil {
		if _, err := p.findOperator(pid); err == nil {
			p.writer.Interval(history.Interval{To: p.writer.Now(), What: history.OperatorDown})
			p.say("the operator runs again")
			return
		}
		p.pass(ctx, 100*time.Millisecond)
	}
}

// awaitOperator waits until an operator runs or, if runs is false, until none does.
func (p *Player) awaitOperator(ctx context.Context, runs bool) error {
	failure := "did not end"
	if runs {
		failure = "was not started"
	}
	ctx, cancel := context.WithTimeoutCause(ctx, operatorDeadline, fmt.Errorf("the operator %s within %s", failure, operatorDeadline))
	defer cancel()
	for ctx.Err() == nil {
		if _, err := p.findOperator(0); (err == nil) == runs {
			return nil
		}
		p.pass(ctx, 100*time.Millisecond)
	}
	return context.Cause(ctx)
}

// findOperator returns the process id of the operator, other than that one.
func (p *Player) findOperator(other int) (int, error) {
	if p.config.Operator == "" {
		return 0, errNoOperator
	}
	lines, err := filepath.Glob("/proc/[0-9]*/cmdline")
	if err != nil {
		return 0, fmt.Errorf("list processes: %w", err)
	}
	const name = "cluster-etcd-operator"
	programs := []string{p.config.Operator}
	if p.scenario.OperatorPod {
		programs = []string{name}
	} else if p.config.Release != "" {
		programs = append(programs, filepath.Join(p.config.Release, name))
	}
	for _, path := range lines {
		// A process that has ended has no line.
		line, err := os.ReadFile(path)
		program, _, found := bytes.Cut(line, []byte("\x00operator\x00"))
		if err != nil || !found || !slices.Contains(programs, string(program)) {
			continue
		}
		pid, err := strconv.Atoi(filepath.Base(filepath.Dir(path)))
		if err == nil && pid != other {
			return pid, nil
		}
	}
	return 0, errNoOperator
}
