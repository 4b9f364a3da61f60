package objects

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	utiljson "k8s.io/apimachinery/pkg/util/json"
)

// maxMaps is how many maps of one object are decoded. Five bytes of JSON make a map that takes 350 in memory, so an
// object that etcd accepts could take 100 MiB.
const maxMaps = 50_000

// fromJSON leaves the largest fields of an object with too many maps as JSON.
func (o *object) fromJSON(text []byte) (err error) {
	if o.bulky = countMaps(text) > maxMaps; !o.bulky {
		// Unlike encoding/json, this keeps all digits of an int64.
		return utiljson.Unmarshal(text, &o.Object)
	}
	if o.Object, err = decodeSmallFields(text); err != nil {
		return err
	}
	if metadata, ok := o.Object["metadata"].(json.RawMessage); ok {
		o.Object["metadata"], err = decodeSmallFields(metadata)
	}
	return err
}

func decodeSmallFields(text []byte) (map[string]any, error) {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(text, &fields); err != nil {
		return nil, err
	}
	decoded, left := make(map[string]any, len(fields)), maxMaps/2
	for _, name := range slices.SortedFunc(maps.Keys(fields), func(a, b string) int { return cmp.Compare(len(fields[a]), len(fields[b])) }) {
		var value any
		if count := countMaps(fields[name]); count > left {
			value = fields[name]
		} else if err := utiljson.Unmarshal(fields[name], &value); err != nil {
			return nil, err
		} else {
			left -= count
		}
		decoded[name] = value
	}
	return decoded, nil
}

func countMaps(text []byte) (count int) {
	for i, quoted := 0, false; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case c == '{' && !quoted:
			count++
		}
	}
	return count
}
