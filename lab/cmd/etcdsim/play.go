package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/parts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/player"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	_ "github.com/openshift/cluster-etcd-operator/lab/internal/simulation/queues"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/world"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/oracle"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/report"
)

const (
	// playArgument makes this program play one job. Each needs a process, since an operator leaves goroutines behind.
	playArgument          = "--play"
	scenarioFile, logFile = "scenario.yaml", "operator.log"
	// stallTimeout ends a run whose virtual time stands still, as it does while a goroutine waits for a mutex.
	stallTimeout = 2 * time.Minute
)

// play returns the verdict in short, and an error unless that holds.
func (j job) play(ctx context.Context, directory string) (string, error) {
	repository, noRepository := parts.Repository()
	executable, noExecutable := os.Executable()
	file := filepath.Join(directory, scenarioFile)
	config, noConfig := json.Marshal(player.Config{File: file, Seed: j.seed, Folder: directory, Manifests: filepath.Join(repository, "manifests")})
	if err := errors.Join(noRepository, noExecutable, noConfig, os.Mkdir(directory, 0o755), os.WriteFile(file, []byte(j.source), 0o644)); err != nil {
		return "", err
	}
	output, err := os.Create(filepath.Join(directory, logFile))
	if err != nil {
		return "", err
	}
	defer output.Close()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		defer cancel()
		for ctx.Err() == nil {
			time.Sleep(stallTimeout)
			if info, err := os.Stat(filepath.Join(directory, history.File)); err != nil || time.Since(info.ModTime()) > stallTimeout {
				return
			}
		}
	}()
	command := exec.CommandContext(ctx, executable, playArgument, string(config))
	command.Env, command.Stderr = append(os.Environ(), "GOMAXPROCS=1", "GOGC=300", "TZ=UTC"), output
	// That prints all goroutines.
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGQUIT) }
	summary, err := command.Output()
	if err != nil {
		err = fmt.Errorf("%-10s %s: %w; see the end of %s", "CRASHED", j.name, err, output.Name())
	}
	return string(summary), err
}

// playInBubble does not return. Only a test can have a bubble, so it runs one.
func playInBubble(encoded string) {
	var config player.Config
	utilruntime.Must(json.Unmarshal([]byte(encoded), &config))
	s, _, err := scenario.Read(config.File, config.Seed)
	utilruntime.Must(err)
	// The second handler pauses between errors. It counts from a real time, which is decades after the virtual one.
	utilruntime.ErrorHandlers = utilruntime.ErrorHandlers[:1]
	config.PrivateEtcd, os.Args = s.PrivateEtcd, os.Args[:1]
	testing.Main(regexp.MatchString, []testing.InternalTest{{Name: s.Name, F: func(t *testing.T) {
		played := make(chan error)
		go synctest.Test(t, func(*testing.T) {
			played <- world.Play(s, config)
			// Waiting for a channel from outside of the bubble stops its time.
			<-played
		})
		utilruntime.Must(<-played)
		os.Exit(judge(s, config.Folder))
	}}}, nil, nil)
}

// judge returns the exit status.
func judge(s *scenario.Scenario, directory string) int {
	recording, err := history.Read(directory)
	utilruntime.Must(err)
	verdict := oracle.Judge(recording)
	utilruntime.Must(os.WriteFile(filepath.Join(directory, "verdict.txt"), []byte(verdict.String()), 0o644))
	fmt.Printf("%-10s %s, %s", verdict.Result(), s.Name, recording.End.At.Round(time.Second))
	if commands := slices.DeleteFunc(s.Steps, func(step scenario.Step) bool { return step.Kind != "run" }); len(commands) > 0 {
		fmt.Printf("; checks left to the lab: %d", len(commands))
	}
	if fmt.Println(); verdict.Holds() {
		return 0
	}
	fmt.Println(strings.Join(verdict.Failures(), "\n"))
	_, err = report.Write(directory, recording, verdict)
	utilruntime.Must(err)
	return 1
}
