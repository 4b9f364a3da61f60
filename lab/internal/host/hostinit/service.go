package hostinit

import (
	"fmt"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
)

// restartDelay keeps a service that fails at once from spinning.
const restartDelay = time.Second

// service is a daemon of a host that is started again when it exits.
type service struct {
	name    string
	reaper  *process.Reaper
	command func() *exec.Cmd
	// after, if set, is a socket that must exist before the daemon starts.
	after string
	wake  chan struct{}

	mu      sync.Mutex
	stopped bool
	running *process.Process
}

// want stops the daemon and keeps it from starting, or undoes that.
func (s *service) want(wanted bool) error {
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

func (s *service) keep() {
	for s.after != "" && !exists(s.after) {
		time.Sleep(20 * time.Millisecond)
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

// start returns nil while the daemon is not wanted.
func (s *service) start() (*process.Process, error) {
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
	command.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	s.running, err = s.reaper.Start(command)
	return s.running, err
}
