package explain

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
)

func TestWatchPrintsOnlyWhatIsNew(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		start, changes := time.Now(), make(chan struct{}, 1)
		time.AfterFunc(33*time.Second, func() { changes <- struct{}{} })
		read := func() (*explain.Explanation, error) {
			at, since := time.Now(), time.Since(start)
			size, figure := int64(since), since.String()
			report := &diagnosis.Report{Verdict: diagnosis.Healthy, Summary: figure, Databases: []diagnosis.Database{{Size: size}},
				Findings: []diagnosis.Finding{{Code: "Slow", Message: figure, Evidence: []diagnosis.Citation{{Text: figure}}}}}
			switch {
			case since > 100*time.Second:
			case since > 80*time.Second:
				return nil, errors.New("connection refused")
			case since > 60*time.Second:
				report.Verdict, report.Findings[0].Code = diagnosis.AtRisk, "Full"
			case since > 32*time.Second:
				report.Verdict = diagnosis.AtRisk
			}
			// Why no operator runs is news.
			why := fmt.Sprint(since > 110*time.Second)
			return &explain.Explanation{ObservedAt: &at, Members: []explain.Member{{DBSizeBytes: &size}}, Diagnosis: report,
				Warnings: []explain.Warning{{Reason: explain.OperatorNotRunning, Message: why}}}, nil
		}
		var shown []string
		err := watch(ctx, read, changes, func(e *explain.Explanation) error {
			shown = append(shown, fmt.Sprint(time.Since(start), " ", e.Diagnosis.Verdict))
			if e.Diagnosis.Verdict == diagnosis.CannotTell {
				if !strings.Contains(e.Text(), "connection refused") {
					t.Errorf("the cause is not in\n%s", e.Text())
				}
			} else if e.Members[0].DBSizeBytes == nil || e.Warnings[0].Message == "" {
				t.Error("the comparison has changed the document")
			}
			return nil
		})
		want := []string{"0s HEALTHY", "33.5s AT RISK", "1m3.5s AT RISK", "1m23.5s CANNOT TELL", "1m43.5s HEALTHY", "1m53.5s HEALTHY"}
		if err != nil || !slices.Equal(shown, want) {
			t.Errorf("got %q, %v; want %q", shown, err, want)
		}
	})
}

func TestWatchStopsIfItCannotBeginOrPrint(t *testing.T) {
	broken := errors.New("broken")
	for _, readErr := range []error{broken, nil} {
		read := func() (*explain.Explanation, error) { return &explain.Explanation{}, readErr }
		if err := watch(t.Context(), read, nil, func(*explain.Explanation) error { return broken }); !errors.Is(err, broken) {
			t.Errorf("read fails with %v: got %v", readErr, err)
		}
	}
}

func TestWatchSeparatesDocuments(t *testing.T) {
	for _, test := range []struct {
		format        string
		terminal      bool
		first, second string
	}{
		{"text", true, "\x1b[H\x1b[2J\x1b[3J", "\x1b[H\x1b[2J\x1b[3J"},
		{"text", false, "", "\n" + strings.Repeat("=", 100) + "\n\n"},
		{"yaml", true, "", "---\n"},
		{"json", true, "", ""},
	} {
		var out strings.Builder
		p, document := printer{out: &out, format: test.format, terminal: test.terminal}, &explain.Explanation{}
		one, err := encode(document, test.format)
		if err := errors.Join(err, p.print(document), p.print(document)); err != nil {
			t.Fatal(err)
		}
		if want := test.first + string(one) + test.second + string(one); out.String() != want {
			t.Errorf("%+v: got %q", test, out.String())
		}
	}
}
