package hostinit

import (
	"fmt"
	"os"
	"os/exec"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
)

// restartDelay keeps a daemon that fails at once from spinning.
const restartDelay = time.Second

// daemon is a process of a host that is started again when it exits.
type daemon struct {
	name    string
	reaper  *process.Reaper
	command func() *exec.Cmd
	// after, if set, is a file that must exist before the daemon starts.
	after string
	wake  chan struct{}

	mu      sync.Mutex
	stopped bool
	running *process.Process
}

// want stops the daemon and keeps it from starting, or undoes that.
func (s *daemon) want(wanted bool) error {
	s.mu.Lock()
	s.stopped = !wanted
	running := s.running
	s.mu.Unlock()
	select {
	case s.wake <- struct{}{}:
	default:
	}
	if wanted || running == nil {
		return nil
	}
	if err := running.Signal(unix.SIGKILL); err != nil {
		return err
	}
	<-running.Done()
	return nil
}

func (s *daemon) keep() {
	if s.after != "" {
		awaitFile(s.after, nil)
	}
	for {
		if started, err := s.start(); err != nil {
			fmt.Fprintln(os.Stderr, s.name+":", err)
		} else if started != nil {
			fmt.Fprintln(os.Stderr, s.name, "ended with exit status", started.ExitCode())
		}
		select {
		case <-s.wake:
		case <-time.After(restartDelay):
		}
	}
}

// awaitFile returns when a file exists, or giveUp is closed.
func awaitFile(path string, giveUp <-chan struct{}) {
	for !exists(path) {
		select {
		case <-giveUp:
			return
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// start returns nil while the daemon is not wanted.
func (s *daemon) start() (*process.Process, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped {
		return nil, nil
	}
	log, err := os.OpenFile("/var/log/"+s.name+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o640)
	if err != nil {
		return nil, fmt.Errorf("open log: %w", err)
	}
	defer log.Close()
	command := s.command()
	command.Stdout, command.Stderr = log, log
	s.running, err = s.reaper.Start(command)
	return s.running, err
}
