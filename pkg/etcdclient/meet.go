package etcdclient

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
)

// Meet makes a request with a certificate, on a connection of its own. The error is nil if the other side answers, whatever it
// says: so it trusts the certificate. A finished handshake would not prove that, since TLS 1.3 refuses clients after it.
//
// It returns the certificate that the other side presents, if it came so far; it is not checked. That can be seen with an empty
// certificate as well.
func Meet(ctx context.Context, address string, own tls.Certificate) (presented *x509.Certificate, err error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	secured := tls.Dialer{NetDialer: &dialer, Config: &tls.Config{
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &own, nil }, MinVersion: tls.VersionTLS12,
		// The request holds no secret, and the content of the answer is not used.
		InsecureSkipVerify: true,
		VerifyConnection: func(state tls.ConnectionState) error {
			presented = state.PeerCertificates[0]
			return nil
		},
	}}
	conn, err := secured.DialContext(ctx, "tcp", address)
	if err != nil {
		return presented, fmt.Errorf("connect to %s: %w", address, err)
	}
	defer conn.Close()
	// A deadline that has passed ends both directions.
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/version", nil)
	if err != nil {
		return presented, fmt.Errorf("ask %s: %w", address, err)
	}
	if err := request.Write(conn); err != nil {
		return presented, fmt.Errorf("ask %s: %w", address, err)
	}
	answer, err := http.ReadResponse(bufio.NewReader(conn), request)
	if err != nil {
		return presented, fmt.Errorf("wait for the answer of %s: %w", address, err)
	}
	return presented, answer.Body.Close()
}
