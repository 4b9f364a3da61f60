//go:build integration

package s3

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"os"
	"path"
	"strings"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
)

// earlier is the start of an hour that a listing by receipts reaches.
var earlier = time.Now().Truncate(time.Hour).Add(-10 * time.Hour)

func backupOf(cluster, node string, minute time.Duration) offsite.Backup {
	b := backupAt(earlier.Add(minute*time.Minute), node, 100)
	b.Cluster = cluster
	return b
}

func TestACopyFromBeforeARestoreStandsInForNoLaterOne(t *testing.T) {
	w := newWorld(t)
	w.upload(backupOf("c1", "a", 0))
	restored := backupOf("c2", "b", 30)
	made := w.upload(restored)
	if other := w.upload(backupOf("c2", "c", 40)); other != made || made.Node != "b" || made.Cluster != "c2" {
		t.Errorf("the restored host has %+v, the next one %+v", made, other)
	}
	// A host that has not rejoined yet checks its last backup.
	w.upload(backupOf("c1", "a", 0))
	w.holds(w.root(), restored)
}

func TestTwoClustersInOneDirectoryBothUploadAndAreReported(t *testing.T) {
	w := newWorld(t)
	w.upload(backupOf("c1", "clone", 0))
	production := backupOf("c2", "production", 1)
	w.holds(w.upload(production).URL, production)
	var urls []string
	for _, b := range []offsite.Backup{backupOf("c1", "clone", 60), backupOf("c2", "production", 61)} {
		made, err := w.tryUpload(b)
		if backup.OffsiteReason(err) != reason.OffsiteDirectoryShared {
			t.Fatalf("%s: %v", b.Node, err)
		}
		w.holds(made.URL, b)
		urls = append(urls, made.URL)
	}
	if _, err := w.fetch(w.root()); err == nil || !strings.Contains(err.Error(), urls[0]) || !strings.Contains(err.Error(), urls[1]) {
		t.Errorf("the newest copy is in doubt: %v", err)
	}
	// The clone is gone.
	w.upload(backupOf("c2", "production", 240))
}

func TestNewRecipientsGetACopyAtOnce(t *testing.T) {
	w := newWorld(t)
	b := backupOf("c1", "a", 0)
	first := w.upload(b)
	if w.settings[offsite.Recipients] += "\n# a comment"; w.upload(b) != first {
		t.Error("a comment made another copy")
	}
	// The copies differ only in the random part of their names.
	for range 3 {
		//lint:ignore SA1019 users have X25519 keys, which must keep working
		identity, err := age.GenerateX25519Identity()
		w.check(err)
		w.check(os.WriteFile(w.identity, []byte(identity.String()), 0o600))
		w.settings[offsite.Recipients] = identity.Recipient().String()
		w.holds(w.upload(b).URL, b)
	}
	w.holds(w.root(), b)
}

func TestACopyThatWasDeletedOrOverwrittenIsMadeAgain(t *testing.T) {
	w := newWorld(t)
	b := backupOf("c1", "a", 0)
	w.delete(w.upload(b).URL)
	second := w.upload(b)
	w.holds(second.URL, b)
	w.put(second.URL, []byte("something else"))
	w.holds(w.upload(b).URL, b)
}

func TestACopyWithoutItsKeysSaysSoAndStandsInForNoOther(t *testing.T) {
	w := newWorld(t)
	lacking := func(node string, minute time.Duration) offsite.Backup {
		b := backupOf("c1", node, minute)
		b.LacksKeys = true
		return b
	}
	only := lacking("a", 0)
	first := w.upload(only)
	if !first.LacksKeys || w.upload(only) != first {
		t.Errorf("it is not marked, or was uploaded twice: %+v", first)
	}
	w.holds(w.root(), only)
	complete := w.upload(backupOf("c1", "b", 20))
	if complete.Node != "b" || complete.LacksKeys || w.upload(only) != complete {
		t.Errorf("the host with the keys has %+v", complete)
	}
	w.upload(lacking("a", 60))
	if _, err := w.fetch(w.root()); err == nil || !strings.Contains(err.Error(), complete.URL) {
		t.Errorf("the newest copy lacks keys: %v", err)
	}
}

func TestAReceiptOfThePreviousReleaseIsListedAndProvesNothing(t *testing.T) {
	w := newWorld(t)
	old := backupOf("", "old", 0)
	made := w.upload(old)
	signed := fmt.Sprintf(`{"format":"etcd-offsite-receipt/v1","object":%q,"bytes":%d}`, path.Base(made.URL), made.Bytes)
	mac := hmac.New(sha256.New, []byte(w.settings[offsite.SigningKey]))
	mac.Write([]byte(signed))
	receipt := w.root() + "prod/receipts/" + earlier.UTC().Format("2006-01-02_15") + ".json"
	// That release reads only this object, and takes it if it has these fields.
	if got := string(w.get(receipt)); !strings.Contains(got, strings.TrimSuffix(signed, "}")) {
		t.Errorf("the previous release cannot read %s", got)
	}
	w.put(receipt, fmt.Appendf(nil, `{"signed":%s,"hmacSHA256":%q}`, signed, base64.StdEncoding.EncodeToString(mac.Sum(nil))))
	w.holds(w.root(), old)
	if next := w.upload(backupOf("c1", "new", 20)); next.Node != "new" {
		t.Errorf("got %+v", next)
	}
}
