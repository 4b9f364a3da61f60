package facts

import (
	"regexp"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// SayLostData says that a host has no data of the member that is listed for it, or cannot read them. Older releases send and read
// only this sentence instead of a HostStatus, so its words must not change.
func SayLostData(m MemberID, damaged bool) string {
	if damaged {
		return "the data of member " + m.String() + " are damaged"
	}
	return "the data of member " + m.String() + " are lost"
}

var lostData = regexp.MustCompile(`the data of member ([0-9a-f]{1,16}) are (lost|damaged)`)

// ReadLostData finds in a text what SayLostData has said; 0 if that is not there.
func ReadLostData(text string) (m MemberID, damaged bool) {
	found := lostData.FindStringSubmatch(text)
	if found == nil {
		return 0, false
	}
	// It has as many digits as fit.
	id, _ := names.ParseID(found[1])
	return MemberID(id), found[2] == "damaged"
}
