package offsite

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/encrypt"
	"github.com/minio/minio-go/v7/pkg/s3utils"
	"golang.org/x/net/http/httpproxy"
)

const (
	scheme = "s3://"
	// attempts is how often a request is sent before it fails.
	attempts = 4
)

// Store is the configured directory of a bucket.
type Store struct {
	// IdleTimeout is how long a connection may go without any byte in either direction.
	IdleTimeout time.Duration

	settings          Settings
	client            *minio.Core
	transport         *http.Transport
	bucket, directory string
	// encryption is the header that new objects get; nil for none.
	encryption encrypt.ServerSide
	// skipSignature accepts any receipt.
	skipSignature bool
	// unread is nil unless the store was opened to choose a copy or a moment.
	unread *unread
}

// Open checks the settings, and sends nothing yet. The caller closes the store.
func Open(settings Settings) (*Store, error) {
	if err := settings.require(Bucket); err != nil {
		return nil, err
	}
	return open(settings, path.Join(strings.TrimPrefix(settings[Bucket], scheme), settings[Cluster]))
}

// open takes BUCKET or BUCKET/DIRECTORY.
func open(settings Settings, location string) (*Store, error) {
	if err := CheckFIPS(); err != nil {
		return nil, fmt.Errorf("off-site copies cannot be used: %w", err)
	}
	if err := settings.require(Endpoint, AccessKeyID, SecretAccessKey); err != nil {
		return nil, err
	}
	if settings[SessionToken] != "" {
		if err := settings.require(SessionToken); err != nil {
			return nil, err
		}
	}
	s := &Store{IdleTimeout: time.Minute, settings: settings}
	s.bucket, s.directory, _ = strings.Cut(strings.Trim(location, "/"), "/")
	if err := s3utils.CheckValidBucketName(s.bucket); err != nil || strings.Contains(s.bucket, ":") {
		return nil, settingError{Bucket, "must be the name of a bucket, optionally followed by /PREFIX"}
	}
	endpoint, err := parseEndpoint(settings[Endpoint])
	if err != nil {
		return nil, err
	}
	roots, err := settings.roots()
	if err != nil {
		return nil, err
	}
	style, err := settings.addressingStyle(endpoint)
	if err != nil {
		return nil, err
	}
	if s.encryption, err = settings.encryption(); err != nil {
		return nil, err
	}
	s.transport = &http.Transport{
		Proxy: settings.proxy(), DialContext: s.dial, DisableCompression: true, MaxIdleConnsPerHost: parallel,
		TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12},
	}
	// With static credentials and a region, the client asks nothing but the endpoint.
	s.client, err = minio.NewCore(endpoint.Host, &minio.Options{
		Creds:  credentials.NewStaticV4(settings[AccessKeyID], settings[SecretAccessKey], settings[SessionToken]),
		Region: cmp.Or(settings[Region], s3utils.GetRegionFromURL(*endpoint), "us-east-1"),
		Secure: endpoint.Scheme == "https", Transport: s.transport, MaxRetries: attempts, BucketLookup: style,
	})
	if err != nil {
		return nil, errEndpoint
	}
	// Otherwise the client replaces an AWS endpoint by its dual-stack name, which a proxy's allowlist would lack.
	s.client.SetS3EnableDualstack(strings.Contains(endpoint.Host, ".dualstack."))
	return s, nil
}

// Close releases the connections.
func (s *Store) Close() { s.transport.CloseIdleConnections() }

// URL names the directory.
func (s *Store) URL() string { return s.url(s.directory) + "/" }

func (s *Store) url(key string) string { return scheme + path.Join(s.bucket, key) }

func (s *Store) keyOf(c Copy) string { return strings.TrimPrefix(c.URL, s.url("")+"/") }

// signingKeys returns nil if signatures are not checked.
func (s *Store) signingKeys() ([]string, error) {
	if s.skipSignature {
		return nil, nil
	}
	return s.settings.signingKeys()
}

var errEndpoint = settingError{Endpoint, "must be https://HOST or https://HOST:PORT, without a bucket or credentials"}

func parseEndpoint(text string) (*url.URL, error) {
	if !strings.Contains(text, "://") {
		text = "https://" + text
	}
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.User != nil || strings.Trim(u.Path, "/")+u.RawQuery != "" {
		return nil, errEndpoint
	}
	return u, nil
}

// addressingStyle takes the values of the AWS CLI's setting.
func (s Settings) addressingStyle(endpoint *url.URL) (minio.BucketLookupType, error) {
	switch s[AddressingStyle] {
	case "", "auto":
		return minio.BucketLookupAuto, nil
	case "path":
		return minio.BucketLookupPath, nil
	case "virtual":
		if net.ParseIP(endpoint.Hostname()) != nil {
			return 0, settingError{AddressingStyle, "can be virtual only if the endpoint is a host name"}
		}
		return minio.BucketLookupDNS, nil
	}
	return 0, settingError{AddressingStyle, "must be auto, path or virtual"}
}

func (s Settings) encryption() (encrypt.ServerSide, error) {
	switch kind, key := s[Encryption], s[KMSKeyID]; {
	case kind != "" && kind != "AES256" && kind != "aws:kms":
		return nil, settingError{Encryption, "must be AES256 or aws:kms"}
	case len(strings.Fields(key)) > 1, key != "" && kind != "aws:kms":
		return nil, settingError{KMSKeyID, "must be one line without spaces, and needs aws:kms in " + Encryption}
	case kind == "aws:kms":
		return encrypt.NewSSEKMS(key, nil)
	case kind == "AES256":
		return encrypt.NewSSE(), nil
	}
	return nil, nil
}

func (s Settings) roots() (*x509.CertPool, error) {
	roots, err := x509.SystemCertPool()
	if err != nil {
		roots = x509.NewCertPool()
	}
	roots.AppendCertsFromPEM([]byte(s[TrustedCAs]))
	if s[CA] != "" && !roots.AppendCertsFromPEM([]byte(s[CA])) {
		return nil, settingError{CA, "has no certificate in PEM format"}
	}
	return roots, nil
}

// proxy is the cluster's. Without one it is that of the environment, as on an administrator's machine.
func (s Settings) proxy() func(*http.Request) (*url.URL, error) {
	config := &httpproxy.Config{HTTPProxy: s[HTTPProxy], HTTPSProxy: s[HTTPSProxy], NoProxy: s[NoProxy]}
	if config.HTTPProxy == "" && config.HTTPSProxy == "" {
		config = httpproxy.FromEnvironment()
	}
	choose := config.ProxyFunc()
	return func(r *http.Request) (*url.URL, error) { return choose(r.URL) }
}

func (s *Store) dial(ctx context.Context, network, address string) (net.Conn, error) {
	conn, err := (&net.Dialer{Timeout: s.IdleTimeout}).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return idleConn{conn, s.IdleTimeout}, nil
}

// idleConn times out when nothing moves. A timeout for the whole request would fail large objects on slow links.
type idleConn struct {
	net.Conn
	timeout time.Duration
}

func (c idleConn) Read(p []byte) (int, error) {
	_ = c.SetDeadline(time.Now().Add(c.timeout))
	return c.Conn.Read(p)
}

func (c idleConn) Write(p []byte) (int, error) {
	_ = c.SetDeadline(time.Now().Add(c.timeout))
	return c.Conn.Write(p)
}

// download reads an object, and resumes where a connection broke.
type download struct {
	get          func(minio.GetObjectOptions) (io.ReadCloser, minio.ObjectInfo, http.Header, error)
	body         io.ReadCloser
	offset, size int64
	// err is why the store did not deliver the object. That says nothing about its content.
	err error
}

// download takes the current version if version is empty.
func (s *Store) download(ctx context.Context, key, version string) (*download, error) {
	d := &download{get: func(o minio.GetObjectOptions) (io.ReadCloser, minio.ObjectInfo, http.Header, error) {
		o.VersionID = version
		return s.client.GetObject(ctx, s.bucket, key, o)
	}}
	body, info, _, err := d.get(minio.GetObjectOptions{})
	if err != nil {
		return nil, err
	}
	d.body, d.size = body, info.Size
	return d, nil
}

func (d *download) Read(p []byte) (int, error) {
	for attempt := 1; d.err == nil; attempt++ {
		n, err := d.body.Read(p)
		d.offset += int64(n)
		switch {
		case n > 0 || err == nil:
			return n, nil
		case errors.Is(err, io.EOF) || d.offset == d.size:
			return 0, io.EOF
		case attempt == attempts:
			d.err = &url.Error{Op: "download", URL: "the object", Err: err}
		default:
			d.err = d.resume()
		}
	}
	return 0, d.err
}

func (d *download) resume() error {
	var options minio.GetObjectOptions
	options.Set("Range", fmt.Sprintf("bytes=%d-", d.offset))
	body, _, header, err := d.get(options)
	if err != nil {
		return err
	}
	_ = d.body.Close()
	d.body = body
	if header.Get("Content-Range") == "" {
		// A proxy may ignore the range.
		_, err = io.CopyN(io.Discard, body, d.offset)
	}
	return err
}

func (d *download) Close() error { return d.body.Close() }
