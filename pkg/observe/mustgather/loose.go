package mustgather

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/internal/unpack"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdctl"
)

var (
	kindField = regexp.MustCompile(`(?m)^(?:kind: |\s*"kind": "|\{.*?"kind": ?")(\w+)|^items:|\A\s+apiVersion: `)
	// prompt matches the lines of a shell or of Markdown that are pasted with the output of a command.
	prompt = regexp.MustCompile(`(?m)^(?:(?:(?:[\w\[(~].*)?[$#%>❯] +)?(?:oc|kubectl|omc|omg|cat) .*|(?:\$|[\w\[].*[$#]) ?|\x60{3}\w*)$`)
	// pasted undoes what terminals and browsers make of line ends and spaces.
	pasted = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u00a0", " ")
	// forPeople matches `oc describe` and the tables of `oc get`, also when reformatted; of Nodes and pods also a bare row.
	forPeople = regexp.MustCompile(`(?m)^Name: {2,}|^[ \t]*((NAME(SPACE)?|LAST SEEN)[ \t]+[A-Z]{2}|\S+[ \t]+((Not)?Ready\S*|\d+/\d+)[ \t].*[ \t]\d+[smhdy])`)
	// answerStart matches where each JSON answer of etcdctl begins.
	answerStart = regexp.MustCompile(`(?m)^(\{\s*"header"|\[\s*\{\s*"[Ee]ndpoint")`)
	// ofSidecar matches the logs of the other containers in etcd's pod. They have etcd's format.
	ofSidecar = regexp.MustCompile(`(^|[/_-])(etcd-(rev|readyz|metrics|health-monitor|backup-server|operator)|etcdctl)[/._-]`)
	// looseParts are the parts of the objects that are read by themselves, by namespace and kind.
	looseParts = map[string]string{
		"/Node": "Node", "/ClusterOperator": "ClusterOperator", "/ClusterVersion": "ClusterVersion", "/Etcd": "Etcd",
		"/MachineConfigPool": pools, "/CertificateSigningRequest": csrs, "openshift-etcd/Pod": "Pod", "openshift-etcd/Event": events,
		"openshift-machine-api/Machine": "Machine", "openshift-machine-api/ControlPlaneMachineSet": "ControlPlaneMachineSet",
		"openshift-machine-api/Event": events, "openshift-etcd/PodDisruptionBudget": "PodDisruptionBudget",
	}
)

// looseFile reads a file that has no place in a gather, by its content. If it is all that was given, the error says
// what it is instead.
func (c *collector) looseFile(name string, from *unpack.Archive, alone bool) error {
	byHand := alone || hostRoot(name) == "" && strings.Count(name, "/") <= 1 &&
		!slices.ContainsFunc(c.candidates, func(g *candidate) bool { return g.layout != hosts && g.isGather() })
	isLog := mayBeLog.MatchString(path.Base(name)) && !ofSidecar.MatchString(name)
	if !byHand && !isLog && !hostFacts.MatchString(name) {
		return nil
	}
	in := bufio.NewReaderSize(from.Text(maxLogBytes), 256<<10)
	head, _ := in.Peek(in.Size()) // An error shows again below.
	head = []byte(pasted.Replace(string(head)))
	at := location{base: ".", name: name, layout: hosts}
	g := c.candidate(at, ".")
	if byHand && len(head) < in.Size()/2 {
		// Of a command that was run again, the last answer counts.
		rest := head
		for _, start := range slices.Backward(answerStart.FindAllIndex(head, -1)) {
			g.addEtcdctl(at, rest[start[0]:])
			rest = rest[:start[0]]
		}
		g.addEtcdctl(at, rest)
	}
	var err error
	switch {
	case byHand && kindField.Match(head) && (!looksLikeLog(head) || bytes.Contains(head[:min(len(head), 256)], []byte("apiVersion"))):
		if err = c.addObjects(g, at, in); err != nil && !alone {
			at.part = notRead
			g.files, err = append(g.files, file{location: at, err: err}), nil
		}
	case alone, isLog && (looksLikeLog(head) || hostRoot(name) == "" && strings.Contains(name, "etcd")):
		err = c.looseLog(name, entryPerLine(head, in))
	case hostFacts.MatchString(name):
		g.readHost(name, in)
	}
	if err == nil && alone && !g.isGather() {
		return fmt.Errorf("it is %s; give a must-gather, a sosreport, etcd's log, output of etcdctl with -w json or -w table, "+
			"or ClusterOperator etcd, Machines, Nodes or etcd's pods with -o yaml", describe(head))
	}
	return err
}

// describe says what a file is that has nothing to read.
func describe(head []byte) string {
	switch kind, format := kindField.FindSubmatch(head), http.DetectContentType(head); {
	case len(bytes.TrimSpace(head)) == 0:
		return "empty"
	case bytes.Index(head, []byte("\xed\xda\x0c\xed")) == 16:
		return "a database or snapshot of etcd"
	case !strings.HasPrefix(format, "text/plain"):
		return "a file of type " + format
	case kind != nil:
		return "a Kubernetes " + cmp.Or(string(kind[1]), "List") + " that says nothing about etcd's health"
	case ofKubelet.Match(head), bytes.Contains(head, []byte(`"kubelet.service"`)):
		return "the kubelet's journal, which is read only in a sosreport that also has etcd's log"
	case klogHead.Match(head):
		return "the log of an operator or another Kubernetes component, with no line of etcd"
	case forPeople.Match(head):
		return "a table of oc get, or other output of oc without -o yaml"
	case head[0] == '{' || head[0] == '[':
		return "JSON with no line of etcd and no whole object"
	}
	return "text with no line of etcd"
}

// addEtcdctl adds the output of each command that a text has.
func (g *candidate) addEtcdctl(at location, text []byte) {
	// Errors show when the parts are parsed again.
	_, members, _ := etcdctl.MemberList(text)
	health, _ := etcdctl.Health(text)
	statuses, _ := etcdctl.Status(text)
	cluster, alarms, _ := etcdctl.Alarms(text)
	add := func(part string, has bool) {
		if at.part = part; has {
			g.files = append(g.files, file{location: at, text: text})
		}
	}
	add(memberList, len(members)+len(etcdctl.PlainMemberList(text)) > 0)
	add(endpointHealth, len(health) > 0)
	add(endpointStatus, len(statuses) > 0)
	// An empty alarm list is a bare header, which other commands print too.
	add(alarmList, len(alarms) > 0 && (cluster != 0 || strings.Contains("\n"+string(text), "\nmemberID:")) || cluster != 0 && strings.Contains(at.name, "alarm"))
}

// addObjects adds what `oc get -o yaml` or `-o json` has printed.
func (c *collector) addObjects(g *candidate, at location, in io.Reader) error {
	text, err := io.ReadAll(io.LimitReader(in, 4*maxYAMLBytes))
	if err != nil {
		return err
	}
	if c.objectBytes += len(text); len(text) == 4*maxYAMLBytes || c.objectBytes > maxObjectBytes {
		return errors.New("it is too large for a file outside a gather; use `oc adm inspect`")
	}
	// `jq .items[]` prints one object after the other.
	outputs := strings.ReplaceAll(strings.ReplaceAll(string(text), "\r\n", "\n"), "}\n{", "}\n$\n{")
	for _, output := range prompt.Split(outputs, -1) {
		if strings.TrimSpace(output) != "" {
			err = errors.Join(err, g.addOutput(at, []byte(strings.TrimLeft(output, "\n"))))
		}
	}
	return err
}

// addOutput adds the objects that one command has printed.
func (g *candidate) addOutput(at location, text []byte) error {
	objects, listed, err := split("", text)
	for _, object := range objects {
		var o metav1.PartialObjectMetadata
		if err := json.Unmarshal(object, &o); err != nil {
			return err
		}
		if kind := kindField.FindSubmatch(text[:min(len(text), 256)]); o.Kind == "" && kind != nil {
			// The API server names the kind only in that of the list.
			o.Kind = strings.TrimSuffix(string(kind[1]), "List")
		}
		if listed {
			object = fmt.Appendf(nil, `{"kind":"List","items":[%s]}`, object)
		}
		if at.part = looseParts[o.Namespace+"/"+o.Kind]; at.part != "" {
			g.files = append(g.files, file{location: at, text: object})
		}
	}
	return err
}
