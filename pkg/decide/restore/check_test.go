package restore

import (
	"fmt"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

func TestWhichBackupsFit(t *testing.T) {
	list := func(values ...string) []string { return values }
	host := Identity{UID: "u", Clusters: list("c1", "c2"), Addresses: list("a", "b"), Release: "4.22.1"}
	wiped := Identity{Clusters: list("c2"), Addresses: list("a")}
	for name, test := range map[string]struct {
		fit  Fit
		want string
	}{
		"this cluster":                       {Fit{Backup: host, Host: host}, "[]"},
		"before restores and replacements":   {Fit{Backup: Identity{UID: "u", Clusters: list("c0"), Addresses: list("z")}, Host: host}, "[]"},
		"installed anew on the same hosts":   {Fit{Backup: Identity{UID: "v", Clusters: list("c1"), Addresses: list("a")}, Host: host}, "[BackupOfAnotherCluster]"},
		"a cluster that this one replaced":   {Fit{Backup: Identity{Clusters: list("c1")}, Host: host}, "[]"},
		"another id at the same addresses":   {Fit{Backup: Identity{UID: "u", Clusters: list("c9"), Addresses: list("a")}, Host: wiped}, "[BackupOfAnotherCluster]"},
		"the stock script's, of these hosts": {Fit{Backup: Identity{UID: "u", Addresses: list("a", "z")}, Host: wiped}, "[]"},
		"the stock script's, of other hosts": {Fit{Backup: Identity{UID: "v", Addresses: list("y", "z")}, Host: wiped}, "[BackupOfAnotherCluster]"},
		"nothing to compare":                 {Fit{Backup: host}, "[]"},
		"another release":                    {Fit{Backup: Identity{Release: "4.22.0"}, Host: host}, "[BackupOfAnotherRelease]"},
		"a key that the backup has":          {Fit{Keys: list("k"), ArchivedKeys: list("j", "k")}, "[EncryptionKeyInBackup]"},
		"one of two keys is nowhere":         {Fit{Keys: list("j", "k"), ArchivedKeys: list("k")}, "[EncryptionKeyLost]"},
		"all that is wrong is said at once":  {Fit{Backup: Identity{Release: "4.21.0"}, Host: host, Keys: list("k")}, "[BackupOfAnotherRelease EncryptionKeyLost]"},
		"no advice to take a foreign key":    {Fit{Backup: Identity{UID: "v"}, Host: host, Keys: list("k"), ArchivedKeys: list("k")}, "[BackupOfAnotherCluster]"},
	} {
		test.fit.Directory = "/backup"
		var got []reason.Reason
		for _, f := range Check(test.fit) {
			reasontest.Complete(t, f)
			got = append(got, f.Reason)
		}
		if fmt.Sprint(got) != test.want {
			t.Errorf("%s: got %v, want %s", name, got, test.want)
		}
	}
}

func TestTheRestoreOfOneMemberNeverRollsBackOthers(t *testing.T) {
	for _, quorum := range []facts.Fact{facts.True, facts.Unknown} {
		d := Decide(Situation{OneMember: true, Quorum: quorum, Others: []Host{{Name: "b", Runs: facts.False}}})
		if d.Step != Refuse || d.Why[0].Reason != reason.RestoreOfOneMember {
			t.Errorf("with another member: %+v", d)
		}
		if d := Decide(Situation{OneMember: true, Quorum: quorum}); d.Step != Restore {
			t.Errorf("alone: %+v", d)
		}
	}
}
