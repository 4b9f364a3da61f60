package preflight

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// containerIDs is how many user and group IDs containers need besides root's: guards run as 65532.
const containerIDs = 65535

// Start starts a command in the namespaces that a lab lives in. For an ordinary user that includes a user namespace, and the
// command must call AwaitRoot first.
func Start(command *exec.Cmd) error {
	command.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: unix.CLONE_NEWNET | unix.CLONE_NEWNS | unix.CLONE_NEWPID | unix.CLONE_NEWIPC | unix.CLONE_NEWUTS,
		Pdeathsig:  unix.SIGKILL, Setpgid: true,
	}
	if os.Geteuid() == 0 {
		if err := command.Start(); err != nil {
			return fmt.Errorf("the kernel does not let this process make namespaces: %w", err)
		}
		return nil
	}
	users, noUsers := mapping("uid", os.Geteuid())
	groups, noGroups := mapping("gid", os.Getegid())
	if err := errors.Join(noUsers, noGroups); err != nil {
		return err
	}
	command.SysProcAttr.Cloneflags |= unix.CLONE_NEWUSER
	// The command is executed before it is root, which would cost it its capabilities.
	for capability := uintptr(0); ; capability++ {
		if unix.Prctl(unix.PR_CAPBSET_READ, capability, 0, 0, 0) != nil {
			break
		}
		command.SysProcAttr.AmbientCaps = append(command.SysProcAttr.AmbientCaps, capability)
	}
	if err := command.Start(); err != nil {
		return fmt.Errorf("the kernel does not let an ordinary user make namespaces (%w); allow it (sysctl user.max_user_namespaces, "+
			"kernel.unprivileged_userns_clone, kernel.apparmor_restrict_unprivileged_userns) or run as root", err)
	}
	for _, words := range [][]string{groups, users} {
		arguments := append([]string{strconv.Itoa(command.Process.Pid)}, words[1:]...)
		if output, err := exec.Command(words[0], arguments...).CombinedOutput(); err != nil {
			_, _ = command.Process.Kill(), command.Wait()
			return fmt.Errorf("%s: %w: %s", words[0], err, bytes.TrimSpace(output))
		}
	}
	return nil
}

// AwaitRoot returns when Start has mapped this process to root.
func AwaitRoot() {
	for os.Geteuid() != 0 {
		time.Sleep(5 * time.Millisecond)
	}
}

// mapping returns the command that maps IDs of a kind, uid or gid, without its first argument.
func mapping(kind string, own int) ([]string, error) {
	program, err := exec.LookPath("new" + kind + "map")
	if err != nil {
		return nil, fmt.Errorf("new%smap is missing: install the uidmap package (shadow-utils on Fedora), or run as root", kind)
	}
	names := []string{strconv.Itoa(os.Geteuid())}
	if current, err := user.Current(); err == nil {
		names = append(names, current.Username)
	}
	// A file that is missing has no range either.
	ranges, _ := os.ReadFile("/etc/sub" + kind)
	first := subordinateRange(string(ranges), names)
	if first == "" {
		return nil, fmt.Errorf("/etc/sub%s gives you no range of %d IDs, which containers need: run `sudo usermod --add-sub%[1]ss 200000-265535 %[3]s`, or run as root",
			kind, containerIDs, names[len(names)-1])
	}
	return []string{program, "0", strconv.Itoa(own), "1", "1", first, strconv.Itoa(containerIDs)}, nil
}

// subordinateRange returns the first ID of a sufficient range that one of names has in the text of /etc/subuid or /etc/subgid.
func subordinateRange(text string, names []string) string {
	for line := range strings.Lines(text) {
		fields := strings.Split(strings.TrimSpace(line), ":")
		for _, name := range names {
			if len(fields) != 3 || fields[0] != name {
				continue
			}
			if count, err := strconv.Atoi(fields[2]); err == nil && count >= containerIDs {
				return fields[1]
			}
		}
	}
	return ""
}

// RemoveSubcommand is the argument with which this program must call AwaitRoot and then remove the directory that follows.
const RemoveSubcommand = "remove-as-root-of-a-lab"

// RemoveAll removes a directory of a lab, also what containers have written there under IDs of their own.
func RemoveAll(directory string) error {
	err := os.RemoveAll(directory)
	if !errors.Is(err, os.ErrPermission) || os.Geteuid() == 0 {
		return err
	}
	command := exec.Command("/proc/self/exe", RemoveSubcommand, directory)
	if Start(command) != nil || command.Wait() != nil {
		return err
	}
	return nil
}
