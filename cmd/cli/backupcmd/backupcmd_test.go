package backupcmd

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func answering(node string, ready bool, output string, err error) host {
	return host{node: node, ready: ready, run: func(_ context.Context, stdout, _ io.Writer, _ ...string) error {
		_, _ = io.WriteString(stdout, output)
		return err
	}}
}

func TestTheListHasEachCopyOnceAndNamesWhatIsMissing(t *testing.T) {
	const copies = `{"node": "a", "time": "2026-02-27T10:00:00Z", "kind": "off-site", "location": "s3://b/old", "bytes": 1048576},
		{"node": "b", "time": "2026-03-01T11:20:00Z", "kind": "off-site", "location": "s3://b/\u001b[2J", "bytes": 1572864}`
	all := list(t.Context(), []host{
		answering("a", true, `{"format": "etcd-backup-list/v1", "proved": [{"node": "a", "time": "2026-02-27T10:00:00Z"}], "backups": [`+copies+`]}`, nil),
		answering("b", true, `{"format": "etcd-backup-list/v1", "backups": [`+copies+`,
			{"node": "b", "time": "2026-02-27T10:00:00Z", "kind": "hourly", "location": "/x", "bytes": 5242880},
			{"node": "b", "time": "2026-03-01T09:55:00Z", "kind": "requested", "location": "/y", "bytes": 5242880, "stale": true}]}`, nil),
		answering("c", false, "", errors.New("no route to host")),
		answering("d", true, `{"format": "etcd-backup-list/v2"}`, nil),
	})
	var got strings.Builder
	if err := all.Print(&got, time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)); err != nil {
		t.Fatal(err)
	}
	const want = `AGE   SIZE     NODE  KIND                     TEST RESTORE  LOCATION
40m   1.5 MiB  b     off-site                 -             "s3://b/\x1b[2J"
2h5m  5.0 MiB  b     requested, may be stale  -             /y
2d2h  1.0 MiB  a     off-site                 passed        s3://b/old
2d2h  5.0 MiB  b     hourly                   -             /x
WARNING: the backups of c are unknown: no route to host
WARNING: the backups of d are unknown: it answers in the format "etcd-backup-list/v2"; use a newer plugin
`
	if got.String() != want {
		t.Errorf("got\n%s", &got)
	}
}

func TestABackupIsTakenOnAReadyHostOrTheNamedOne(t *testing.T) {
	hosts := []host{answering("a", false, "", nil), answering("b", true, "", nil), answering("c", true, "", errors.New("exit code 1"))}
	for node, want := range map[string]string{"": "on node b.", "a": "on node a.", "c": "back up on c: exit code 1", "z": "has no etcd pod"} {
		var out strings.Builder
		if err := take(t.Context(), hosts, node, &out, io.Discard); err != nil {
			if out.Len() > 0 || !strings.Contains(err.Error(), want) {
				t.Errorf("node %q: %v, after %q", node, err, &out)
			}
		} else if !strings.Contains(out.String(), want) {
			t.Errorf("node %q: %q", node, &out)
		}
	}
	if err := take(t.Context(), hosts[:1], "", io.Discard, io.Discard); err == nil {
		t.Error("a host that is not ready was chosen")
	}
}

func TestAnArbiterIsTheLastChoice(t *testing.T) {
	on := func(node string) corev1.Pod { return corev1.Pod{Spec: corev1.PodSpec{NodeName: node}} }
	got := ""
	for _, pod := range arbitersLast([]corev1.Pod{on("a"), on("c"), on("b")}, []corev1.Node{{ObjectMeta: metav1.ObjectMeta{Name: "a"}}}) {
		got += pod.Spec.NodeName
	}
	if got != "cba" {
		t.Errorf("got %s", got)
	}
}

func TestAHungHostCostsLessThanTenSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		// It ignores its own context, as an exec does that is still connecting.
		hung := host{node: "b", run: func(context.Context, io.Writer, io.Writer, ...string) error {
			<-t.Context().Done()
			return nil
		}}
		hosts, began := []host{answering("a", true, `{"format": "etcd-backup-list/v1"}`, nil), hung}, time.Now()
		if all := list(t.Context(), hosts); len(all.Problems) != 1 || !strings.Contains(all.Problems[0], "b are unknown") || time.Since(began) > 10*time.Second {
			t.Errorf("after %s: %v", time.Since(began), all.Problems)
		}
		// Hosts of an earlier release send whole files.
		began = time.Now()
		err := (&Shelf{hosts: []host{hosts[0], hung}, Log: io.Discard}).Fetch(t.Context(), "b", []string{"x"}, t.TempDir())
		if !errors.Is(err, errSilent) || time.Since(began) > 10*time.Second {
			t.Errorf("after %s: %v", time.Since(began), err)
		}
		began = time.Now()
		err = (&Shelf{hosts: hosts}).Scan(t.Context(), "b", "", func(io.Reader) error { return nil })
		if !errors.Is(err, errSilent) || time.Since(began) > 10*time.Second {
			t.Errorf("after %s: %v", time.Since(began), err)
		}
	})
}

func TestTheReachIsThatOfAllHostsUpToTheirLastCommonGap(t *testing.T) {
	all := list(t.Context(), []host{answering("a", true, `{"format": "etcd-backup-list/v1", "time": "2026-03-01T12:00:00Z", "restorable": [
		{"from": "2026-03-01T10:00:00Z", "to": "2026-03-01T11:59:58Z", "location": "a"},
		{"from": "2026-03-01T07:30:00Z", "to": "2026-03-01T10:20:00Z", "location": "b"},
		{"from": "2026-03-01T01:00:00Z", "to": "2026-03-01T07:00:00Z", "location": "b"}]}`, nil)})
	var got strings.Builder
	// The local clock is an hour ahead.
	if err := all.Print(&got, time.Date(2026, 3, 1, 13, 0, 0, 0, time.UTC)); err != nil || !strings.Contains(got.String(), "reaches back 4h30m") {
		t.Errorf("%v\n%s", err, &got)
	}
}
