package mustgather

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
)

// maxLines bounds the lines that are judged of a log that is not etcd's, and maxLineBytes each of them.
const maxLines, maxLineBytes = 5000, 4096

// drainRequeued is the Normal event with the error of a drain. The Machine API does not store its Drained=False condition.
const drainRequeued = "DrainRequeued"

var (
	klogHead = regexp.MustCompile(`([IWEF])\d{4} [\d:.]+ +\d+ \S+\] `)
	// containerLog matches the current log of a container in a pod of etcd.
	containerLog = regexp.MustCompile(`^namespaces/openshift-etcd/pods/(etcd-[^/]+/[^/]+)/[^/]+/logs/current\.log$`)
	complaint    = regexp.MustCompile(`(?i)error|fail|cannot|unable|not authorized:|attached|\b0 \w+ available`)
)

// lastLines returns the last of the lines that contain a text.
func lastLines(from io.Reader, containing string) (lines []string, err error) {
	for in, continued := bufio.NewReaderSize(from, maxLineBytes), false; ; {
		line, more, err := in.ReadLine()
		if errors.Is(err, io.EOF) {
			return lines, nil
		} else if err != nil {
			return lines, err
		}
		if !continued && bytes.Contains(line, []byte(containing)) {
			lines = append(lines[max(len(lines)-maxLines, 0):], string(bytes.TrimSpace(line)))
		}
		continued = more
	}
}

// complaintIn returns the message of a line that reports a problem, and nothing for any other.
func complaintIn(line string) string {
	at := klogHead.FindStringIndex(line)
	switch {
	case at != nil && (line[at[0]] != 'I' || complaint.MatchString(line[at[1]:])):
		return line[at[1]:]
	case at == nil && complaint.MatchString(line):
		return line
	}
	return ""
}

// readRemarks keeps the last complaints in the log of a controller or an init container, the newest first.
func (g *candidate) readRemarks(name string, in io.Reader) error {
	lines, err := lastLines(in, "")
	object := ""
	if match := containerLog.FindStringSubmatch(name); match != nil {
		object = "Container " + match[1]
	} else if strings.HasPrefix(name, "namespaces/openshift-etcd-operator/") {
		object = "Operator"
	}
	for _, line := range slices.Backward(lines) {
		// Without --timestamps, the time stays unknown.
		stamp, rest, _ := strings.Cut(line, " ")
		at, err := time.Parse(time.RFC3339, stamp)
		if err != nil {
			rest = line
		}
		if text := complaintIn(rest); text != "" {
			g.remarks = append(g.remarks, diagnosis.Remark{File: name, Object: object, Text: text, At: at})
		}
	}
	return err
}

// withConditions is any object that has conditions.
type withConditions struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct{ Paused bool }
	Status            struct{ Conditions []metav1.Condition }
}

// allRemarks adds Warning events, and the conditions that report a problem of objects on which no decision rests.
func (g *gathering) allRemarks() []diagnosis.Remark {
	all := g.remarks
	for _, e := range decode[corev1.Event](g, events) {
		if about := e.InvolvedObject; e.Type == corev1.EventTypeWarning || e.Reason == drainRequeued {
			at := cmp.Or(ptr.Deref(e.Series, corev1.EventSeries{}).LastObservedTime.Time, e.LastTimestamp.Time, e.EventTime.Time)
			all = append(all, diagnosis.Remark{File: "events of " + e.Namespace, Object: about.Kind + " " + about.Name, Text: e.Message, At: at})
		}
	}
	bad := map[string]metav1.ConditionStatus{
		"Degraded": "True", "NodeDegraded": "True", "RenderDegraded": "True", "Progressing": "True", "Deleting": "True", "Error": "True",
		"Available": "False", "InfrastructureReady": "False", "DrainingSucceeded": "False",
	}
	for part, kind := range map[string]string{
		pools: "MachineConfigPool", "ClusterOperator": "ClusterOperator", "ControlPlaneMachineSet": "ControlPlaneMachineSet", clusterAPIMachines: "Machine",
	} {
		for _, o := range decode[withConditions](g, part) {
			conditions := slices.DeleteFunc(o.Status.Conditions, func(k metav1.Condition) bool { return k.Status != bad[k.Type] || k.Message == "" })
			if o.Spec.Paused {
				conditions = []metav1.Condition{{Message: diagnosis.Paused}}
			}
			if len(conditions) > 0 {
				// A condition with "Degraded" or "Deleting" has the cause, and the others its effects.
				k := cmp.Or(facts.Find(conditions, func(k metav1.Condition) bool {
					return strings.HasSuffix(k.Type, "Degraded") || k.Type == "Deleting"
				}), &conditions[0])
				all = append(all, diagnosis.Remark{File: kind + " " + o.Name, Object: kind + " " + o.Name, Text: k.Message})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b diagnosis.Remark) int {
		return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.File, b.File))
	})
	return all
}
