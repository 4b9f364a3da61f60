package objects

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v2"
)

// toYAML does not use sigs.k8s.io/yaml. That parses JSON as YAML, which fails on some characters and changes others.
func (o *object) toYAML() ([]byte, error) {
	if !hasMergeKey(o.Object) {
		return yaml.Marshal(o.Object)
	}
	// JSON is YAML too, with every key in quotes.
	text, err := json.MarshalIndent(o.Object, "", "  ")
	text = notYAML.ReplaceAllFunc(text, func(c []byte) []byte { return fmt.Appendf(nil, `\u%04x`, bytes.Runes(c)[0]) })
	return append(text, '\n'), err
}

// notYAML matches the characters that JSON leaves as they are, and that YAML forbids or takes for a line break.
var notYAML = regexp.MustCompile(`[\x{7f}-\x{9f}\x{feff}\x{fffe}\x{ffff}]`)

// hasMergeKey finds the key "<<". The encoder does not quote it, and a parser would merge its value into the parent.
func hasMergeKey(value any) bool {
	switch value := value.(type) {
	case []any:
		return slices.ContainsFunc(value, hasMergeKey)
	case map[string]any:
		for key, inner := range value {
			if key == "<<" || hasMergeKey(inner) {
				return true
			}
		}
	}
	return false
}
