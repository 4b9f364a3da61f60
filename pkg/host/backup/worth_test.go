package backup

import (
	"context"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// encrypts gives the member Secrets under the keys 1 and 2, and the host an API server with these keys, if any.
func (h *host) encrypts(t *testing.T, keys ...string) {
	h.from.copy = func(_ context.Context, to io.Writer) error {
		_, err := to.Write(snapshot(t, leaf(2, entry{key: "key", bucket: true, value: bucketAt(3)}), leaf(3,
			change(2, false, "/kubernetes.io/secrets/n/a", "k8s:enc:aescbc:v1:1:x"),
			change(3, false, "/kubernetes.io/secrets/n/b", "k8s:enc:aescbc:v1:2:x"))))
		return err
	}
	if len(keys) > 0 {
		write(t, filepath.Join(h.Kubernetes, "manifests/kube-apiserver-pod.yaml"), "path: static-pod-resources/kube-apiserver-pod-7")
		write(t, filepath.Join(h.Kubernetes, resourcesFolder, "kube-apiserver-pod-7", backupfile.EncryptionFile),
			"resources: [{providers: [{aescbc: {keys: [{name: '"+strings.Join(keys, "'}, {name: '")+"'}]}}]}]")
	}
}

func TestABackupNamesTheEncryptionKeysThatItLacks(t *testing.T) {
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	for keys, want := range map[string][]string{"": {"aescbc:1", "aescbc:2"}, "2 3": {"aescbc:1"}, "2 1": nil} {
		for _, recipients := range [][]age.Recipient{nil, {identity.Recipient()}} {
			h := newHost(t)
			h.encrypts(t, strings.Fields(keys)...)
			h.EncryptFor = recipients
			made, err := h.take(t.Context(), h.from, filepath.Join(h.folder, "mine"), false)
			if err != nil {
				t.Fatal(err)
			}
			warned, listed := strings.Contains(h.log.String(), "lacks the encryption keys"), List(h.Config, h.folder).Backups[0].LacksKeys
			if got := made.Manifest.MissingKeys; !slices.Equal(got, want) || warned != (want != nil) || listed != warned {
				t.Errorf("with the keys %q: it lacks %q, warned %t, listed %t", keys, got, warned, listed)
			}
		}
	}
}

func TestABackupWithoutItsKeysDoesNotReplaceOneThatHasThem(t *testing.T) {
	h := newHost(t)
	for i, want := range []int{1, 2, 2, 1} {
		h.encrypts(t, []string{"1", "9", "9", "1"}[i], "2")
		h.now = h.now.Add(time.Hour)
		if _, err := h.takeForSchedule(t.Context(), h.from, h.folder, 1, 0); err != nil || h.count(t) != want {
			t.Fatalf("after backup %d there are %d: %v", i, h.count(t), err)
		}
	}
}

func TestAnOutvotedMemberMakesNoHourlyBackup(t *testing.T) {
	h := newHost(t)
	asked, differs := 0, false
	h.from.differs = func(context.Context) bool { asked++; return differs }
	h.backUp(t)
	if h.backUp(t); asked != 1 {
		t.Errorf("the voters were asked %d times for one backup", asked)
	}
	h.now, differs = h.now.Add(time.Hour), true
	if err := h.backUpIfDue(t.Context(), h.from, h.folder); err == nil || h.count(t) != 1 || h.status(t).Reason != reason.BackupOfOutvotedMember {
		t.Errorf("%d backups, %+v, %v", h.count(t), h.status(t).Outcome, err)
	}
}

func TestARestoreMakesABackupDueAtOnce(t *testing.T) {
	h := newHost(t)
	h.backUp(t)
	h.from.header.ClusterID++
	for range 2 {
		h.now = h.now.Add(time.Minute)
		h.backUp(t)
	}
	if h.count(t) != 2 || h.status(t).Newest.Cluster != "d" {
		t.Errorf("%d backups, the newest of cluster %s", h.count(t), h.status(t).Newest.Cluster)
	}
}

// The settings have no endpoint, so an attempt would be reported as OffsiteSettingsInvalid.
func TestNothingIsUploadedByAnArbiterOrWithRolledBackSettings(t *testing.T) {
	for node, want := range map[string]reason.Reason{"arbiter": "", "master": reason.OffsiteSettingsRolledBack} {
		h := newHost(t)
		h.Node = node
		h.backUp(t)
		write(t, filepath.Join(h.Kubernetes, resourcesFolder, offsite.HostDirectory, offsite.RolledBack), offsite.Off)
		write(t, filepath.Join(h.Kubernetes, resourcesFolder, "etcd-host/cluster.json"), `{"arbiters": ["arbiter"]}`)
		err := (&uploader{Config: h.Config, folder: h.folder}).uploadIfDue(t.Context())
		if got := h.status(t).Offsite; err != nil || got.Reason != want || strings.Contains(Metrics(h.folder), "offsite_backup_failed") != (want != "") {
			t.Errorf("%s: %+v, %v", node, got, err)
		}
	}
}
