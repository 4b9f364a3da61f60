package wake

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// Names on a host. Those of the API server are its operator's.
const (
	etcdPod      = "etcd-pod"
	apiServerPod = "kube-apiserver-pod"
	hostFolder   = "etcd-host"
	leavesFolder = "etcd-certs/secrets/etcd-all-certs"
	// signerFile is for the other hosts. The next certificates that the operator brings take the place of its folder.
	signerFile = leavesFolder + "/signer.pem"
)

// soon is how much later the clock of another host may see a certificate expire.
const soon = time.Hour

// host is what was found on a host.
type host struct {
	Config
	client tls.Certificate
	signer *x509.Certificate
	// forOthers is what the file for other hosts has: the key of the signer, with the certificate that proves that it is of this
	// cluster.
	forOthers []byte
	// bundles are the files with the CAs that etcd and the API server trust, etcd's first.
	bundles []string
	// old are the files whose certificate is not from the signer.
	old []string
}

// inspect finds out what there is to do. An error says why nothing may be done.
func (c Config) inspect(ctx context.Context) (*host, error) {
	etcd, err := c.folderOf(etcdPod)
	if err != nil {
		return nil, fmt.Errorf("there is no etcd on this host: %w", err)
	}
	h := &host{Config: c, bundles: []string{filepath.Join(etcd, "configmaps/etcd-all-bundles/server-ca-bundle.crt")}}
	certificates, err := filepath.Glob(filepath.Join(c.Resources, leavesFolder, "*.crt"))
	if err != nil {
		return nil, fmt.Errorf("list certificates: %w", err)
	}
	source, given := "the first host's file", c.File
	apiServer, err := c.folderOf(apiServerPod)
	switch {
	case err == nil:
		h.bundles = append(h.bundles, filepath.Join(apiServer, "configmaps/etcd-serving-ca/ca-bundle.crt"))
		own := filepath.Join(apiServer, "secrets/etcd-client")
		certificates = append(certificates, filepath.Join(own, "tls.crt"))
		if c.File == nil {
			source = own
			if given, err = readPair(own); err != nil {
				return nil, err
			}
		}
	case !errors.Is(err, fs.ErrNotExist):
		return nil, err
	case c.File == nil:
		return nil, errors.New("there is no API server on this host: start on a host that has one")
	}
	if err := h.makeSigner(source, given); err != nil {
		return nil, err
	}
	if err := h.judge(certificates); err != nil {
		return nil, err
	}
	return h, h.askOthers(ctx)
}

// folderOf returns the folder with the files of the revision that the manifest of a static pod is for.
func (c Config) folderOf(pod string) (string, error) {
	path := filepath.Join(c.Manifests, pod+".yaml")
	manifest, err := os.ReadFile(path)
	if err != nil {
		return "", fmt.Errorf("read the manifest: %w", err)
	}
	name := regexp.MustCompile(`/(` + pod + `-\d+)\b`).FindSubmatch(manifest)
	if name == nil {
		return "", fmt.Errorf("%s names no directory %s-N", path, pod)
	}
	return filepath.Join(c.Resources, string(name[1])), nil
}

// readPair returns the certificate and key in a folder.
func readPair(folder string) ([]byte, error) {
	certificate, err := os.ReadFile(filepath.Join(folder, "tls.crt"))
	key, unread := os.ReadFile(filepath.Join(folder, "tls.key"))
	if err := errors.Join(err, unread); err != nil {
		return nil, fmt.Errorf("read the API servers' etcd client key: %w", err)
	}
	return append(certificate, key...), nil
}

// makeSigner makes the signer from the certificate and key of API servers, unless they are of another cluster: whoever has that
// key must not become etcd's root here.
func (h *host) makeSigner(source string, given []byte) (err error) {
	if h.client, err = tls.X509KeyPair(given, given); err != nil {
		return fmt.Errorf("read the API servers' etcd client key in %s: %w", source, err)
	}
	trusted, err := read(h.bundles[0])
	if err != nil {
		return err
	}
	chain, err := parse(source, given)
	if err != nil {
		return err
	}
	// A certificate that was issued here is followed by the one before it.
	proof := slices.IndexFunc(chain, func(c *x509.Certificate) bool {
		return haveOneKey(c, h.client.Leaf) && slices.ContainsFunc(trusted, func(ca *x509.Certificate) bool {
			return !haveOneKey(ca, c) && c.CheckSignatureFrom(ca) == nil
		})
	})
	if proof < 0 {
		return fmt.Errorf("the certificate in %s is not from a CA that etcd trusts on this host: it is from another cluster", source)
	}
	key, err := x509.MarshalPKCS8PrivateKey(h.client.PrivateKey)
	if err != nil {
		return fmt.Errorf("encode the API servers' etcd client key: %w", err)
	}
	h.forOthers = append(encode(certificateBlock, chain[proof].Raw), encode("PRIVATE KEY", key)...)
	h.signer, err = Signer(h.client, h.Now)
	return err
}

// judge finds the certificates to replace: all that are not from the signer, once one has expired. Whoever takes the file of
// another host needs them in any case, since that host may trust no CA that is still valid.
func (h *host) judge(certificates []string) error {
	var ends time.Time
	expired := false
	for _, path := range certificates {
		all, err := read(path)
		if err != nil {
			return err
		}
		certificate := all[0]
		if h.Now.Before(certificate.NotBefore) {
			return fmt.Errorf("the clock of this host says %s, and the certificate in %s is valid from %s: set the clock first",
				say(h.Now), path, say(certificate.NotBefore))
		}
		ours := certificate.CheckSignatureFrom(h.signer) == nil
		if !h.lasts(certificate) || !ours {
			h.old = append(h.old, path)
		}
		// A certificate from the signer shows that an earlier run began this work.
		expired = expired || ours || !h.lasts(certificate)
		if ends.IsZero() || certificate.NotAfter.Before(ends) {
			ends = certificate.NotAfter
		}
	}
	if !expired && h.File == nil {
		return fmt.Errorf("nothing has expired: the clock of this host says %s, and its certificates are valid until %s. "+
			"If those of other hosts have expired, begin on one of them. If etcd works and you want to rotate the CA, see docs/certificates.md",
			say(h.Now), say(ends))
	}
	return nil
}

func (h *host) lasts(certificate *x509.Certificate) bool {
	return certificate.NotAfter.Sub(h.Now) > soon
}

// askOthers refuses if another member serves clients with a valid certificate that is not from the signer. So the cluster has a
// quorum that would refuse this member.
func (h *host) askOthers(ctx context.Context) error {
	var cluster start.Cluster
	if err := files.ReadJSON(filepath.Join(h.Resources, hostFolder, start.ClusterFile), &cluster); err != nil {
		return err
	}
	var asked sync.WaitGroup
	serves := make([]bool, len(cluster.Endpoints))
	for i, endpoint := range cluster.Endpoints {
		asked.Go(func() {
			address, err := url.Parse(endpoint)
			if err != nil {
				return
			}
			// A member that has started does not listen for clients until there is a quorum.
			presented, _ := etcdclient.Meet(ctx, address.Host, tls.Certificate{})
			serves[i] = presented != nil && h.lasts(presented) && presented.CheckSignatureFrom(h.signer) != nil
		})
	}
	asked.Wait()
	if i := slices.Index(serves, true); i >= 0 {
		return fmt.Errorf("etcd serves at %s with a valid certificate, so the cluster is already running. If you ran this command on that host, use its file %s. "+
			"Otherwise the operator installs certificates on this host once its Node is Ready", cluster.Endpoints[i], filepath.Join(h.Resources, signerFile))
	}
	return nil
}

func say(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
