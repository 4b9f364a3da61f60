// The command etcdsim plays scenarios and random walks against the real operator, in virtual time.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/parts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/campaign"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
)

const description = `Play scenarios and random walks against the real operator in virtual time, and judge them.
A SCENARIO is the name of a built-in one, or a YAML file. Without any, and without
--walks, it plays the built-in ones that need no real lab, and the simulation's own.

A seed decides the steps, but not losses or the order of events, so runs differ. A run
that does not hold keeps its directory; docs/dev/simulation.md explains the files.
The exit status is 0 only if all that was asked for was played, and holds.`

// ownScenarios are those that the lab cannot play.
const ownScenarios = "lab/internal/simulation/scenarios/*.yaml"

type options struct {
	seed                int64
	walks, first, times int
	out                 string
}

// job is one run. Its directory has that name.
type job struct {
	name, source string
	seed         int64
}

func main() {
	if len(os.Args) == 3 && os.Args[1] == playArgument {
		playInBubble(os.Args[2])
	}
	var o options
	command := &cobra.Command{
		Use: "etcdsim [SCENARIO...]", Long: description, SilenceUsage: true,
		RunE: func(_ *cobra.Command, arguments []string) error { return o.run(arguments) },
	}
	command.Flags().Int64Var(&o.seed, "seed", 1, "number that decides walks, victims and the pauses between steps")
	command.Flags().IntVar(&o.walks, "walks", 0, "how many random walks")
	command.Flags().IntVar(&o.first, "first", 1, "number of the first walk")
	command.Flags().IntVar(&o.times, "times", 1, "how often each is played")
	command.Flags().StringVar(&o.out, "out", "", "new directory that keeps all runs (default: a temporary one, for those that do not hold)")
	if command.Execute() != nil {
		os.Exit(1)
	}
}

// jobs prints the scenarios that need the lab, and counts them.
func (o options) jobs(names []string) (jobs []job, needLab int, err error) {
	if len(names) == 0 && o.walks == 0 {
		repository, err := parts.Repository()
		if err != nil {
			return nil, 0, err
		}
		own, _ := fs.Glob(os.DirFS(repository), ownScenarios) // The pattern is valid.
		names = scenario.Builtin()
		for _, file := range own {
			names = append(names, filepath.Join(repository, file))
		}
	}
	for _, name := range names {
		s, _, err := scenario.Read(name, o.seed)
		if err != nil {
			return nil, 0, err
		}
		if needs := s.NotSimulated(); len(needs) > 0 {
			fmt.Printf("%-10s %s needs %s\n", "lab only", s.Name, strings.Join(needs, ", "))
			needLab++
		} else {
			jobs = append(jobs, job{s.Name, s.Source, o.seed})
		}
	}
	for number := o.first; number < o.first+o.walks; number++ {
		walk := campaign.NewHarshWalk(number, o.seed)
		jobs = append(jobs, job{walk.Name, walk.Text, walk.Seed})
	}
	return slices.Repeat(jobs, o.times), needLab, nil
}

func (o options) run(names []string) error {
	if o.walks < 0 || o.first < 1 || o.times < 1 {
		return errors.New("--first and --times must be above zero, and --walks not below")
	}
	jobs, needLab, err := o.jobs(names)
	if err != nil {
		return err
	}
	out := o.out
	if out == "" {
		out, err = os.MkdirTemp("", "etcdsim-")
		// This fails if a run is kept in it.
		defer os.Remove(out)
	} else {
		err = os.Mkdir(out, 0o755)
	}
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	var held, failed atomic.Int64
	var running errgroup.Group
	running.SetLimit(runtime.GOMAXPROCS(0))
	began := time.Now()
	for i := 0; i < len(jobs) && ctx.Err() == nil; i++ {
		running.Go(func() error {
			directory := filepath.Join(out, fmt.Sprint(i+1, "-", jobs[i].name))
			switch summary, err := jobs[i].play(ctx, directory); {
			case ctx.Err() != nil:
			case err != nil:
				failed.Add(1)
				fmt.Printf("%s   again: bin/etcdsim --seed %d %s\n", cmp.Or(summary, err.Error()+"\n"), jobs[i].seed, filepath.Join(directory, scenarioFile))
				return nil
			default:
				held.Add(1)
				if fmt.Print(summary); o.out != "" {
					return nil
				}
			}
			return os.RemoveAll(directory)
		})
	}
	err = running.Wait()
	fmt.Printf("%d hold, %d do not, %d need the lab; %s\n", held.Load(), failed.Load(), needLab, time.Since(began).Round(time.Second))
	if int(held.Load()) < len(jobs) || needLab > 0 && len(names) > 0 {
		return errors.Join(err, errors.New("not all that was asked for holds"))
	}
	return err
}
