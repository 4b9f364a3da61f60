package etcdclient

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestStoredRestoreRecordsAreRead(t *testing.T) {
	restore := &Restore{Source: "snapshot.db", Time: time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)}
	const rest = `"source":"snapshot.db","time":"2026-03-01T12:00:00Z"}`
	for name, c := range map[string]struct {
		text string
		want *Restore
		err  error
	}{
		"no record":                    {},
		"version 1":                    {text: `{"version":1,"cluster":"ab",` + rest, want: restore},
		"a field of a later release":   {text: `{"version":1,"cluster":"ab","by":"x",` + rest, want: restore},
		"inherited through a backup":   {text: `{"version":1,"cluster":"cd",` + rest},
		"a version of a later release": {text: `{"version":2,"cluster":"ab",` + rest, err: ErrRestoreRecord},
		"a value that is not our JSON": {text: "restored", err: ErrRestoreRecord},
	} {
		got, err := parseRestore(c.text, 0xab)
		if !errors.Is(err, c.err) || !cmp.Equal(got, c.want) {
			t.Errorf("%s: got %+v, %v; want %+v, %v", name, got, err, c.want, c.err)
		}
	}
}
