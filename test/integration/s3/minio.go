package s3

import (
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"net/http"
	"path/filepath"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/ports"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

// KMSKey is the one key of MinIO's built-in KMS.
const KMSKey = "key-of-the-test"

func (s *Server) startMinIO(binary string) (release func(), err error) {
	addresses, release, err := ports.Reserve(1)
	if err != nil {
		return nil, err
	}
	s.Address = addresses[0]
	// By default it looks for updates, and serves a console on all addresses.
	s.process, err = process.Start("minio", filepath.Join(s.directory, "log"), "/usr/bin/env",
		"MINIO_UPDATE=off", "MINIO_BROWSER=off", "MINIO_CI_CD=on", "HOME="+s.directory, "MINIO_DOMAIN="+Domain,
		"MINIO_ROOT_USER="+AdminKey, "MINIO_ROOT_PASSWORD="+AdminSecret,
		"MINIO_KMS_SECRET_KEY="+KMSKey+":"+base64.StdEncoding.EncodeToString([]byte(rand.Text() + rand.Text())[:32]),
		binary, "server", "--quiet", "--address", s.Address, filepath.Join(s.directory, "data"))
	return release, err
}

// Restrict gives settings temporary credentials of MinIO that can read and write, but not list. more are further
// statements of their policy, each after a comma.
func (s *Server) Restrict(settings offsite.Settings, more string) error {
	policy := `{"Version": "2012-10-17", "Statement": [
		{"Effect": "Allow", "Action": ["s3:PutObject", "s3:GetObject"], "Resource": ["arn:aws:s3:::*"]}` + more + `]}`
	role := credentials.STSAssumeRole{
		STSEndpoint: "http://" + s.Address, Client: &http.Client{Timeout: time.Minute},
		Options: credentials.STSAssumeRoleOptions{AccessKey: AdminKey, SecretKey: AdminSecret, Policy: policy},
	}
	got, err := role.RetrieveWithCredContext(nil)
	if err != nil {
		return fmt.Errorf("get temporary credentials: %w", err)
	}
	settings[offsite.AccessKeyID], settings[offsite.SecretAccessKey] = got.AccessKeyID, got.SecretAccessKey
	settings[offsite.SessionToken] = got.SessionToken
	return nil
}
