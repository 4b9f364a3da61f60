package serve

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

var loopback = net.IPv4(127, 0, 0, 1)

// etcd answers as etcd does on its host: ready with what is excluded, or not.
func etcd(t *testing.T) *httptest.Server {
	hang := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.RequestURI() {
		case "/readyz?exclude=linearizable_read":
			fmt.Fprint(w, "ok")
		case "/hangs":
			<-hang
		default:
			http.Error(w, "no data", http.StatusServiceUnavailable)
		}
	}))
	t.Cleanup(server.Close)
	t.Cleanup(func() { close(hang) })
	return server
}

// serveOn starts a server and returns its URL.
func serveOn(t *testing.T, c Config) string {
	t.Helper()
	server, err := c.server()
	if err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	go func() { _ = server.ServeTLS(listener, "", "") }()
	return "https://" + listener.Addr().String()
}

// ask makes a request with a connection of its own. It returns the answer, and the certificate of the server.
func ask(t *testing.T, url string, trusted *etcdclienttest.Authority, own *etcdclienttest.Pair) (string, *x509.Certificate, error) {
	t.Helper()
	config := &tls.Config{RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(trusted.PEM())
	if own != nil {
		pair, err := tls.X509KeyPair(own.Certificate, own.Key)
		if err != nil {
			t.Fatal(err)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	transport := &http.Transport{TLSClientConfig: config}
	defer transport.CloseIdleConnections()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Accept", "application/vnd.google.protobuf")
	answer, err := (&http.Client{Transport: transport}).Do(request)
	if err != nil {
		return "", nil, err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	return fmt.Sprintf("%d %s", answer.StatusCode, strings.TrimSpace(string(text))), answer.TLS.PeerCertificates[0], err
}

func TestHealthIsWhatEtcdSaysOnItsHost(t *testing.T) {
	t.Parallel()
	local, gone, authority := etcd(t), httptest.NewServer(nil), etcdclienttest.NewAuthority(t)
	gone.Close()
	status := filepath.Join(t.TempDir(), "status.json")
	if err := os.WriteFile(status, []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	url := serveOn(t, Config{
		Files: map[string]string{"/backup": status, "/none": status + ".none"},
		TLS:   etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", loopback), authority),
		// A busy machine takes seconds for a handshake.
		Patience: 5 * time.Second,
		Weakness: func() facts.Weakness { return facts.WeakSlowDisk },
		Paths: map[string]string{
			"/readyz": local.URL + "/readyz?exclude=linearizable_read", "/waits": local.URL + "/other", "/hangs": local.URL + "/hangs", "/gone": gone.URL,
		},
	})
	for path, want := range map[string]string{
		"/readyz": "200 ok", "/waits": "503 no data", "/hangs": "503 etcd does not answer in time", "/gone": "503 etcd does not answer: ", "/metrics": "404",
		"/backup": "200 {}", "/none": "404", "/livez": "200",
		"/readyz?carries=true": "503 the member cannot carry the quorum: SlowDisk",
	} {
		if got, _, err := ask(t, url+path, authority, nil); err != nil || !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, %v, want %q", path, got, err, want)
		}
	}
}

func TestMetricsOfBackupsFollowThoseOfEtcd(t *testing.T) {
	const text = "etcd_server_has_leader 1\n"
	metrics := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// As etcd's answer depends on what the client can read.
		if r.Header.Get("Accept") != "" {
			http.Error(w, "binary", http.StatusOK)
			return
		}
		w.Header().Set("Content-Length", strconv.Itoa(len(text)))
		fmt.Fprint(w, text)
	}))
	t.Cleanup(metrics.Close)
	authority := etcdclienttest.NewAuthority(t)
	url := serveOn(t, Config{
		TLS:   etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", loopback), authority),
		Paths: map[string]string{"/metrics": metrics.URL}, Patience: time.Minute, Add: func() string { return "backup 7\n" },
	})
	if got, _, err := ask(t, url+"/metrics", authority, nil); err != nil || got != "200 etcd_server_has_leader 1\nbackup 7" {
		t.Errorf("got %q, %v", got, err)
	}
}

// C1, C7: nothing restarts when a certificate or an authority is renewed.
func TestRenewedFilesAreInUseAtTheNextHandshake(t *testing.T) {
	folder, url := t.TempDir(), ""
	for _, authority := range []*etcdclienttest.Authority{etcdclienttest.NewAuthority(t), etcdclienttest.NewAuthority(t)} {
		certificate, client, stranger := authority.Issue(t, "a", loopback), authority.Issue(t, "prometheus"), etcdclienttest.NewAuthority(t).Issue(t, "stranger")
		files := etcdclienttest.WriteFiles(t, folder, certificate, authority)
		if url == "" {
			url = serveOn(t, Config{TLS: files, OnlyKnown: true, Patience: time.Minute, Paths: map[string]string{"/metrics": etcd(t).URL + "/readyz?exclude=linearizable_read"}})
		}
		want, err := tls.X509KeyPair(certificate.Certificate, certificate.Key)
		if err != nil {
			t.Fatal(err)
		}
		if got, served, err := ask(t, url+"/metrics", authority, &client); err != nil || got != "200 ok" || !served.Equal(want.Leaf) {
			t.Errorf("got %q, %v", got, err)
		}
		for name, pair := range map[string]*etcdclienttest.Pair{"no certificate": nil, "one of another authority": &stranger} {
			if got, _, err := ask(t, url+"/metrics", authority, pair); err == nil {
				t.Errorf("%s: got %q, want a refusal", name, got)
			}
		}
	}
}

func TestTheProfileForTLSIsKept(t *testing.T) {
	authority := etcdclienttest.NewAuthority(t)
	files := etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", loopback), authority)
	const suite = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"
	for name, test := range map[string]struct {
		c    Config
		want string
	}{
		"a minimum of TLS 1.3": {Config{MinVersion: "TLS1.3"}, "protocol version"},
		"a cipher suite":       {Config{MinVersion: "TLS1.2", CipherSuites: []string{suite}}, suite},
	} {
		test.c.TLS = files
		conn, err := tls.Dial("tcp", strings.TrimPrefix(serveOn(t, test.c), "https://"), &tls.Config{InsecureSkipVerify: true, MaxVersion: tls.VersionTLS12})
		got := fmt.Sprint(err)
		if err == nil {
			got = tls.CipherSuiteName(conn.ConnectionState().CipherSuite)
			_ = conn.Close()
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}
