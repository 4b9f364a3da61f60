package serve

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// Ready is where etcd says whether it is ready. A learner is, and so is a member without quorum: a restart would cure neither.
const Ready = "/readyz?exclude=linearizable_read&exclude=non_learner"

// livePath is answered whatever etcd does, for the liveness probe of the container itself (rule R12.4).
const livePath = "/livez"

// Config says what is served, and to whom.
type Config struct {
	Address string
	// TLS are read for each handshake, so that a renewed certificate is in use at once.
	TLS etcdclient.TLSFiles
	// OnlyKnown: clients need a certificate by the authorities in TLS.
	OnlyKnown bool
	// MinVersion is TLS1.2 or TLS1.3, and CipherSuites are names, as etcd takes them.
	MinVersion   string
	CipherSuites []string
	// Paths are answered by etcd at these URLs, or after Patience with an error.
	Paths    map[string]string
	Patience time.Duration
	// Add returns lines that follow each answer of etcd; nil for none.
	Add func() string
	// Files are answered with files of this host. With PrivateFiles they need a client certificate by the authorities in TLS.
	Files        map[string]string
	PrivateFiles bool
	// Handlers are further routes, which always need such a certificate.
	Handlers map[string]http.Handler
	// Weakness, if set, must return nothing before a request for one of Paths with the parameter "carries" succeeds. That is
	// the probe of a guard (rule R7.1). The hosts of earlier releases and of the stock operator ignore the parameter.
	Weakness func() facts.Weakness
}

// weakness returns why a request fails whatever etcd answers; empty for none.
func (c Config) weakness(r *http.Request) facts.Weakness {
	if c.Weakness == nil || c.Paths[r.URL.Path] == "" || !r.URL.Query().Has("carries") {
		return ""
	}
	return c.Weakness()
}

func (c Config) refuseWeak(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if weakness := c.weakness(r); weakness != "" {
			http.Error(w, "the member cannot carry the quorum: "+string(weakness), http.StatusServiceUnavailable)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// Run serves until ctx ends.
func Run(ctx context.Context, c Config) error {
	server, err := c.server()
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })()
	if err := server.ListenAndServeTLS("", ""); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serve on %s: %w", c.Address, err)
	}
	return nil
}

func (c Config) server() (*http.Server, error) {
	var suites []uint16
	for _, suite := range append(tls.CipherSuites(), tls.InsecureCipherSuites()...) {
		if slices.Contains(c.CipherSuites, suite.Name) {
			suites = append(suites, suite.ID)
		}
	}
	mux := http.NewServeMux()
	mux.HandleFunc(livePath, func(http.ResponseWriter, *http.Request) {})
	for path, target := range c.Paths {
		to, err := url.Parse(target)
		if err != nil {
			return nil, fmt.Errorf("parse the address of etcd: %w", err)
		}
		mux.Handle(path, &httputil.ReverseProxy{
			Rewrite: func(r *httputil.ProxyRequest) {
				*r.Out.URL, r.Out.Host = *to, to.Host
				if c.Add != nil {
					// Lines can follow text only, and not if it is compressed.
					r.Out.Header.Del("Accept")
					r.Out.Header.Del("Accept-Encoding")
				}
			},
			ModifyResponse: c.add,
			ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) {
				http.Error(w, "etcd does not answer: "+err.Error(), http.StatusServiceUnavailable)
			},
		})
	}
	for path, file := range c.Files {
		var handler http.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, file) })
		if c.PrivateFiles {
			handler = c.authenticated(handler)
		}
		mux.Handle(path, handler)
	}
	for path, handler := range c.Handlers {
		mux.Handle(path, c.authenticated(handler))
	}
	return &http.Server{
		Addr:    c.Address,
		Handler: c.waitForEtcd(http.TimeoutHandler(c.refuseWeak(mux), c.Patience, "etcd does not answer in time\n")),
		// Anybody can connect, so a client must not be able to hold memory for long, or much of it.
		ReadTimeout: c.Patience, WriteTimeout: 2 * c.Patience, IdleTimeout: 2 * c.Patience, MaxHeaderBytes: 16 << 10,
		ConnState: (&connectionLimit{bySource: map[string]int{}}).track,
		TLSConfig: &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
			config, err := c.TLS.Load()
			if err != nil {
				return nil, err
			}
			config.CipherSuites, config.ClientAuth = suites, tls.RequestClientCert
			if c.MinVersion == "TLS1.3" {
				config.MinVersion = tls.VersionTLS13
			}
			if c.OnlyKnown {
				config.ClientAuth, config.ClientCAs = tls.RequireAndVerifyClientCert, config.RootCAs
			}
			return config, nil
		}},
	}, nil
}

// add appends what etcd itself does not know.
func (c Config) add(answer *http.Response) error {
	if c.Add == nil || answer.StatusCode != http.StatusOK {
		return nil
	}
	answer.Header.Del("Content-Length")
	answer.ContentLength = -1
	answer.Body = struct {
		io.Reader
		io.Closer
	}{io.MultiReader(answer.Body, strings.NewReader(c.Add())), answer.Body}
	return nil
}
