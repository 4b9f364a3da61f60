package observe

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// OpenCallsName is the ConfigMap in openshift-etcd that records calls before they are sent (rule R10.6).
const OpenCallsName = "etcd-open-calls"

// OpenCallEntry returns how that ConfigMap records a call: KIND.MEMBER and the cluster, both IDs in hexadecimal.
func OpenCallEntry(call facts.OpenCall) (key, value string) {
	return string(call.Kind) + "." + call.Member.String(), strconv.FormatUint(call.ClusterID, 16)
}

// ReadOpenCall reads what OpenCallEntry writes.
func ReadOpenCall(key, value string) (call facts.OpenCall, ok bool) {
	kind, id, _ := strings.Cut(key, ".")
	member, badMember := names.ParseID(id)
	cluster, badCluster := names.ParseID(value)
	call = facts.OpenCall{Kind: facts.CallKind(kind), Member: facts.MemberID(member), ClusterID: cluster}
	known := call.Kind == facts.CallRemove || call.Kind == facts.CallPromote || call.Kind.Stops()
	return call, known && badMember == nil && badCluster == nil
}

func (c *conversion) convertOpenCalls() {
	record := c.Objects.OpenCalls
	if record == nil || !record.Exists.Holds() {
		c.s.OpenCallsUnknown = record != nil && record.Exists == facts.Unknown
		return
	}
	for _, key := range slices.Sorted(maps.Keys(record.Value.Data)) {
		if call, ok := ReadOpenCall(key, record.Value.Data[key]); ok {
			c.s.OpenCalls = append(c.s.OpenCalls, call)
		} else {
			c.s.OpenCallsUnknown = true
		}
	}
}
