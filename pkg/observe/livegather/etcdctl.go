package livegather

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/exec"
)

const (
	// localMember is the etcd of the pod in which etcdctl runs. By default etcdctl picks any member, even one that hangs.
	localMember = "https://localhost:2379"
	// endpointTimeout is etcdctl's own timeout for each endpoint, and execTimeout what is added for reaching the pod.
	endpointTimeout = 5 * time.Second
	execTimeout     = 5 * time.Second
	// stragglerTimeout is how long the other pods may take once a majority has listed the members. One on a dead host
	// would delay every reading by the two timeouts above.
	stragglerTimeout = 2 * time.Second
)

// answer is what `etcdctl member list` gave in one pod.
type answer struct {
	pod     string
	text    []byte
	err     error
	Members []struct{ ClientURLs []string }
}

// etcdInfo adds the files of etcd_info. It asks every member for its member list, because after a split brain they differ.
func (c *Cluster) etcdInfo(ctx context.Context, found *files, pods []corev1.Pod) {
	best, endpoints := choose(memberLists(pods, func(pod string) ([]byte, error) {
		return c.etcdctl(ctx, pod, []string{localMember}, "member_list")
	}), pods)
	found.add("etcd_info/member_list.json", best.text, best.err)
	var all sync.WaitGroup
	for command, endpoints := range map[string][]string{
		"endpoint_status": endpoints, "endpoint_health": endpoints, "alarm_list": {localMember},
	} {
		all.Go(func() {
			text, err := []byte(nil), best.err
			if err == nil {
				text, err = c.etcdctl(ctx, best.pod, endpoints, command)
			}
			found.add("etcd_info/"+command+".json", text, err)
		})
	}
	all.Wait()
}

// memberLists asks all pods at once. It leaves stragglers to their own timeout: a WebSocket handshake cannot be cancelled.
func memberLists(pods []corev1.Pod, ask func(pod string) ([]byte, error)) (answers []answer) {
	arrived := make(chan answer, len(pods))
	for _, pod := range pods {
		go func() {
			a := answer{pod: pod.Name}
			a.text, a.err = ask(a.pod)
			// Without quorum there is no list.
			_ = json.Unmarshal(a.text, &a)
			arrived <- a
		}()
	}
	var late <-chan time.Time
	for lists, waiting := 0, true; waiting && len(answers) < len(pods); {
		select {
		case a := <-arrived:
			answers, lists = append(answers, a), lists+min(len(a.Members), 1)
			if late == nil && lists > len(pods)/2 {
				late = time.After(stragglerTimeout)
			}
		case <-late:
			waiting = false
		}
	}
	slices.SortFunc(answers, func(a, b answer) int { return strings.Compare(a.pod, b.pod) })
	return answers
}

// choose returns the answer with the longest member list, and the endpoints of all lists, or else of all pods.
func choose(answers []answer, pods []corev1.Pod) (best answer, endpoints []string) {
	best.err = errors.New("there is no etcd pod")
	for _, a := range answers {
		if best.err != nil || len(a.Members) > len(best.Members) {
			best = a
		}
		for _, m := range a.Members {
			endpoints = append(endpoints, m.ClientURLs...)
		}
	}
	for _, pod := range pods {
		if len(best.Members) == 0 && pod.Status.PodIP != "" {
			endpoints = append(endpoints, "https://"+net.JoinHostPort(pod.Status.PodIP, "2379"))
		}
	}
	// Members of older releases also advertise a Unix socket.
	endpoints = slices.DeleteFunc(endpoints, func(e string) bool { return !strings.HasPrefix(e, "https://") })
	slices.Sort(endpoints)
	return best, slices.Compact(endpoints)
}

// etcdctl returns the standard output of a command such as member_list. The error says that it could not be run: etcdctl
// itself fails as soon as one member is down, and its output is still the evidence.
func (c *Cluster) etcdctl(ctx context.Context, pod string, endpoints []string, command string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, execTimeout+time.Duration(len(endpoints))*endpointTimeout)
	defer cancel()
	// etcdctl refuses the flag --endpoints if the pod sets the variable.
	words := []string{"env", "ETCDCTL_ENDPOINTS=" + strings.Join(endpoints, ","), "etcdctl"}
	var stdout bytes.Buffer
	err := c.Exec(ctx, pod, "etcdctl", slices.Concat(words, strings.Split(command, "_"), []string{"-w", "json"}), &stdout, io.Discard)
	if exit := (exec.CodeExitError{}); err != nil && !errors.As(err, &exit) {
		return nil, fmt.Errorf("run etcdctl in %s: %w", pod, err)
	}
	return stdout.Bytes(), nil
}
