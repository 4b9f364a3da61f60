package facts

import (
	"strings"
	"testing"
)

// The bytes are fixed: hosts and operators of different releases exchange them.
func TestTheTerminationMessageHasAFixedFormatThatOlderOperatorsRead(t *testing.T) {
	status := NewHostStatus(HostDataDamaged, SayLostData(0xab, true)+";\nthe operator removes it")
	status.Member = "ab"
	const want = "the data of member ab are damaged; the operator removes it\n" +
		`{"format":"etcd-host-status/v1","code":"DataDamaged","member":"ab"}`
	if got := status.TerminationMessage(); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := ReadTerminationMessage(want); got != status {
		t.Errorf("it is read as %+v", got)
	}
	if member, damaged := ReadLostData(want); member != 0xab || !damaged {
		t.Errorf("an older operator reads %s, %t", member, damaged)
	}
}

func TestALongMessageLeavesRoomForTheCode(t *testing.T) {
	text := NewHostStatus(HostStartFailed, strings.Repeat("é ", 5000)).TerminationMessage()
	// The kubelet's limit for each of eight containers.
	if len(text) > 12<<10/8 || ReadTerminationMessage(text).Code != HostStartFailed {
		t.Errorf("%d bytes are read as %q", len(text), ReadTerminationMessage(text).Code)
	}
}

func TestWhichTerminationMessagesAskForARemoval(t *testing.T) {
	const lost, etcd = "the data of member ab are lost; the operator removes it", `{"level":"fatal","msg":"other"}`
	for name, test := range map[string]struct {
		text string
		want MemberID
	}{
		"a code in other words":          {"no data\n" + `{"format":"etcd-host-status/v1","code":"DataLost","member":"ab","new":1}`, 0xab},
		"the released sentence":          {lost, 0xab},
		"the same, from the log":         {etcd + "\nReport: " + lost + "\nError: " + lost + "\nopen /dev/termination-log: no space\n", 0xab},
		"the sentence with another code": {lost + "\n" + `{"format":"etcd-host-status/v1","code":"Disabled","member":"ab"}`, 0},
		"a code of a later release":      {"x\n" + `{"format":"etcd-host-status/v1","code":"DataMelted","member":"ab"}`, 0},
		"another version":                {"x\n" + `{"format":"etcd-host-status/v2","code":"DataLost","member":"ab"}`, 0},
		"a member that is no ID":         {"x\n" + `{"format":"etcd-host-status/v1","code":"DataLost","member":"node-b"}`, 0},
		"a key that etcd logs":           {`{"level":"warn","request":"key: ` + lost + `"}`, 0},
		"the end of such a line":         {`","request":"key: ` + lost + `"}`, 0},
		"a report before etcd started":   {"Report: " + lost + "\nStartOnData: listed\n" + etcd, 0},
		"nothing":                        {"", 0},
	} {
		if got, _ := ReadTerminationMessage(test.text).LostData(); got != test.want {
			t.Errorf("%s: got member %s, want %s", name, got, test.want)
		}
	}
}
