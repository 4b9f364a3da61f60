package journal

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
)

var noon = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func revision(number int64) Revision {
	return NewRevision([]*mvccpb.Event{
		{Kv: &mvccpb.KeyValue{Key: []byte("a"), Value: fmt.Append(nil, number), ModRevision: number, Lease: 7}},
		{Type: mvccpb.DELETE, Kv: &mvccpb.KeyValue{Key: []byte("b"), ModRevision: number}},
	})
}

// sample has revisions 10 to 14, in frames that end with 11, 11, 13 (no tick) and 14.
func sample(t testing.TB) (Segment, []byte) {
	w, err := Create(t.TempDir(), "c1", "master-0", noon, revision(10))
	must(t, err)
	w.AddLease(Lease{7, 60})
	w.Add(revision(11))
	must(t, w.Flush(noon, time.Millisecond))
	must(t, w.Flush(noon.Add(time.Second), time.Millisecond))
	w.Add(revision(12))
	w.Add(revision(13))
	must(t, w.Flush(time.Time{}, 0))
	w.Add(revision(14))
	w.AddMark(Mark{11, 5, 1})
	w.AddFiles([]byte("files"))
	must(t, w.Flush(noon.Add(2*time.Second), time.Millisecond))
	must(t, w.Close())
	content, err := os.ReadFile(w.Path)
	must(t, err)
	return w.Segment, content
}

// revisionsIn reads a file, whose revisions must all be those of sample, and returns the last.
func revisionsIn(t testing.TB, path string, content []byte) (s Segment, last int64, err error) {
	must(t, os.WriteFile(path, content, 0o600))
	if s, err = Describe(path); err == nil && s.Last > 0 {
		err = read(t.Context(), s, func(r Revision, _ time.Time, _ Tick) error {
			if last = r.Number; !bytes.Equal(r.Rows, revision(last).Rows) {
				t.Errorf("revision %d is %q", last, r.Rows)
			}
			return nil
		}, Visitor{})
	}
	return s, last, err
}

func TestTheFirstFormatStillOpens(t *testing.T) {
	content, err := os.ReadFile("testdata/v1.journal")
	must(t, err)
	s, last, err := revisionsIn(t, filepath.Join(t.TempDir(), "a"), content)
	if err != nil || s.First != 10 || last != 14 || !s.From.Equal(noon) || s.To.Sub(noon) != 2*time.Second || s.Cluster != "c1" || s.Node != "master-0" {
		t.Fatalf("%+v, %v", s, err)
	}
	var found []any
	must(t, read(t.Context(), s, func(r Revision, _ time.Time, tick Tick) error {
		found = append(found, r.Number, tick.Revision)
		return nil
	}, Visitor{
		Lease: func(l Lease) { found = append(found, l) }, Files: func(b []byte) { found = append(found, string(b)) },
		Mark: func(m Mark) error { found = append(found, m); return nil },
	}))
	if got, want := fmt.Sprint(found), "[10 11 {7 60} 11 11 12 14 13 14 14 14 {11 5 1} files]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestATornSegmentKeepsItsWholeFrames(t *testing.T) {
	_, content := sample(t)
	path, seen := filepath.Join(t.TempDir(), "a"), []int64{}
	for size := bytes.IndexByte(content, '\n') + 1; size <= len(content); size++ {
		// After a power cut, a file may have its new size, and zeros for what was not written.
		for _, tail := range []int{0, len(content) - size} {
			_, last, err := revisionsIn(t, path, append(slices.Clone(content[:size]), make([]byte, tail)...))
			if err != nil {
				t.Fatalf("%d bytes and %d zeros: %v", size, tail, err)
			}
			seen = append(seen, last)
		}
	}
	if slices.Sort(seen); !slices.Equal(slices.Compact(seen), []int64{0, 11, 13, 14}) {
		t.Errorf("the torn files end with %v", seen)
	}
}

func TestNoFlippedBitChangesARevision(t *testing.T) {
	whole, content := sample(t)
	path := filepath.Join(t.TempDir(), "a")
	// A flipped seal costs nothing.
	for i := bytes.IndexByte(content, '\n') + 1; i < int(whole.Bytes); i++ {
		flipped := slices.Clone(content)
		flipped[i] ^= 1 << (i % 8)
		if s, _, err := revisionsIn(t, path, flipped); !errors.Is(err, ErrDamaged) && s.Last == whole.Last {
			t.Errorf("byte %d: %v", i, err)
		}
	}
	if _, _, err := revisionsIn(t, path, bytes.Replace(content, []byte("/v1"), []byte("/v2"), 1)); err == nil || !strings.Contains(err.Error(), "use a newer one") {
		t.Errorf("a later format: %v", err)
	}
}

func TestAPieceBeginsWithTheFrameOfItsRevision(t *testing.T) {
	whole, _ := sample(t)
	for from, first := range map[int64]int64{0: 10, 10: 10, 11: 10, 12: 12, 13: 12, 14: 14} {
		piece, content, release, err := Cut(whole, from)
		must(t, err)
		all, err := io.ReadAll(io.NewSectionReader(content, 0, piece.Bytes))
		release()
		must(t, err)
		got, _, err := revisionsIn(t, filepath.Join(t.TempDir(), "a"), all)
		if got.Path = ""; err != nil || got != piece || got.First != first || got.Last != 14 {
			t.Errorf("from %d: %+v is described as %+v, %v", from, got, piece, err)
		}
	}
}

// FuzzSegment gives the parser any file, and any content in a frame with right checksums.
func FuzzSegment(f *testing.F) {
	_, content := sample(f)
	f.Add(content)
	f.Add(append([]byte{8, 11}, revision(11).Rows...))
	f.Add([]byte{8, 11, 16, 1, 34, 1, '{', 42, 2, '{', '}', 50, 0, 56, 1})
	f.Fuzz(func(t *testing.T, content []byte) {
		w, err := Create(t.TempDir(), "c1", "a", noon, revision(10))
		must(t, err)
		w.pending, w.added = append(w.pending, content...), 11
		must(t, errors.Join(w.Flush(noon, 0), w.Close(), os.WriteFile(w.Path+"2", content, 0o600)))
		for _, path := range []string{w.Path, w.Path + "2"} {
			s, err := Describe(path)
			if err != nil || s.Last == 0 {
				continue
			}
			_, _ = tickAt(s, noon)
			v := Visitor{Row: func(r Row) error { keyOf(r.Value); return nil }, Lease: func(Lease) {}, Mark: func(Mark) error { return nil }, Files: func([]byte) {}}
			walk := walker{Visitor: v, base: s.First - 1, sums: []uint32{0}}
			if err := read(t.Context(), s, walk.revision, v); err == nil && walk.done() != s.Last || err != nil && !errors.Is(err, ErrDamaged) {
				t.Errorf("%+v was read up to %d: %v", s, walk.done(), err)
			}
		}
	})
}

func TestTimesAsPeopleTypeThem(t *testing.T) {
	now := time.Date(2026, 12, 29, 15, 0, 0, 0, time.UTC)
	for want, texts := range map[string][]string{
		"2026-12-29T14:03:07Z": {
			"2026-12-29T14:03:07Z", "2026-12-29t14:03:07z", " 2026-12-29  14:03:07 UTC\r\n", "2026-12-29 15:03:07+01:00", "2026-12-29 09:03:07 -0500",
			"2026-12-29 15:03:07 +0100 CET", "2026-12-29 19:33:07 UTC+5:30", "Tue Dec 29 14:03:07 UTC 2026", "Tue, 29 Dec 2026 14:03:07 GMT",
			"Tue 2026-12-29 14:03:07 UTC", "Tue Dec 29 02:03:07 PM UTC 2026", "2026-12-29_140307", "@1798552987", "14:03:07Z", "today 2:03:07 pm utc",
			"56m53s ago", "2026/12/29 14:03:07 +00",
		},
		"2026-12-29T14:03:07.5Z": {"2026-12-29T14:03:07.500Z"},
		"2026-12-29T13:30:00Z":   {"90m", "-1h30m", "1.5h ago", "1 hour 30 minutes ago", "90 min ago", "13:30 UTC", "2026-12-29T14:30+01"},
		"2026-12-28T15:00:00Z":   {"1 day ago", "1d", "yesterday 15:00 UTC"},
		"2026-12-28T23:30:00Z":   {"yesterday 23:30 UTC", "00:30 +01:00"},
		"2026-12-29T14:50:00Z":   {"23:50 +09:00"},
		"not come yet today":     {"23:30 UTC", "15:01 UTC", "11:00 AM -05:00", "21:00 +09:00"},
		"no time zone":           {"2026-12-29T14:03:07", "14:03", "yesterday 14:03", "2026-12-29 2:03 PM"},
		"several offsets":        {"2026-12-29 14:03:07 CST", "14:03 IST", "Tue Dec 29 14:03:07 CET 2026", "14:03 Europe/Berlin"},
		"day and month":          {"01/02/2026 14:03 UTC", "29.12.2026 14:03"},
		"in the future":          {"2026-12-29T15:00:01Z", "today 16:00 UTC"},
		"write a time":           {"", "10", "2026-12-29", "lunch", "2026-02-30T00:00:00Z", "14:03 +99", "10 months ago", "25:00 UTC"},
	} {
		for _, text := range texts {
			at, err := ParseTime(text, now)
			if err == nil && at.Format(time.RFC3339Nano) != want || err != nil && (want[0] == '2' || !strings.Contains(err.Error(), want)) {
				t.Errorf("%q: got %v, %v; want %s", text, at, err, want)
			}
		}
	}
}
