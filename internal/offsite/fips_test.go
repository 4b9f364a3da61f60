package offsite

import (
	"errors"
	"testing"

	"github.com/openshift/cluster-etcd-operator/test/fipstest"
)

func TestFIPSModeOpensNoBucketAndReadsNoPrivateKey(t *testing.T) {
	if !fipstest.Enter(t) {
		return
	}
	_, err := Open(Settings{Bucket: "backups", Endpoint: "https://s3.invalid", AccessKeyID: "id", SecretAccessKey: "secret"})
	if !errors.Is(err, errFIPS) || Cause(err) != SettingsInvalid {
		t.Errorf("a bucket: %v, with cause %d", err, Cause(err))
	}
	if _, err := (Options{Identity: "key.txt"}).Identities(); !errors.Is(err, errFIPS) {
		t.Errorf("a private key: %v", err)
	}
}
