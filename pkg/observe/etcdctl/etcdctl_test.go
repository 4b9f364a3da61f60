package etcdctl

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

const (
	retrying = `{"level":"warn","ts":"2026-03-01T12:00:00Z","logger":"etcd-client","msg":"retrying of unary invoker failed",` +
		`"error":"rpc error: code = DeadlineExceeded"}` + "\n"
	// etcd 3.5 reports no quota.
	row35 = `{"Endpoint":"https://a:2379","Status":{"header":{"cluster_id":18446744073709551615,"member_id":10,"revision":7,` +
		`"raft_term":3},"version":"3.5.21","dbSize":200,"leader":11,"raftIndex":9,"raftTerm":3,"raftAppliedIndex":8,"dbSizeInUse":100}}`
	row36 = `{"Endpoint":"https://b:2379","Status":{"header":{"cluster_id":1,"member_id":11},"version":"3.6.16",` +
		`"errors":["etcdserver: no leader"],"isLearner":true,"storageVersion":"3.6.0","dbSizeQuota":400,"downgradeInfo":{}}}`
	status = "[" + row35 + "," + row36 + "]\n"
)

var statuses = []StatusRow{
	{Endpoint: "https://a:2379", ClusterID: 1<<64 - 1, MemberID: 10, Leader: 11, Version: "3.5.21", Revision: 7, Term: 3, Index: 9, AppliedIndex: 8, Size: 200, InUse: 100},
	{Endpoint: "https://b:2379", ClusterID: 1, MemberID: 11, Version: "3.6.16", Learner: true, Quota: 400, Errors: []string{"etcdserver: no leader"}},
}

func TestTheAnswerIsFoundAmongOtherOutput(t *testing.T) {
	for _, output := range []string{
		status,
		strings.TrimSpace(status),
		strings.NewReplacer("[{", "[\n {\n  ", `,"`, ",\n  \"").Replace(status),
		retrying + "Failed to get the status of endpoint https://c:2379 (context deadline exceeded)\n" + status + "command terminated with exit code 1\n",
		`Defaulted container "etcdctl" out of: etcdctl, etcd` + "\n" + status + retrying,
		"[root@node-a /]# etcdctl endpoint status -w json\n" + status,
	} {
		got, err := Status([]byte(output))
		if diff := cmp.Diff(statuses, got); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", output, err, diff)
		}
	}
}

func TestOutputThatIsCutKeepsItsWholeRowsAndIsAnError(t *testing.T) {
	for size := range len(status) - 1 {
		whole := strings.Count(status[:size], `100}}`) + strings.Count(status[:size], `{}}}`)
		if got, err := Status([]byte(status[:size])); err == nil || len(got) != whole {
			t.Fatalf("%s: %d rows, %v", status[:size], len(got), err)
		}
	}
}

func TestAnErrorInPlaceOfTheAnswerIsQuoted(t *testing.T) {
	for output, want := range map[string]string{
		retrying + "Error: context deadline exceeded\ncommand terminated with exit code 1\n": `"Error: context deadline exceeded"`,
		retrying: "DeadlineExceeded",
		"error: unable to upgrade connection\x1b[2J\n": `unable to upgrade connection\x1b`,
		"a, started, node-a, https://a:2380\n":         "-w json",
		`{"kind":"Status"}`:                            "not a member list",
	} {
		if _, _, err := MemberList([]byte(output)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", output, err)
		}
	}
	if _, _, err := MemberList([]byte("\n")); !errors.Is(err, ErrEmpty) {
		t.Error(err)
	}
}

func TestNoEndpointAnswered(t *testing.T) {
	if got, err := Status([]byte(retrying + "null\n")); len(got) > 0 || err != nil {
		t.Errorf("%v, %v", got, err)
	}
}

func TestHealth(t *testing.T) {
	got, err := Health([]byte(`[{"endpoint":"a","health":true,"took":"2.9s"},{"endpoint":"b","health":false,"took":"","error":"no"},{"endpoint":"c"}]`))
	want := []HealthRow{{Endpoint: "a", Healthy: true, Took: 2900 * time.Millisecond}, {Endpoint: "b", Error: "no"}}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
}

func TestAlarmsAreKeptEvenIfTheListIsNoJSON(t *testing.T) {
	for output, whole := range map[string]bool{
		`{"header":{"cluster_id":1},"alarms":[{"memberID":10,"alarm":1},{"memberID":11,"alarm":2}]}`: true,
		"memberID:10 alarm:NOSPACE \nmemberID:11 alarm:CORRUPT \n":                                   false,
	} {
		_, got, err := Alarms([]byte(output))
		if diff := cmp.Diff([]Alarm{{MemberID: 10, Kind: "NOSPACE"}, {MemberID: 11, Kind: "CORRUPT"}}, got); diff != "" || whole != (err == nil) {
			t.Errorf("%s: %v\n%s", output, err, diff)
		}
	}
}

func TestATableWithOneCellALineIsNoMemberList(t *testing.T) {
	if got := PlainMemberList([]byte("ID\nPEER ADDRS\nCLIENT ADDRS\n8e9e05c52164694d\n")); len(got) > 0 {
		t.Errorf("got %+v", got)
	}
}

func TestHealthWithoutJSON(t *testing.T) {
	got, err := Health([]byte(retrying + "https://a:2379 is healthy: successfully committed proposal: took = 2.9s\n" +
		"https://b:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \nError: unhealthy cluster\n"))
	want := []HealthRow{
		{Endpoint: "https://a:2379", Healthy: true, Took: 2900 * time.Millisecond},
		{Endpoint: "https://b:2379", Error: "Active Alarm(s): NOSPACE"},
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
}

func TestAnAlarmMayHaveANameAndNoneIsNoAlarm(t *testing.T) {
	_, got, err := Alarms([]byte(`{"header":{"cluster_id":1},"alarms":[{"memberID":9},{"alarm":0},{"memberID":10,"alarm":"NOSPACE"}]}`))
	if diff := cmp.Diff([]Alarm{{MemberID: 10, Kind: "NOSPACE"}}, got); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
}
