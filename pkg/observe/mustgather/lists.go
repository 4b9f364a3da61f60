package mustgather

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
)

// largeBytes is the size from which a list is taken apart while it is read, so that only what is needed stays in memory.
const largeBytes = 1 << 20

// needed returns a copy of what is needed of a file. It overwrites text.
func needed(at location, text []byte) ([]byte, error) {
	if !hasObjects(at.part) {
		return bytes.Clone(text), nil
	}
	// Prow's lists have the objects of all namespaces.
	if len(text) >= largeBytes || at.layout == prow {
		list := []byte(`{"kind":"List","items":[`)
		keep := func(object []byte) {
			if object = neededOf(at, object); object != nil {
				list = append(append(list, object...), ',')
			}
		}
		is, err := eachInJSON(text, keep)
		if !is && err == nil {
			is, err = eachInYAML(at.part, text, keep)
		}
		if is || err != nil {
			return append(bytes.TrimSuffix(list, []byte(",")), "]}"...), err
		}
	}
	if bulk[at.part] == nil {
		return bytes.Clone(text), nil
	}
	return withoutBulk(at.part, text), nil
}

// neededOf returns the JSON of an object without its bulk, or nil if nothing reads it.
func neededOf(at location, text []byte) []byte {
	var head struct {
		Metadata struct {
			Name, Namespace string
			Labels          map[string]string
		}
	}
	if json.Unmarshal(text, &head) != nil || head.Metadata.Name == "" {
		// Decoding it reports that.
		return text
	}
	m := head.Metadata
	if wanted, filtered := map[string]bool{
		"Pod":                      (slices.Contains([]string{"etcd", "guard", "installer"}, m.Labels["app"]) || strings.HasPrefix(m.Name, "cluster-backup")) && (at.layout != prow || m.Namespace == "openshift-etcd"),
		operatorPods:               m.Labels["app"] == "etcd-operator",
		"ConfigMap etcd-endpoints": strings.HasPrefix(m.Name, "etcd-") || m.Name == "cluster-config-v1",
		"ConfigMap bootstrap":      m.Name == "bootstrap" || m.Name == "cluster-config-v1",
		"ConfigMap config":         strings.HasPrefix(m.Name, "config"),
		apiServerConfig:            m.Name == "config",
		events:                     bytes.Contains(text, []byte(`"Warning"`)) || bytes.Contains(text, []byte(drainRequeued)),
		secrets:                    bytes.Contains(text, []byte(`"tls.crt"`)) || bytes.Contains(text, []byte("certificate-not-after")),
	}[at.part]; filtered && !wanted {
		return nil
	}
	var object map[string]json.RawMessage
	_ = json.Unmarshal(text, &object) // It was parsed above.
	for _, key := range []string{"metadata", "status"} {
		var fields map[string]json.RawMessage
		if json.Unmarshal(object[key], &fields) == nil {
			for _, field := range append([]string{"managedFields"}, bulk[at.part]...) {
				delete(fields, field)
			}
			object[key], _ = json.Marshal(fields) // What was decoded can be encoded.
		}
	}
	text, _ = json.Marshal(object)
	return text
}

// eachInJSON visits the items of a list, and reports whether the text is one.
func eachInJSON(text []byte, visit func([]byte)) (is bool, err error) {
	if !json.Valid(text) {
		return false, nil
	}
	in := json.NewDecoder(bytes.NewReader(text))
	if first, _ := in.Token(); first != json.Delim('{') {
		return false, nil
	}
	var value json.RawMessage
	for in.More() && err == nil {
		if key, _ := in.Token(); key != "items" {
			err = in.Decode(&value)
			continue
		}
		if open, _ := in.Token(); open != json.Delim('[') {
			return false, nil
		}
		for in.More() && err == nil {
			if err = in.Decode(&value); err == nil {
				visit(value)
			}
		}
		return true, err
	}
	return false, err
}

// eachInYAML is eachInJSON for a list in which each item begins a line.
func eachInYAML(part string, text []byte, visit func([]byte)) (is bool, err error) {
	const key = "items:\n"
	begin := 0
	if !bytes.HasPrefix(text, []byte(key)) {
		if begin = bytes.Index(text, []byte("\n"+key)) + 1; begin == 0 {
			return false, nil
		}
	}
	items := text[begin+len(key):]
	dash := items[:min(len(items)-len(bytes.TrimLeft(items, " "))+2, len(items))]
	if !bytes.HasSuffix(dash, []byte("- ")) {
		return false, nil
	}
	dash = bytes.Clone(dash)
	for bytes.HasPrefix(items, dash) {
		end := 0
		for line := range bytes.Lines(items) {
			if end > 0 && (bytes.HasPrefix(line, dash) || line[0] != ' ' && line[0] != '\n' && line[0] != '#') {
				break
			}
			end += len(line)
		}
		item := items[:end]
		if items = items[end:]; len(dash) == len("- ") {
			item = withoutBulk(part, item)
		}
		one, err := toJSON(item)
		if err != nil {
			return true, err
		}
		visit(one[1 : len(one)-1])
	}
	// What is around the items shows whether the file is whole, and may have more documents.
	others, _, err := split(part, slices.Concat(text[:begin], []byte("items: []\n"), items))
	for _, object := range others {
		visit(object)
	}
	return true, err
}
