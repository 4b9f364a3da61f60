package hosts

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

// attachDeadline is how long strace may take to attach to etcd, or to detach.
const attachDeadline = 20 * time.Second

// SlowDisk adds a delay to each sync of the etcd that runs now, until HealDisk or until that process exits.
func (h *Host) SlowDisk(delay time.Duration) error {
	return h.whileOn("slow the disk of", func() error {
		if err := h.stopTracer(); err != nil {
			return err
		}
		below, err := descendants(h.process.PID)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(below, func(pid int) bool { return runs(pid, "etcd") })
		if i < 0 {
			return fmt.Errorf("%w etcd", errNoProcess)
		}
		log, err := os.OpenFile(h.LogPath(), os.O_APPEND|os.O_WRONLY, 0)
		if err != nil {
			return fmt.Errorf("open log: %w", err)
		}
		defer log.Close()
		command := exec.Command("strace", "-fqq", "-o", os.DevNull, "-e", "trace=fdatasync",
			"-e", fmt.Sprintf("inject=fdatasync:delay_exit=%d", delay.Microseconds()), "-p", strconv.Itoa(below[i]))
		if delay == faults.Hang {
			// If a commit of the database hangs too, /readyz fails and the gateway spares the API server that member.
			// A real API server goes on using it.
			command.Args = append(command.Args, onlyWAL(below[i])...)
		}
		command.Stderr = log
		if h.tracer, err = h.settings.Reaper.Start(command); err != nil {
			return fmt.Errorf("%w; this fault needs the strace package", err)
		}
		return h.awaitTracer(below[i])
	})
}

// onlyWAL returns the arguments that limit strace to the WAL files that a process has open.
func onlyWAL(pid int) (arguments []string) {
	open, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid))
	for _, link := range open {
		if path, _ := os.Readlink(link); filepath.Ext(path) == ".wal" {
			arguments = append(arguments, "-P", path)
		}
	}
	return arguments
}

// awaitTracer returns when strace has attached, so that a fault which was not injected is an error.
func (h *Host) awaitTracer(pid int) error {
	for deadline := time.After(attachDeadline); ; {
		status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		if err != nil || bytes.Contains(status, fmt.Appendf(nil, "TracerPid:\t%d\n", h.tracer.PID)) {
			return err
		}
		select {
		case <-h.tracer.Done():
			return errors.New("strace has exited; see " + h.LogPath())
		case <-deadline:
			return fmt.Errorf("strace has not attached within %s", attachDeadline)
		case <-time.After(20 * time.Millisecond):
		}
	}
}

// HealDisk undoes SlowDisk.
func (h *Host) HealDisk() error { return h.whileOn("heal the disk of", h.stopTracer) }

// stopTracer is called with h.mu held.
func (h *Host) stopTracer() error {
	if h.tracer == nil {
		return nil
	}
	if err := h.tracer.Signal(unix.SIGTERM); err != nil {
		return err
	}
	select {
	case <-h.tracer.Done():
		return nil
	case <-time.After(attachDeadline):
		return fmt.Errorf("strace has not detached within %s", attachDeadline)
	}
}
