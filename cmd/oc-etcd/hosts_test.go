package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/objects"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

// scanningHosts answer as `etcd-member send-changes` does. The answers of dying break off.
type scanningHosts struct {
	directories map[string]string
	dying       string
	sent        int
	now         time.Time
	// earlier: they run a release that can only send files.
	earlier bool
	// silence is the longest time for which one has sent nothing, and heard when it last sent something.
	silence time.Duration
	heard   time.Time
}

func (h *scanningHosts) Write(p []byte) (int, error) {
	h.sent, h.silence, h.heard = h.sent+len(p), max(h.silence, time.Since(h.heard)), time.Now()
	return len(p), nil
}

func (h *scanningHosts) CanScan() bool { return !h.earlier }

func (h *scanningHosts) Fetch(_ context.Context, node string, locations []string, directory string) error {
	if !h.earlier || node == h.dying {
		return io.ErrUnexpectedEOF
	}
	var sent bytes.Buffer
	return errors.Join(backupfile.Send(&sent, h.directories[node], locations), backupfile.Receive(&sent, directory, io.Discard))
}

func (h *scanningHosts) List(context.Context, time.Time, time.Time) (all backupfile.List, _ error) {
	all.Time = h.now
	for node, directory := range h.directories {
		segments, _ := journal.List(filepath.Join(directory, journal.Directory))
		all.Segments = append(all.Segments, segments...)
		locations, _ := filepath.Glob(directory + "/20*")
		for _, location := range locations {
			found, err := backupfile.Find(location)
			if err != nil {
				return all, err
			}
			m := found[0].Manifest
			all.Backups = append(all.Backups, backupfile.Entry{ID: backupfile.ID{Node: node, Time: m.Time}, Location: location, Cluster: m.Cluster, Revision: m.Revision})
		}
	}
	return all, nil
}

func (h *scanningHosts) Scan(ctx context.Context, node, request string, read func(io.Reader) error) error {
	var answer bytes.Buffer
	h.heard = time.Now()
	if err := backupfile.SendChanges(ctx, io.MultiWriter(&answer, h), h.directories[node], request); err != nil {
		return err
	}
	if node == h.dying {
		answer.Truncate(answer.Len() / 2)
	}
	return read(&answer)
}

// recoverPrices goes back to a time, or without one to before the deletion. It returns the output, the notes and the error.
func (h *scanningHosts) recoverPrices(t testing.TB, at time.Time) string {
	var out strings.Builder
	options := backupfile.Options{Hosts: h}
	options.Progress, h.sent = &out, 0
	past, err := backupfile.OpenPast(t.Context(), "", options)
	check(t, err)
	defer past.Close()
	j, request := objects.Journal{Past: past, Log: &out}, objects.Request{Namespace: "shop", Targets: []objects.Target{{Type: "cm", Name: "prices"}}}
	if at.IsZero() {
		err = objects.Undo{Request: request}.Recover(t.Context(), j, &out)
	} else {
		err = objects.RecoverAt(t.Context(), j, journal.Target{Time: at}, request, &out)
	}
	return fmt.Sprint(&out, err)
}

// wantsOfHost is wants for `recover --at latest` on a running host, whose clock is some time after its last tick.
func (s shop) wantsOfHost(lag time.Duration, namespace, targets string, texts ...string) {
	s.t.Helper()
	var out strings.Builder
	hosts := &scanningHosts{directories: map[string]string{s.Node: s.Directory}, now: s.Now.Add(lag)}
	past, err := backupfile.OpenPast(s.t.Context(), "", backupfile.Options{Hosts: hosts})
	check(s.t, err)
	defer past.Close()
	request := objects.Request{Namespace: namespace}
	request.Targets, err = objects.ParseTargets(strings.Fields(targets))
	check(s.t, errors.Join(err, objects.RecoverAt(s.t.Context(), objects.Journal{Past: past, Log: &out}, journal.Target{Latest: true}, request, &out)))
	if !hasInOrder(out.String(), texts) {
		s.t.Errorf("%s: want %q, got\n%s", request, texts, &out)
	}
}

// busyHost has values of 10 KiB that do not compress, all in one namespace. In its journal, a tenth of them is deleted,
// and the prices change as often. It returns a time at which those are "last".
func busyHost(t testing.TB, mebibytes int) (*scanningHosts, time.Time) {
	h, noise := snapshottest.NewHost(t, t.TempDir(), time.Now().Add(-time.Hour)), make([]byte, 10<<10)
	put := func(key string) {
		_, _ = rand.Read(noise)
		h.Put(key, string(noise))
	}
	h.Stop()
	count := mebibytes << 20 / len(noise)
	for i := range count {
		put("/kubernetes.io/configmaps/shop/" + configMapName(i))
	}
	h.Record()
	h.BackUp()
	for i := range count / 10 {
		put(pricesKey)
		if h.Put("/kubernetes.io/configmaps/shop/"+configMapName(i), ""); i%100 == 0 {
			h.Pass(1)
		}
	}
	h.Put(pricesKey, pricesOf("last"))
	at := h.Pass(5)
	h.Pass(1)
	h.Put(pricesKey, "")
	h.Pass(1)
	return &scanningHosts{directories: map[string]string{h.Node: h.Directory}}, at
}

func TestOneObjectTransfersLittle(t *testing.T) {
	hosts, at := busyHost(t, 4)
	for _, at := range []time.Time{at, {}} {
		if said := hosts.recoverPrices(t, at); !strings.Contains(said, "tea: last") || hosts.sent > 4<<20/100 {
			t.Errorf("%d bytes were sent:\n%s", hosts.sent, said)
		}
	}
}

func BenchmarkOneObject(b *testing.B) {
	for _, mebibytes := range []int{100, 1000} {
		b.Run(fmt.Sprint(mebibytes, "MiB"), func(b *testing.B) {
			hosts, _ := busyHost(b, mebibytes)
			for b.Loop() {
				if said := hosts.recoverPrices(b, time.Time{}); !strings.Contains(said, "tea: last") {
					b.Fatal(said)
				}
			}
			b.ReportMetric(float64(hosts.sent)/1024, "KiB-sent")
			b.ReportMetric(hosts.silence.Seconds(), "s-silent")
		})
	}
}

func TestHostsStandInForEachOtherAndCheckWhatTheyRead(t *testing.T) {
	for fault, want := range map[string]string{
		"gap": "tea: two", "dies": "tea: two", "earlier": "tea: two", "flipped": "tea: two",
		"damaged": "tea: two", "gap and other history": "different histories", "hash": "does not match the hash",
	} {
		a, b := newShop(t), newShop(t)
		hosts := &scanningHosts{directories: map[string]string{"master-0": a.Directory, "master-1": b.Directory}}
		b.Node = "master-1"
		check(t, os.Remove(b.Writer.Path))
		b.Record()
		// The first host has the newest backup, and is preferred.
		snapshot := a.BackUp()
		a.prices(map[bool]string{false: "one", true: "other"}[strings.HasSuffix(fault, "history")])
		b.prices("one")
		if strings.HasPrefix(fault, "gap") {
			a.Stop()
		}
		for _, s := range []shop{a, b} {
			if s.prices("two"); fault == "hash" {
				s.Writer.AddMark(journal.Mark{Revision: s.Revision(), Compacted: -1, Hash: 1})
			}
			s.remove(1, "configmaps/shop/prices")
		}
		switch fault {
		case "dies", "earlier":
			hosts.dying, hosts.earlier = "master-0", fault == "earlier"
		case "flipped":
			content, err := os.ReadFile(snapshot)
			check(t, errors.Join(err, os.WriteFile(snapshot, bytes.ReplaceAll(content, []byte("first"), []byte("fyrst")), 0o600)))
		case "damaged":
			check(t, os.Truncate(snapshot, 5000))
		}
		said := hosts.recoverPrices(t, time.Time{})
		if !strings.Contains(said, want) || strings.Contains(said, "Trying without") == (strings.HasPrefix(fault, "gap") || fault == "hash") {
			t.Errorf("%s:\n%s", fault, said)
		}
	}
}

// Plugins and hosts of other releases depend on these names.
func TestAHostAnswersOnlyItsFormatAndOnlyFromItsBackups(t *testing.T) {
	s := newShop(t)
	s.prices("one")
	const request = `{"format":"etcd-scan/v1","scan":{"query":{"values":[{"Type":"*","Namespace":"shop","Name":"prices"}],"namesOnly":true},` +
		`"base":{"location":%q,"cluster":"c1","revision":2},"last":3}}`
	for location, want := range map[string]string{
		s.Directory + "/2026-03-01_115959": `"revision":3,"since":"2026-03-01T12:00:02.9Z","time":"2026-03-01T12:00:03.9Z"}}`,
		s.Directory + "/..":                "is not in",
	} {
		var answer bytes.Buffer
		check(t, backupfile.SendChanges(t.Context(), &answer, s.Directory, fmt.Sprintf(request, location)))
		plain, err := zstd.NewReader(&answer)
		check(t, err)
		text, err := io.ReadAll(plain)
		if plain.Close(); err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s: %s, %v", location, text, err)
		}
	}
	if backupfile.SendChanges(t.Context(), io.Discard, s.Directory, `{"format":"etcd-scan/v2"}`) == nil {
		t.Error("it answers an unknown format")
	}
}
