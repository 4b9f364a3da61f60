package certs

import (
	"crypto/tls"
	"crypto/x509"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// ClientTLS is for clients of etcd and of the hosts' /readyz. The files are read at each
// handshake, since they change while the lab runs.
func ClientTLS(files etcdclient.TLSFiles) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS12,
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			now, err := files.Load()
			if err != nil {
				return nil, err
			}
			return &now.Certificates[0], nil
		},
		// The check below takes its place.
		InsecureSkipVerify: true,
		VerifyConnection: func(state tls.ConnectionState) error {
			now, err := files.Load()
			if err != nil {
				return err
			}
			_, err = state.PeerCertificates[0].Verify(x509.VerifyOptions{DNSName: state.ServerName, Roots: now.RootCAs})
			return err
		},
	}
}
