package wake

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"time"
)

const (
	// patience is how long etcd may take to end by itself.
	patience = 15 * time.Second
	pause    = 100 * time.Millisecond
)

// EndEtcd ends the etcd of this host's static pod, and returns when it is gone. The kubelet starts the next one. A changed manifest
// would not do that: a kubelet that has not heard the API server since it started deletes no pod.
func EndEtcd() error { return endAll("etcd", isMember) }

// EndAPIServer does the same for this host's kube-apiserver.
func EndAPIServer() error { return endAll("kube-apiserver", isAPIServer) }

func endAll(name string, matches func(line []byte) bool) error {
	// Glob fails only for a malformed pattern.
	lines, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, path := range lines {
		// A process that has ended has no line.
		line, err := os.ReadFile(path)
		if err != nil || !matches(line) {
			continue
		}
		pid, err := strconv.Atoi(filepath.Base(filepath.Dir(path)))
		if err == nil {
			err = end(pid)
		}
		if err != nil {
			return fmt.Errorf("stop %s: %w", name, err)
		}
	}
	return nil
}

// end kills a process that does not end by itself.
func end(pid int) error {
	err := syscall.Kill(pid, syscall.SIGTERM)
	for waited := time.Duration(0); err == nil; waited += pause {
		if waited == patience {
			err = syscall.Kill(pid, syscall.SIGKILL)
		} else {
			time.Sleep(pause)
			err = syscall.Kill(pid, 0)
		}
	}
	if errors.Is(err, syscall.ESRCH) {
		return nil
	}
	return err
}

// isMember reports whether a command line is that of the control plane's etcd. A host may run others, for hosted clusters.
func isMember(line []byte) bool {
	return runs(line, "etcd", "--peer-cert-file=/etc/kubernetes/static-pod-certs/")
}

func isAPIServer(line []byte) bool {
	return runs(line, "kube-apiserver", "--openshift-config=/etc/kubernetes/static-pod-resources/")
}

func runs(line []byte, binary, flag string) bool {
	arguments := bytes.Split(line, []byte{0})
	return filepath.Base(string(arguments[0])) == binary &&
		slices.ContainsFunc(arguments, func(a []byte) bool { return bytes.HasPrefix(a, []byte(flag)) })
}
