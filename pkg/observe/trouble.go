package observe

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Trouble is what a pod's status says of why it does not run as it should. It is for people; no decision rests on it.
type Trouble struct {
	Pod   string
	Node  facts.NodeName
	Guard bool
	// Text names containers and the kubelet's own reasons, such as CrashLoopBackOff.
	Text string
}

// Troubles are those of etcd pods and guards that are not being deleted, by the names of the pods.
func Troubles(pods []corev1.Pod) []Trouble {
	var troubles []Trouble
	for i := range pods {
		pod := &pods[i]
		// A directory has the pods of installers and pruners as well, which end when they have done their work.
		if pod.DeletionTimestamp != nil || pod.Labels[appLabel] != appEtcd && !IsGuard(pod) {
			continue
		}
		var reported []string
		if pod.Status.Phase == corev1.PodFailed {
			reported = append(reported, because("the pod failed", pod.Status.Reason, pod.Status.Message))
		}
		for _, c := range pod.Status.InitContainerStatuses {
			// One that has ended well has done its work.
			if c.State.Terminated == nil || c.State.Terminated.ExitCode != 0 {
				reported = append(reported, troubleOf(&c)...)
			}
		}
		for _, c := range pod.Status.ContainerStatuses {
			reported = append(reported, troubleOf(&c)...)
		}
		if len(reported) > 0 {
			node := facts.NodeName(pod.Spec.NodeName)
			if IsGuard(pod) {
				node = GuardNode(pod)
			}
			troubles = append(troubles, Trouble{Pod: pod.Name, Node: node, Guard: IsGuard(pod), Text: strings.Join(reported, "; ")})
		}
	}
	slices.SortStableFunc(troubles, func(a, b Trouble) int { return cmp.Compare(a.Pod, b.Pod) })
	return troubles
}

// MachineTroubles says why a Machine's host is not made, and why its drain fails; nothing of one that says neither.
func MachineTroubles(m *machinev1beta1.Machine) []string {
	var reported []string
	if m.Status.ErrorReason != nil || m.Status.ErrorMessage != nil {
		reported = append(reported, because("it reports an error", string(ptr.Deref(m.Status.ErrorReason, "")), ptr.Deref(m.Status.ErrorMessage, "")))
	}
	for _, c := range m.Status.Conditions {
		if c.Type == machinev1beta1.MachineDrained && c.Status == corev1.ConditionFalse {
			reported = append(reported, because("it is not drained", c.Reason, c.Message))
		}
	}
	return reported
}

// troubleOf says why a container does not run, and how it ended before; nothing of one that is as it should be.
func troubleOf(c *corev1.ContainerStatus) []string {
	var reported []string
	switch waiting, ended := c.State.Waiting, c.State.Terminated; {
	case StuckReason(c) != "":
		reported = append(reported, because("waits", waiting.Reason, waiting.Message))
	case ended != nil:
		reported = append(reported, endedBy(ended))
	case c.Ready || waiting != nil && c.RestartCount == 0:
		return nil
	}
	if last := c.LastTerminationState.Terminated; last != nil {
		reported = append(reported, fmt.Sprintf("has restarted %d times and last %s", c.RestartCount, endedBy(last)))
	}
	if len(reported) == 0 {
		return nil
	}
	return []string{"container " + c.Name + " " + strings.Join(reported, ", ")}
}

func endedBy(t *corev1.ContainerStateTerminated) string {
	how := fmt.Sprintf("exited with code %d", t.ExitCode)
	if !t.FinishedAt.IsZero() {
		how += " at " + t.FinishedAt.UTC().Format(time.RFC3339)
	}
	return because(how, t.Reason, cmp.Or(ExitMessage(t), t.Message))
}

// StuckReason returns why a container does not start, such as CrashLoopBackOff; nothing for the waits of a normal start.
func StuckReason(c *corev1.ContainerStatus) string {
	if w := c.State.Waiting; w != nil && w.Reason != "ContainerCreating" && w.Reason != "PodInitializing" {
		return w.Reason
	}
	return ""
}

var (
	// fatalEntry matches how a Go program exits: through klog, a panic, or etcd's logger.
	fatalEntry = regexp.MustCompile(`(?m)\bF\d{4} [\d:.]+ +\d+ \S+\] (.*)|^(panic: .*)|` +
		`"level":"(?:fatal|panic)".*?"msg":"(.*?)"[,}](?:.*?"error":"(.*?)"[,}])?`)
	// lastError matches a log up to its last line that reports an error, and errorHead what klog puts before one.
	lastError = regexp.MustCompile(`(?s:.*)\.go:\d+\] (.*(?i:error|fail).*)`)
	errorHead = regexp.MustCompile(`^[EW]\d{4} [\d:.]+ +\d+ \S+\] `)
)

// FatalLine returns why a program has exited, from the end of its log; empty if that does not say.
func FatalLine(log string) string {
	match := fatalEntry.FindStringSubmatch(log)
	if match == nil {
		return ""
	}
	// A retry loop of Kubernetes drops the error of its last attempt, which was logged before.
	before, _, _ := strings.Cut(log, match[0])
	if attempt := lastError.FindStringSubmatch(before); attempt != nil && strings.HasSuffix(match[1], "timed out waiting for the condition") {
		return attempt[1]
	}
	return strings.Join(slices.DeleteFunc(match[1:], func(part string) bool { return part == "" }), ": ")
}

// ExitMessage returns why a container has exited, by its termination message. The last line counts unless the
// container was killed, or that line is routine or part of a stack trace.
func ExitMessage(ended *corev1.ContainerStateTerminated) string {
	text := strings.TrimSpace(ended.Message)
	line := errorHead.ReplaceAllString(text[strings.LastIndexByte(text, '\n')+1:], "")
	if ended.ExitCode == 137 || ended.ExitCode == 143 || strings.HasSuffix(line, "}") || strings.Contains(line, ".go:") {
		line = ""
	}
	return cmp.Or(facts.ReadTerminationMessage(ended.Message).Message, FatalLine(text), line)
}

// How much of a message is shown, in bytes.
const (
	longest  = 240
	itsBegin = 60
)

// Shortened puts a message on one line, and leaves out the middle of a long one. The message of an ended container may be the tail
// of its log, which begins with the source and ends with the cause.
func Shortened(message string) string {
	message = strings.Join(strings.Fields(message), " ")
	if len(message) <= longest {
		return message
	}
	return strings.ToValidUTF8(message[:itsBegin], "") + " ... " + strings.ToValidUTF8(message[len(message)-(longest-itsBegin):], "")
}

func because(what, reason, message string) string {
	for _, why := range []string{reason, Shortened(message)} {
		if why != "" {
			what += ": " + why
		}
	}
	return what
}

// LastWords are what the containers of a failed pod said last.
func LastWords(pod *corev1.Pod) []string {
	var all []string
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if c.State.Terminated != nil && c.State.Terminated.ExitCode != 0 && c.State.Terminated.Message != "" {
			all = append(all, c.Name+": "+c.State.Terminated.Message)
		}
	}
	if len(all) == 0 {
		for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if c.State.Waiting != nil && c.State.Waiting.Message != "" {
				all = append(all, c.Name+" waits: "+c.State.Waiting.Message)
			}
		}
	}
	if len(all) == 0 {
		all = append(all, fmt.Sprintf("no container of pod %s in %s has a termination message: %s", pod.Name, pod.Namespace, pod.Status.Message))
	}
	return all
}
