package s3

import (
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

	"filippo.io/age"
	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/ports"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

// The hosts' credentials can read and write, but not list.
const (
	HostKey, HostSecret   = "AKIAHOSTOFTHETEST", "host/secret+of-the-test"
	AdminKey, AdminSecret = "AKIAADMINOFTHETEST", "admin-secret-of-the-test"

	// Domain is where the server expects buckets in virtual-host style. It cannot be resolved.
	Domain = "s3.invalid"

	identities = `{"identities": [
		{"name": "host", "credentials": [{"accessKey": %q, "secretKey": %q}], "actions": ["Read", "Write"]},
		{"name": "admin", "credentials": [{"accessKey": %q, "secretKey": %q}], "actions": ["Admin", "Read", "Write", "List"]}]}`
)

// ErrNotInstalled is a reason to skip a test.
var ErrNotInstalled = errors.New("no S3 server: run `make s3-server`, which needs micromamba")

// Server is one SeaweedFS process, or one of MinIO if S3_SERVER is minio.
type Server struct {
	MinIO   bool
	Address string
	Admin   *minio.Client

	directory string
	ports     []string
	process   *process.Process
}

// Start starts a server for a test in a package of test/integration.
func Start() (_ *Server, err error) {
	s := &Server{MinIO: os.Getenv("S3_SERVER") == "minio"}
	binary, start := "s3/bin/weed", s.startSeaweedFS
	if s.MinIO {
		binary, start = "minio/bin/minio", s.startMinIO
	}
	binary, _ = filepath.Abs("../../../bin/" + binary)
	if _, err := os.Stat(binary); err != nil {
		return nil, ErrNotInstalled
	}
	if s.directory, err = os.MkdirTemp("", "s3"); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			s.Stop()
		}
	}()
	release, err := start(binary)
	if release != nil {
		defer release()
	}
	if err != nil {
		return nil, err
	}
	s.Admin, err = minio.New(s.Address, &minio.Options{Creds: credentials.NewStaticV4(AdminKey, AdminSecret, ""), Region: "us-east-1"})
	if err != nil {
		return nil, err
	}
	return s, s.await()
}

func (s *Server) startSeaweedFS(weed string) (release func(), err error) {
	config := filepath.Join(s.directory, "identities.json")
	if err := os.WriteFile(config, fmt.Appendf(nil, identities, HostKey, HostSecret, AdminKey, AdminSecret), 0o600); err != nil {
		return nil, err
	}
	portFlags, release, err := s.reservePorts()
	if err != nil {
		return nil, err
	}
	// By default it listens on the machine's own address, and reports its use.
	s.process, err = process.Start("weed", filepath.Join(s.directory, "log"), weed, append([]string{
		"-logdir=" + s.directory, "server", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-dir=" + s.directory,
		"-volume.max=1000", "-volume.minFreeSpace=0", "-master.volumeSizeLimitMB=1024", "-s3", "-s3.config=" + config, "-s3.port.iceberg=0",
		"-s3.domainName=" + Domain,
	}, portFlags...)...)
	return release, err
}

func (s *Server) reservePorts() (flags []string, release func(), err error) {
	var names []string
	for _, service := range []string{"master", "volume", "filer", "s3"} {
		names = append(names, service+".port.grpc", service+".port")
	}
	addresses, release, err := ports.Reserve(len(names))
	for i, address := range addresses {
		port := strings.TrimPrefix(address, "127.0.0.1:")
		s.Address, s.ports, flags = address, append(s.ports, port), append(flags, "-"+names[i]+"="+port)
	}
	return flags, release, err
}

// await returns when the server stores objects.
func (s *Server) await() error {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	for {
		_ = s.Admin.MakeBucket(ctx, "ready", minio.MakeBucketOptions{})
		_, err := s.Admin.PutObject(ctx, "ready", "object", io.LimitReader(rand.Reader, 1<<20), 1<<20, minio.PutObjectOptions{})
		if err == nil {
			return nil
		}
		if ctx.Err() != nil || !s.process.Runs() {
			return fmt.Errorf("start the S3 server: %w\n%s", err, s.process.Tail())
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// Stop kills the server and removes what it leaves.
func (s *Server) Stop() {
	if s.process != nil {
		s.process.Kill()
	}
	for _, port := range s.ports {
		sockets, _ := filepath.Glob("/tmp/seaweedfs-*-" + port + ".sock")
		for _, socket := range sockets {
			_ = os.Remove(socket)
		}
	}
	_ = os.RemoveAll(s.directory)
}

// Bucket makes a bucket with Object Lock in compliance mode. It returns a host's settings for it, and a file with the
// private key.
func (s *Server) Bucket(t testing.TB) (offsite.Settings, string) {
	t.Helper()
	name, file := strings.ToLower(rand.Text()), filepath.Join(t.TempDir(), "key.txt")
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	identity, err := age.GenerateX25519Identity()
	if err == nil {
		err = errors.Join(
			os.WriteFile(file, []byte(identity.String()+"\n"), 0o600),
			s.Admin.MakeBucket(t.Context(), name, minio.MakeBucketOptions{ObjectLocking: true}),
			s.Admin.SetObjectLockConfig(t.Context(), name, new(minio.Compliance), new(uint(1)), new(minio.Days)))
	}
	if err != nil {
		t.Fatal(err)
	}
	settings := offsite.Settings{
		offsite.Endpoint: "http://" + s.Address, offsite.Bucket: name, offsite.Cluster: "prod",
		offsite.AccessKeyID: HostKey, offsite.SecretAccessKey: HostSecret,
		offsite.Recipients: identity.Recipient().String(), offsite.SigningKey: rand.Text() + rand.Text(),
	}
	if s.MinIO {
		if err := s.Restrict(settings, ""); err != nil {
			t.Fatal(err)
		}
	}
	return settings, file
}

// WriteSettings writes one file for each key into a directory, and returns that.
func WriteSettings(t testing.TB, directory string, settings offsite.Settings) string {
	t.Helper()
	err := os.MkdirAll(directory, 0o700)
	for key, value := range settings {
		err = errors.Join(err, os.WriteFile(filepath.Join(directory, key), []byte(value+"\n"), 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
	return directory
}
