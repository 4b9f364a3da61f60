package serve

import (
	"crypto/x509"
	"errors"
	"net/http"
)

// authenticated lets only clients with a certificate from etcd's CAs reach a handler (rule R12.8). The handshake accepts any
// certificate, so that a client whose CA has been rotated out still reaches the open routes.
func (c Config) authenticated(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := c.verify(r.TLS.PeerCertificates); err != nil {
			http.Error(w, "this route needs a client certificate that etcd accepts, such as etcd-peer-NODE.crt and .key in "+
				"/etc/kubernetes/static-pod-resources/etcd-certs/secrets/etcd-all-certs on a control-plane node: "+err.Error(),
				http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func (c Config) verify(chain []*x509.Certificate) error {
	if len(chain) == 0 {
		return errors.New("none was sent")
	}
	config, err := c.TLS.Load()
	if err != nil {
		return err
	}
	intermediates := x509.NewCertPool()
	for _, certificate := range chain[1:] {
		intermediates.AddCert(certificate)
	}
	_, err = chain[0].Verify(x509.VerifyOptions{
		Roots: config.RootCAs, Intermediates: intermediates, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	})
	return err
}
