package objects

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v2"
)

// toYAML does not use sigs.k8s.io/yaml. That parses JSON as YAML, which fails on some characters and changes others.
func (o *object) toYAML() (text []byte, err error) {
	// JSON is YAML too, with every key in quotes.
	switch {
	case o.isTooLargeToIndent():
		text, err = json.Marshal(o.Object)
	case hasMergeKey(o.Object):
		text, err = json.MarshalIndent(o.Object, "", "  ")
	default:
		return yaml.Marshal(o.Object)
	}
	text = notYAML.ReplaceAllFunc(text, func(c []byte) []byte { return fmt.Appendf(nil, `\u%04x`, bytes.Runes(c)[0]) })
	return append(text, '\n'), err
}

func (o *object) isTooLargeToIndent() bool { return o.bulky || indentCost(o.Object, 1) > 8<<20 }

// indentCost estimates the bytes that the encoder adds to a value: it keeps an event for each key and value, and indents
// each line by its depth. Beyond column 80, it breaks a text at every space.
func indentCost(value any, depth int) int {
	const event, width = 200, 80
	cost := event + 2*depth
	switch value := value.(type) {
	case string:
		breaks := min(strings.Count(value, " "), len(value)/max(width-2*depth, 1))
		for _, end := range []string{"\n", "\u2028", "\u2029"} {
			breaks += strings.Count(value, end)
		}
		cost += 2 * depth * breaks
	case []any:
		for _, item := range value {
			cost += indentCost(item, depth+1)
		}
	case map[string]any:
		for key, inner := range value {
			cost += indentCost(key, depth) + indentCost(inner, depth+1)
		}
	}
	return cost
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
