package start

import (
	"errors"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

func TestWhatRunsInTheBackgroundComesAfterEverybodyElse(t *testing.T) {
	score := func() string {
		output, err := exec.Command("cat", "/proc/self/oom_score_adj").Output()
		if err != nil {
			t.Fatal(err)
		}
		return strings.TrimSpace(string(output))
	}
	before, failed := score(), errors.New("it failed")
	err := InBackground(func() error {
		if got := score(); got != "1000" {
			t.Errorf("its programs have score %s", got)
		}
		program := exec.Command("cat")
		if _, err := program.StdinPipe(); err != nil {
			return err
		}
		if err := program.Start(); err != nil {
			return err
		}
		priority, _, refused := unix.Syscall(unix.SYS_IOPRIO_GET, whoProcess, uintptr(program.Process.Pid), 0)
		if refused != 0 || priority != idle {
			t.Errorf("its programs have priority %d, %v", priority, refused)
		}
		_ = program.Process.Kill()
		_ = program.Wait()
		return failed
	})
	if !errors.Is(err, failed) || score() != before {
		t.Errorf("got %v, and then programs have score %s", err, score())
	}
}

// The kernel sends Pdeathsig when the thread ends that has started a program, and any goroutine may have used that thread before.
func TestTheBackgroundLeavesItsThreadAsItWas(t *testing.T) {
	program := exec.Command("sleep", "0.2")
	program.SysProcAttr = &unix.SysProcAttr{Pdeathsig: unix.SIGKILL}
	var thread int
	err := InBackground(func() error {
		thread = unix.Gettid()
		return program.Start()
	})
	if err := errors.Join(err, program.Wait()); err != nil {
		t.Fatal(err)
	}
	if priority, _, refused := unix.Syscall(unix.SYS_IOPRIO_GET, whoProcess, uintptr(thread), 0); refused != 0 || priority == idle {
		t.Errorf("the thread has priority %d, %v", priority, refused)
	}
}
