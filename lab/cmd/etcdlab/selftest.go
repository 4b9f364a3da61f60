package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/parts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/session"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/selftest"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/oracle"
)

// lightLoad is writes per second. No entry is about speed, and the full load takes half of a lab's processor time.
const lightLoad = 18

type selftestOptions struct {
	run       runOptions
	rule      string
	buildOnly bool
}

func newSelftest() *cobra.Command {
	var options selftestOptions
	command := &cobra.Command{
		Use:   "selftest [SCENARIO...]",
		Short: "Break the operator's rules, one at a time, and see that scenarios notice",
		Long: `Break the operator's rules, one at a time, and see that scenarios notice.

For each entry of lab/internal/scenarios/selftest/broken.yaml, or each about the scenarios named, an
operator is built whose sources are changed as the entry says (in an overlay; no
file changes), the scenario is played with it, and the verdict must find broken
what the entry expects. The simulation is tried first, and then the lab. There
the load is light, and a scenario ends as soon as it has noticed. The entries
that a random walk of the simulation must notice have the SCENARIO "walks".

The exit status is 0 only if every broken rule was noticed.`,
		RunE: func(command *cobra.Command, arguments []string) error {
			return runSelftest(command.Context(), arguments, options)
		},
	}
	flags := command.Flags()
	flags.Int64Var(&options.run.seed, "seed", 1, "number that decides victims, delays, keys and values")
	flags.StringVar(&options.rule, "rule", "", "only entries that break this rule, such as R6.3")
	flags.StringVar(&options.run.out, "out", "", "empty or new folder for recordings, logs and verdicts (default: a new one below the temporary folder)")
	flags.BoolVar(&options.buildOnly, "build-only", false, "see that the broken operators compile, and play nothing")
	return command
}

// chosen are the entries about one of the scenarios (all, if none is named) and the
// rule (any, if it is empty).
func chosen(entries []selftest.Entry, scenarios []string, rule string) ([]selftest.Entry, error) {
	left := slices.Clone(scenarios)
	var found []selftest.Entry
	for _, e := range entries {
		if (len(scenarios) == 0 || slices.Contains(scenarios, e.Scenario)) && (rule == "" || rule == e.Rule) {
			found = append(found, e)
			left = slices.DeleteFunc(left, func(name string) bool { return name == e.Scenario })
		}
	}
	if len(left) > 0 || len(found) == 0 {
		return nil, usageError{fmt.Errorf("no broken rule is known for %s; see lab/internal/scenarios/selftest/broken.yaml", strings.TrimSpace(strings.Join(left, ", ")+" "+rule))}
	}
	return found, nil
}

func runSelftest(ctx context.Context, arguments []string, options selftestOptions) error {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, unix.SIGTERM, unix.SIGHUP)
	defer stop()
	all, err := selftest.Table()
	if err != nil {
		return err
	}
	entries, err := chosen(all, arguments, options.rule)
	if err != nil {
		return err
	}
	repository, err := parts.Repository()
	if err != nil {
		return err
	}
	if options.buildOnly {
		if err := selftest.Compile(ctx, entries, repository); err != nil {
			return err
		}
		fmt.Printf("%d entries compile\n", len(entries))
		return nil
	}
	if err := options.run.makeOut(); err != nil {
		return err
	}
	fmt.Printf("seed %d; recordings, logs and verdicts are kept in %s\n", options.run.seed, options.run.out)
	simulation := filepath.Join(options.run.out, "broken-etcdsim")
	defer os.Remove(simulation)
	if err := selftest.BuildSimulation(ctx, entries, repository, simulation); err != nil {
		return err
	}
	var lines, missed []string
	for i, e := range entries {
		fmt.Printf("\n== %s without %s: %s\n", e.Scenario, e.Rule, e.About)
		noticed, err := options.simulateBroken(ctx, e, i, repository, simulation)
		if err == nil && noticed == "" && e.Scenario != selftest.Walks {
			noticed, err = options.playBroken(ctx, entries, i, repository)
		}
		if err != nil {
			return err
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		name := e.Scenario + " without " + e.Rule
		if noticed == "" {
			missed = append(missed, name)
			noticed = "NOT NOTICED, want a broken claim with: " + e.Breaks
		}
		fmt.Printf("== %d of %d, %s: %s\n", i+1, len(entries), name, noticed)
		lines = append(lines, fmt.Sprintf("%s (%s)\n      %s", name, e.About, noticed))
	}
	fmt.Printf("\nbroken on purpose, and noticed by:\n   %s\n", strings.Join(lines, "\n   "))
	if len(missed) > 0 {
		return errors.New("not noticed: " + strings.Join(missed, ", "))
	}
	return nil
}

// simulateBroken returns the first line of the simulation that notices the entry of that index; empty if none does.
func (o selftestOptions) simulateBroken(ctx context.Context, e selftest.Entry, index int, repository, binary string) (noticed string, _ error) {
	what := e.Scenario
	if what == selftest.Walks {
		what = fmt.Sprint("--walks=", selftest.MostWalks)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	command := exec.CommandContext(ctx, binary, fmt.Sprint("--seed=", o.run.seed), what)
	command.Dir, command.Env = repository, append(os.Environ(), fmt.Sprint(selftest.EntryVariable, "=", index), "TMPDIR="+o.run.out)
	command.Cancel = func() error { return command.Process.Signal(unix.SIGTERM) }
	command.Stderr = os.Stderr
	output, err := command.StdoutPipe()
	if err = errors.Join(err, command.Start()); err != nil {
		return "", err
	}
	for lines := bufio.NewScanner(output); lines.Scan(); {
		line := lines.Text()
		if fmt.Println(line); noticed == "" && strings.Contains(line, string(oracle.Broken)+": ") && strings.Contains(line, e.Breaks) {
			noticed = "simulated " + strings.TrimSpace(line)
			cancel()
		}
	}
	// It fails whenever a run does not hold, as this one should not.
	_ = command.Wait()
	return noticed, nil
}

// playBroken plays the scenario of the entry of that index with an operator that the entry broke, and
// returns the line of the verdict that notices it.
func (o selftestOptions) playBroken(ctx context.Context, entries []selftest.Entry, index int, repository string) (string, error) {
	e := entries[index]
	parsed, file, err := read(e.Scenario, o.run.seed)
	if err != nil {
		return "", err
	}
	if err := checkFree(); err != nil {
		return "", err
	}
	var lab session.Options
	if lab.Programs, err = programs(ctx); err != nil {
		return "", err
	}
	lab.Broken = filepath.Join(o.run.out, "broken")
	defer os.RemoveAll(lab.Broken)
	if err := selftest.Build(ctx, entries, index, repository, lab.Broken); err != nil {
		return "", err
	}
	options := o.run
	options.operator, options.mostWrites = filepath.Join(lab.Broken, "cluster-etcd-operator"), lightLoad
	options.enough = func(verdict oracle.Verdict) bool { return e.Noticed(verdict) != "" }
	folder := filepath.Join(o.run.out, fmt.Sprintf("%d-%s-%s", index+1, e.Scenario, e.Rule))
	verdict, err := playOne(ctx, parsed, file, folder, lab, options)
	if err != nil {
		return "", err
	}
	return e.Noticed(verdict), nil
}
