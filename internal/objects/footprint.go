package objects

import (
	"reflect"
	"strconv"
	"strings"
	"sync"

	"google.golang.org/protobuf/encoding/protowire"
)

// maxFootprint is how much memory the Go structs of one object may take. Two bytes of protobuf can make a struct of 400
// bytes, if required fields are missing. The worst valid object known, a NetworkPolicy of empty rules, takes 36 MiB.
const maxFootprint = 40 << 20

// protobufFields caches the types of the fields of each struct, by their numbers.
var protobufFields sync.Map

// footprint returns the bytes that decoding a value into a Go type would allocate, without those of strings.
func footprint(value []byte, t reflect.Type, depth int) (size int) {
	switch kind := t.Kind(); {
	case depth > maxDepth:
		return maxFootprint + 1
	case kind == reflect.Pointer, kind == reflect.Slice:
		return int(t.Elem().Size()) + footprint(value, t.Elem(), depth)
	case kind == reflect.Map:
		size = int(t.Key().Size() + t.Elem().Size())
	case kind != reflect.Struct:
		return 0
	}
	for fields := fieldTypes(t); ; {
		number, kind, length := protowire.ConsumeField(value)
		if length < 0 {
			// This is the end, or Unmarshal reports the damage.
			return size
		}
		if field := fields[number]; field != nil && kind == protowire.BytesType {
			_, _, tag := protowire.ConsumeTag(value)
			content, _ := protowire.ConsumeBytes(value[tag:])
			size += footprint(content, field, depth+1)
		}
		value = value[length:]
	}
}

func fieldTypes(t reflect.Type) map[protowire.Number]reflect.Type {
	if t.Kind() == reflect.Map {
		// An entry has its key in field 1.
		return map[protowire.Number]reflect.Type{2: t.Elem()}
	}
	if known, ok := protobufFields.Load(t); ok {
		return known.(map[protowire.Number]reflect.Type)
	}
	fields := map[protowire.Number]reflect.Type{}
	for field := range t.Fields() {
		// A tag reads "bytes,2,rep,name=containers".
		if number, err := strconv.Atoi(strings.Split(field.Tag.Get("protobuf")+",", ",")[1]); err == nil {
			fields[protowire.Number(number)] = field.Type
		}
	}
	protobufFields.Store(t, fields)
	return fields
}
