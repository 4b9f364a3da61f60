package start

import (
	"fmt"
	"os"
	"runtime"

	"golang.org/x/sys/unix"
)

// Values of ioprio_set(2).
const (
	whoProcess = 1
	unset      = 0
	bestEffort = 2 << 13
	idle       = 3 << 13
)

// RaisePriority lets this thread, and what takes its place, run and write before others: leaders that are late lose their
// leadership. A member works without it as well.
func RaisePriority() error {
	const nicest = -19
	err := unix.Setpriority(unix.PRIO_PROCESS, 0, nicest)
	if _, _, refused := unix.Syscall(unix.SYS_IOPRIO_SET, whoProcess, 0, bestEffort); refused != 0 && err == nil {
		err = refused
	}
	if err != nil {
		return fmt.Errorf("raise the priority of etcd: %w", err)
	}
	return nil
}

// InBackground runs do, and the programs that it starts, behind everybody else: they use the disk when nobody else does, and are the
// first to end if memory runs out. Both are wishes: do runs without them as well.
func InBackground(do func() error) error {
	const score = "/proc/self/oom_score_adj"
	if before, err := os.ReadFile(score); err == nil && os.WriteFile(score, []byte("1000"), 0) == nil {
		defer func() { _ = os.WriteFile(score, before, 0) }()
	}
	// Priority belongs to a thread. It must not end with do: that would kill programs that others have started from it.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	set := func(priority uintptr) { _, _, _ = unix.Syscall(unix.SYS_IOPRIO_SET, whoProcess, 0, priority) }
	set(idle)
	defer set(unset)
	return do()
}
