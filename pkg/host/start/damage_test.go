package start

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"
)

// test/integration/etcd has what etcd really says.
func TestOnlyTheLastWordsOfTheLastEtcdShowDamage(t *testing.T) {
	const said = `2026-03-01T12:00:00.123456789+00:00 stderr F {"level":"fatal","ts":"2026-03-01T12:00:00.1Z","msg":"discovery failed","error":"walpb: crc mismatch: expected: 1"}` + "\n"
	const own = "2026-03-01T12:00:00.123456789+00:00 stderr F StartOnData: member 1 is listed; etcd starts on its data\n"
	for name, test := range map[string]struct {
		logs []string
		want bool
	}{
		"the run before":                   {[]string{own + said, ""}, true},
		"one long ago":                     {[]string{own + said, own, ""}, false},
		"the first run":                    {[]string{own}, false},
		"no logs":                          {nil, false},
		"a key that a client has written":  {[]string{`2026-03-01T12:00:00.1Z stderr F {"level":"warn","msg":"apply request took too long","request":"key:\"{\"level\":\"fatal\" crc mismatch\""}` + "\n", ""}, false},
		"a disk that cannot be written":    {[]string{`2026-03-01T12:00:00.1Z stderr F {"level":"fatal","msg":"discovery failed","error":"read-only file system"}` + "\n", ""}, false},
		"a database that ends too early":   {[]string{"2026-03-01T12:00:00.1Z stderr F unexpected fault address 0x7f\n2026-03-01T12:00:00.1Z stderr F fatal error: fault\n", ""}, true},
		"a log that is longer than needed": {[]string{string(make([]byte, 2*lastWords)) + "\n" + said, ""}, true},
	} {
		folder := t.TempDir()
		for i, log := range test.logs {
			path, at := filepath.Join(folder, strconv.Itoa(i)+".log"), time.Unix(int64(i)*1000, 0)
			if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
				t.Fatal(err)
			}
			if err := os.Chtimes(path, at, at); err != nil {
				t.Fatal(err)
			}
		}
		if got := wordsOfDamage(filepath.Join(folder, "*.log")) != nil; got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

// R12.2: the logs of the next start have nothing but the report of this one.
func TestAVoterWhoseLogLostItsEndNeverVotesAgain(t *testing.T) {
	for said, want := range map[string]bool{
		`{"level":"panic","msg":"tocommit(11) is out of range [lastIndex(5)]. Was the raft log corrupted, truncated, or lost?"}`: true,
		`{"level":"panic","msg":"1 state.commit 11 is out of range [5, 9]"}`:                                                     true,
		"fatal error: fault": false,
	} {
		c := Config{DataDirectory: t.TempDir(), Logs: filepath.Join(t.TempDir(), "0.log")}
		if err := os.Mkdir(filepath.Join(c.DataDirectory, memberFolder), 0o700); err != nil {
			t.Fatal(err)
		}
		for i, text := range []string{said, "Report: its data are damaged"} {
			if err := os.WriteFile(c.Logs, []byte(text+"\n"), 0o600); err != nil {
				t.Fatal(err)
			}
			if got := c.isDamaged(t.Context()); got != (want || i == 0) {
				t.Errorf("start %d after %s: damaged is %t", i+1, said, got)
			}
		}
	}
}
