package mustgather

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"
)

// bulk are the fields that make up most of a Node or a Machine, and that nobody reads. workerBulk are those that are read
// only of the control plane.
var (
	bulk = map[string][]string{
		"Node":    {"managedFields", "images", "allocatable", "capacity", "volumesInUse", "runtimeHandlers"},
		"Machine": {"managedFields"},
	}
	workerBulk = map[string][]string{
		"Node":    {"annotations", "labels", "nodeInfo", "lastTransitionTime", "message", "reason", "volumesAttached"},
		"Machine": {"annotations", "labels", "conditions", "providerSpec", "providerStatus"},
	}
)

// withoutBulk removes those fields from YAML as oc writes it, since parsing them for thousands of workers would take most
// of the time. Any other text stays as it is.
func withoutBulk(part string, text []byte) []byte {
	if bulk[part] == nil {
		return text
	}
	text = without(bulk[part], text)
	mentions := func(role string) bool { return bytes.Contains(text, []byte(role)) }
	if !mentions("master") && !mentions("control-plane") && !mentions("arbiter") {
		text = without(workerBulk[part], text)
	}
	return bytes.Clone(text)
}

// without overwrites text.
func without(fields []string, text []byte) []byte {
	kept, within, whole := text[:0], 0, bytes.HasSuffix(text, []byte("\n"))
	for line := range bytes.Lines(text) {
		content := bytes.TrimLeft(line, " ")
		indent := len(line) - len(content)
		if within > 0 && (indent > within || len(content) <= 1 || indent == within && content[0] == '-') {
			continue
		}
		// The fields have two spaces before them, or four in a list. The text of an annotation has more.
		key, _, isField := bytes.Cut(content, []byte(":"))
		if within = 0; isField && (indent == 2 || indent == 4) && slices.Contains(fields, string(key)) {
			within = indent
			continue
		}
		kept = append(kept, line...)
	}
	if !whole {
		// That the file may be cut off must still show.
		return bytes.TrimSuffix(kept, []byte("\n"))
	}
	return kept
}

var (
	errCut       = errors.New("it ends in the middle")
	errNoNewline = errors.New("it ends in the middle of a line; if the file is whole, add a line break at its end")
)

// lastNeeded matches the last field that is needed of an object, in the alphabetical order in which oc writes them.
// YAML that is cut off is still YAML, so a file without a final line break counts only if it gets this far.
var lastNeeded = map[string]*regexp.Regexp{
	"Node":            regexp.MustCompile(`(?m)^ +type: Ready$`),
	"Machine":         regexp.MustCompile(`(?m)^  phase: (Provisioning|Provisioned|Running|Deleting|Failed)$`),
	"Pod":             regexp.MustCompile(`(?m)^  phase: (Pending|Running|Succeeded|Failed|Unknown)$`),
	"ClusterVersion":  regexp.MustCompile(`(?ms)^  desired:$.*^    version: .?\d+\.\d+\.\d`),
	"ClusterOperator": regexp.MustCompile(`(?m)name: operator\n +version: .?\d+\.\d+\.\d`),
	"Infrastructure":  regexp.MustCompile(`(?m)^  controlPlaneTopology: (\w+\n|HighlyAvailable$|\w+Replica$|External$)`),
	"Network":         regexp.MustCompile(`(?ms)^status:$.*^  serviceNetwork:\n.*/\d\d`),
	"Etcd":            regexp.MustCompile(`(?m)^  readyReplicas: \d`),
	"KubeAPIServer":   regexp.MustCompile(`(?m)^  readyReplicas: \d`),
}

var (
	listKind  = regexp.MustCompile(`(?m)^kind: \w*List$`)
	hasStatus = regexp.MustCompile(`(?m)^status:\n|^kind: (ConfigMap|Secret)$`)
)

func endsWhole(part string, text []byte) bool {
	if len(text) == 0 || text[len(text)-1] == '\n' {
		return true
	}
	last := text[bytes.LastIndex(text, []byte("\n---"))+1:]
	if needed := lastNeeded[part]; needed != nil {
		return needed.Match(last) || listKind.Match(last)
	}
	return hasStatus.Match(last) || listKind.Match(last)
}

// split returns the objects of YAML or JSON: one, several behind "---", or those of a list.
func split(part string, text []byte) (objects []json.RawMessage, list bool, err error) {
	documents := [][]byte{text}
	if !json.Valid(text) {
		if !endsWhole(part, text) {
			return nil, false, errNoNewline
		}
		documents = nil
		for _, document := range documentsIn(text) {
			converted, err := toJSON(document)
			if err != nil {
				return nil, false, err
			}
			if !bytes.Equal(converted, []byte("null")) {
				documents = append(documents, converted)
			}
		}
	}
	for _, document := range documents {
		var head struct {
			Kind  string
			Items *[]json.RawMessage
		}
		if err := json.Unmarshal(document, &head); err != nil {
			return nil, false, err
		}
		switch {
		case head.Items != nil && head.Kind == "":
			// Clients write the kind behind the items.
			return nil, false, errCut
		case head.Items != nil:
			objects, list = append(objects, *head.Items...), true
		case strings.HasSuffix(head.Kind, "List"):
			list = true
		default:
			objects = append(objects, document)
		}
	}
	if len(documents) == 0 {
		return nil, false, errors.New("there is nothing in it")
	}
	return objects, list, nil
}

// maxYAMLBytes bounds what is parsed at once, which takes thirty times its size. etcd stores no object of half as much.
const maxYAMLBytes = 4 << 20

func toJSON(text []byte) ([]byte, error) {
	if len(text) > maxYAMLBytes {
		return nil, fmt.Errorf("it is too large: one object, or a list that is not written as oc does, has more than %d MiB", maxYAMLBytes>>20)
	}
	return yaml.YAMLToJSON(text)
}

// documentsIn splits YAML at the lines that begin with "---".
func documentsIn(text []byte) [][]byte {
	documents := bytes.Split(append([]byte("\n"), text...), []byte("\n---"))
	for i := range documents {
		// The split took the line break, which belongs to the last value if that is a block of text.
		if i < len(documents)-1 {
			documents[i] = append(documents[i], '\n')
		}
	}
	return slices.DeleteFunc(documents, func(d []byte) bool { return len(bytes.TrimSpace(d)) == 0 })
}

// placeholder matches what must-gather-clean puts in place of an address. Equal addresses get equal numbers.
var placeholder = regexp.MustCompile(`x-ipv([46])-(\d{1,10})-x`)

// withAddresses turns each placeholder into an address from a reserved range that ends in its number. Those in names stay.
func withAddresses(text []byte) (result []byte, found bool) {
	inName := func(i int) bool {
		return i >= 0 && i < len(text) && bytes.IndexByte([]byte("abcdefghijklmnopqrstuvwxyz0123456789-."), text[i]) >= 0
	}
	done := 0
	for _, at := range placeholder.FindAllSubmatchIndex(text, -1) {
		found = true
		n, _ := strconv.ParseUint(string(text[at[4]:at[5]]), 10, 64)
		if inName(at[0]-1) || inName(at[1]) || bytes.HasSuffix(bytes.TrimRight(text[:at[0]], `"': `), []byte("ame")) {
			continue
		}
		address := netip.AddrFrom4([4]byte{240, byte(n >> 16), byte(n >> 8), byte(n)})
		if text[at[2]] == '6' {
			address = netip.AddrFrom16([16]byte{0x20, 0x01, 0x0d, 0xb8, 13: byte(n >> 16), byte(n >> 8), byte(n)})
		}
		result, done = address.AppendTo(append(result, text[done:at[0]]...)), at[1]
	}
	if done == 0 {
		return text, found
	}
	return append(result, text[done:]...), true
}

// masked reports whether must-gather-clean gave all addresses the same placeholder.
func masked(text []byte) bool {
	return bytes.Contains(text, []byte("xxx.xxx.xxx.xxx")) || bytes.Contains(text, []byte("xxxx:xxxx:xxxx:xxxx"))
}
