package wal

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

const self, other = 7, 8

type record struct {
	kind uint64
	data []byte
}

func put(term, index uint64) record {
	return record{recordEntry, encodeWith(bytes.Repeat([]byte{1}, 3*sector), entryNormal, term, index)}
}

func remove(term, index, member uint64) record {
	return record{recordEntry, encodeWith(encode(99, changeRemove, member), entryChange, term, index)}
}

func state(term, commit uint64) record { return record{recordState, encode(term, other, commit)} }

// write makes a log with one file for each list of records. crash changes the last file, whose records end at end.
func write(t *testing.T, files [][]record, crash func(content []byte, end int) []byte) (directory, last string) {
	t.Helper()
	directory = t.TempDir()
	folder := filepath.Join(directory, "member", "wal")
	if err := os.MkdirAll(folder, 0o700); err != nil {
		t.Fatal(err)
	}
	var f file
	for i, records := range files {
		f = file{checksum: f.checksum}
		f.add(recordChecksum, nil)
		f.add(recordMetadata, encode(self, 1))
		for _, r := range records {
			f.add(r.kind, r.data)
		}
		content := append(f.content, make([]byte, sector)...)
		if crash != nil && i == len(files)-1 {
			content = crash(content, f.end)
		}
		last = filepath.Join(folder, fmt.Sprintf("%016x-%016x.wal", i, i))
		if err := os.WriteFile(last, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return directory, last
}

// setUnusedPadding gives a length of padding to the records that have none.
func setUnusedPadding(content []byte, end int) []byte {
	for f := (file{content: bytes.Clone(content)}); f.end < end; _, _, _ = f.next() {
		if highest := &content[f.end+lengthBytes-1]; *highest == 0 {
			*highest = 1
		}
	}
	return content
}

// R17.5. test/integration/etcd shows that etcd reads what is written here.
func TestAllThatAMemberMayHaveAcknowledgedIsCommitted(t *testing.T) {
	three := []record{put(1, 1), state(1, 1), put(1, 2), put(1, 3)}
	ofEachLength := []record{state(1, 0)}
	for i := range uint64(lengthBytes) {
		ofEachLength = append(ofEachLength, record{recordEntry, encodeWith(make([]byte, i), entryNormal, 1, i+1)})
	}
	for name, test := range map[string]struct {
		files      [][]record
		crash      func(content []byte, end int) []byte
		term, last uint64
	}{
		"entries without the mark":        {[][]record{three}, nil, 1, 3},
		"a new file has no entry yet":     {[][]record{three, {state(1, 1)}}, nil, 1, 3},
		"a new leader replaced entries":   {[][]record{three, {put(2, 2), state(2, 1)}}, nil, 2, 2},
		"the new term is not written yet": {[][]record{three, {put(2, 4)}}, nil, 2, 4},
		"it stood for election since":     {[][]record{three, {state(5, 1)}}, nil, 5, 3},
		"a leader's snapshot replaced it": {[][]record{three, {state(2, 9)}}, nil, 2, 9},
		"the file ends in an entry":       {[][]record{three}, func(c []byte, end int) []byte { return c[:end-100] }, 1, 2},
		"bits that etcd ignores":          {[][]record{ofEachLength}, setUnusedPadding, 1, lengthBytes},
		"a sector was not written": {[][]record{three}, func(c []byte, end int) []byte {
			clear(c[(end/sector-1)*sector:][:sector])
			return c
		}, 1, 2},
	} {
		t.Run(name, func(t *testing.T) {
			directory, last := write(t, test.files, test.crash)
			if err := GoOnAlone(directory); err != nil {
				t.Fatal(err)
			}
			content, err := os.ReadFile(last)
			var l log
			if err := errors.Join(err, l.read(&file{content: content})); err != nil {
				t.Fatal(err)
			}
			// The promotion follows the last entry.
			if l.term != test.term || l.vote != other || l.commit != test.last+1 {
				t.Errorf("term %d, vote %d, commit %d; want %d, %d, %d", l.term, l.vote, l.commit, test.term, other, test.last+1)
			}
		})
	}
}

func TestAMemberDoesNotCommitItsOwnRemoval(t *testing.T) {
	directory, last := write(t, [][]record{{state(1, 0), remove(1, 1, other), remove(1, 2, self), put(1, 3)}}, nil)
	if err := GoOnAlone(directory); err != nil {
		t.Fatal(err)
	}
	content, err := os.ReadFile(last)
	var l log
	for f := (file{content: content}); err == nil; {
		var r record
		if r.kind, r.data, err = f.next(); r.kind == recordEntry {
			err = l.take(r.kind, r.data)
		}
	}
	if len(l.tail) != 4 || l.tail[0].removes != other || l.tail[1].removes != 0 || !bytes.Equal(l.tail[2].data, put(1, 3).data) {
		t.Errorf("the entries are %v", l.tail)
	}
}

// If the log were cut off there, the restore would succeed without the later entries.
func TestADamagedLogIsLeftAsItIs(t *testing.T) {
	var before []byte
	directory, last := write(t, [][]record{{state(1, 0), put(1, 1), put(1, 2), put(1, 3)}}, func(c []byte, end int) []byte {
		c[end/2] ^= 4
		before = c
		return c
	})
	if err := GoOnAlone(directory); !errors.Is(err, errDamaged) {
		t.Errorf("got %v", err)
	}
	if after, err := os.ReadFile(last); err != nil || !bytes.Equal(before, after) {
		t.Errorf("the log was changed: %v", err)
	}
}
