package wake

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// Config says where the files of this host are, and what to do with them.
type Config struct {
	// Resources is the folder with what static pods need, and Manifests the one that the kubelet watches.
	Resources, Manifests string
	// File is the content of the file that was written on the first host; nil on that one.
	File []byte
	Now  time.Time
	// Member is where the member on this host listens for others, and End ends its etcd, which the kubelet starts again.
	Member string
	End    func() error
	// Yes: it is done, not only said.
	Yes bool
	Out io.Writer
}

// Run gives this host certificates from a new signer, and has etcd restart. It can be ended at any moment and begun again.
func Run(ctx context.Context, c Config) error {
	lock, err := files.Lock(c.Resources)
	if err != nil {
		return fmt.Errorf("wait for installers: %w", err)
	}
	defer lock.Close()
	h, err := c.inspect(ctx)
	if err != nil {
		return err
	}
	h.printPlan()
	if !c.Yes {
		fmt.Fprintln(c.Out, "Nothing was done. Add --yes to do it.")
		return nil
	}
	// Who is trusted comes before who is to be trusted.
	for _, path := range h.bundles {
		if err := h.trust(ctx, path); err != nil {
			return fmt.Errorf("add the CA to %s: %w", path, err)
		}
	}
	for _, path := range h.old {
		if err := h.issue(ctx, path); err != nil {
			return fmt.Errorf("replace %s: %w", path, err)
		}
	}
	if c.File == nil {
		if err := files.Replace(ctx, h.fileForOthers(), h.forOthers); err != nil {
			return fmt.Errorf("write the file for the other hosts: %w", err)
		}
	}
	if err := h.restart(ctx); err != nil {
		return fmt.Errorf("restart etcd: %w", err)
	}
	fmt.Fprintln(c.Out, "Done. etcd will serve after you have run this on a majority of the hosts.")
	return nil
}

func (h *host) fileForOthers() string { return filepath.Join(h.Resources, signerFile) }

// printPlan says what is done, before it is.
func (h *host) printPlan() {
	fmt.Fprintf(h.Out, "The clock of this host says %s.\n", say(h.Now))
	for _, path := range h.old {
		fmt.Fprintf(h.Out, "This certificate is replaced, and its key is kept: %s\n", path)
	}
	for _, path := range h.bundles {
		fmt.Fprintf(h.Out, "The new CA is added to the bundle in %s\n", path)
	}
	if h.File == nil {
		fmt.Fprintf(h.Out, "The other hosts need this file. It has the API servers' etcd client key: %s\n", h.fileForOthers())
	}
	fmt.Fprintln(h.Out, "Then etcd restarts on this host.")
}

// trust puts the signer before the CAs in a file, unless it is there.
func (h *host) trust(ctx context.Context, path string) error {
	trusted, err := read(path)
	if err != nil || slices.ContainsFunc(trusted, func(ca *x509.Certificate) bool {
		return ca.IsCA && haveOneKey(ca, h.signer) && h.lasts(ca)
	}) {
		return err
	}
	return putBefore(ctx, path, h.signer.Raw)
}

// issue puts a certificate before the one in a file: with the same key, names, addresses and usages, and a later end. The old
// one stays behind it, as the proof whose key this is.
func (h *host) issue(ctx context.Context, path string, moreAddresses ...net.IP) error {
	former, err := read(path)
	if err != nil {
		return err
	}
	template := *former[0]
	template.IPAddresses = slices.Concat(template.IPAddresses, moreAddresses)
	template.SerialNumber, template.SignatureAlgorithm, template.NotAfter = nil, x509.UnknownSignatureAlgorithm, h.signer.NotAfter
	der, err := x509.CreateCertificate(rand.Reader, &template, h.signer, template.PublicKey, h.client.PrivateKey)
	if err != nil {
		return err
	}
	return putBefore(ctx, path, der, h.signer.Raw)
}

func putBefore(ctx context.Context, path string, certificates ...[]byte) error {
	former, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var content []byte
	for _, certificate := range certificates {
		content = append(content, encode(certificateBlock, certificate)...)
	}
	return files.Replace(ctx, path, append(content, former...))
}

// restart ends etcd, unless it trusts the signer already: it reads whom it trusts only when it starts. An API server that does not
// reach etcd restarts by itself.
func (h *host) restart(ctx context.Context) error {
	peer, err := filepath.Glob(filepath.Join(h.Resources, leavesFolder, "etcd-peer-*.crt"))
	if err != nil || len(peer) == 0 {
		return errors.Join(errors.New("this host has no peer certificate"), err)
	}
	own, err := tls.LoadX509KeyPair(peer[0], strings.TrimSuffix(peer[0], ".crt")+".key")
	if err != nil {
		return err
	}
	if _, err := etcdclient.Meet(ctx, h.Member, own); err == nil {
		return nil
	}
	return errors.Join(ctx.Err(), h.End())
}
