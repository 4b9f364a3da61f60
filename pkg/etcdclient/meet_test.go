package etcdclient_test

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

func pairOf(t *testing.T, p etcdclienttest.Pair) tls.Certificate {
	t.Helper()
	pair, err := tls.X509KeyPair(p.Certificate, p.Key)
	if err != nil {
		t.Fatal(err)
	}
	return pair
}

// With TLS 1.3 each of these handshakes ends well for the client.
func TestMeetReportsWhoIsTrustedAndWhatIsPresented(t *testing.T) {
	trusted, stranger := etcdclienttest.NewAuthority(t), etcdclienttest.NewAuthority(t)
	own := pairOf(t, trusted.Issue(t, "member", net.IPv4(127, 0, 0, 1)))
	known := x509.NewCertPool()
	known.AppendCertsFromPEM(trusted.PEM())
	for version, least := range map[string]uint16{"TLS 1.2": tls.VersionTLS12, "TLS 1.3": tls.VersionTLS13} {
		server := httptest.NewUnstartedServer(http.NotFoundHandler())
		server.TLS = &tls.Config{Certificates: []tls.Certificate{own}, ClientAuth: tls.RequireAndVerifyClientCert, ClientCAs: known, MaxVersion: least}
		server.StartTLS()
		defer server.Close()
		for name, test := range map[string]struct {
			client  tls.Certificate
			trusted bool
		}{
			"a certificate of its authority": {pairOf(t, trusted.Issue(t, "client")), true},
			"a certificate of another one":   {pairOf(t, stranger.Issue(t, "client")), false},
			"no certificate":                 {},
		} {
			presented, err := etcdclient.Meet(t.Context(), server.Listener.Addr().String(), test.client)
			if test.trusted != (err == nil) {
				t.Errorf("%s, %s: %v", version, name, err)
			}
			if least == tls.VersionTLS13 && !presented.Equal(own.Leaf) {
				t.Errorf("%s, %s: it presents %v", version, name, presented)
			}
		}
	}
}
