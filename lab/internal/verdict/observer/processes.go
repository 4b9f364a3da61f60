package observer

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

// processesInterval is between two searches: two processes that follow each other
// faster differ all the same in when they were started.
const processesInterval = time.Second

// findProcesses looks for etcd's processes again and again.
func (o *Observer) findProcesses(ctx context.Context) {
	ticker := time.NewTicker(processesInterval)
	defer ticker.Stop()
	for ctx.Err() == nil {
		found := o.settings.Processes()
		o.mu.Lock()
		o.processes = found
		o.mu.Unlock()
		select {
		case <-ctx.Done():
		case <-ticker.C:
		}
	}
}

// Processes finds every etcd of the lab.
func Processes() []facts.Process { return processes("/proc") }

// processes finds every etcd below a folder like /proc, by member and process id.
func processes(proc string) []facts.Process {
	// A pattern without a mistake gives no error.
	lines, _ := filepath.Glob(filepath.Join(proc, "[0-9]*", "cmdline"))
	var found []facts.Process
	for _, path := range lines {
		// A process that has ended has no line.
		line, err := os.ReadFile(path)
		if err != nil {
			continue
		}
		folder := filepath.Dir(path)
		program, _, _ := bytes.Cut(line, []byte{0})
		name := ""
		// A learner that catches up on private ports exits before it votes.
		if filepath.Base(string(program)) == "etcd" && !bytes.Contains(line, []byte("--listen-client-urls=https://127.")) {
			name = memberIn(folder)
		}
		if name == "" {
			continue
		}
		pid, err := strconv.Atoi(filepath.Base(folder))
		began, running := startOf(filepath.Join(folder, "stat"))
		if err == nil && running {
			found = append(found, facts.Process{Member: name, PID: pid, Began: began})
		}
	}
	slices.SortFunc(found, func(a, b facts.Process) int {
		if order := strings.Compare(a.Member, b.Member); order != 0 {
			return order
		}
		return a.PID - b.PID
	})
	return found
}

// memberIn reads the name of an etcd's member from its variables: it is found out when
// the member starts, and is no argument. A smoke test or a test restore is no member, whatever its name: it
// serves on the loopback interface.
func memberIn(folder string) string {
	variables, err := os.ReadFile(filepath.Join(folder, "environ"))
	if err != nil || bytes.Contains(variables, []byte("ETCD_ADVERTISE_CLIENT_URLS=https://127.")) {
		return ""
	}
	for variable := range bytes.SplitSeq(variables, []byte{0}) {
		if name, is := bytes.CutPrefix(variable, []byte("ETCD_NAME=")); is {
			return string(name)
		}
	}
	return ""
}

// startOf reads when a process was started.
func startOf(stat string) (began uint64, running bool) {
	text, err := os.ReadFile(stat)
	if err != nil {
		return 0, false
	}
	// The name in parentheses may hold anything; the start is the 20th field after
	// it.
	fields := bytes.Fields(text[bytes.LastIndexByte(text, ')')+1:])
	if len(fields) < 20 {
		return 0, false
	}
	began, err = strconv.ParseUint(string(fields[19]), 10, 64)
	return began, err == nil
}
