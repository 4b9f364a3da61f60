package keyspace

import (
	"bytes"
	"encoding/json"

	"google.golang.org/protobuf/encoding/protowire"
)

// Owner is an object's controller, or else its first owner.
type Owner struct {
	Kind       string `json:"kind"`
	Name       string `json:"name"`
	Controller bool   `json:"controller,omitempty"`
}

// metaOf returns the owner of a value that is not encrypted, and whether it has a deletionTimestamp. Hosts call it for
// each change, and have none of Kubernetes' types.
func metaOf(value []byte) (owner Owner, terminating bool) {
	const deletionField, ownerField, kindField, ownerNameField, controllerField = 9, 13, 1, 3, 6
	var owners []Owner
	if message, ok := bytes.CutPrefix(value, []byte("k8s\x00")); ok {
		metadata := field(field(message, rawField), metadataField)
		for o := range repeated(metadata, ownerField) {
			owners = append(owners, Owner{string(field(o, kindField)), string(field(o, ownerNameField)), isTrue(o, controllerField)})
		}
		terminating = len(field(metadata, deletionField)) > 0
	} else if bytes.Contains(value, []byte(`"ownerReferences"`)) || bytes.Contains(value, []byte(`"deletionTimestamp"`)) {
		var object struct {
			Metadata struct {
				DeletionTimestamp string
				OwnerReferences   []Owner
			}
		}
		// The deletion of an object whose owner is unknown is listed, not only counted.
		_ = json.Unmarshal(value, &object)
		owners, terminating = object.Metadata.OwnerReferences, object.Metadata.DeletionTimestamp != ""
	}
	for i, o := range owners {
		if i == 0 || o.Controller {
			owner = o
		}
	}
	return owner, terminating
}

// isTrue reads a boolean field of a protobuf message.
func isTrue(message []byte, want protowire.Number) bool {
	for {
		number, kind, length := protowire.ConsumeField(message)
		if length < 0 || number == want {
			return length > 0 && kind == protowire.VarintType && message[length-1] == 1
		}
		message = message[length:]
	}
}
