package sidecar

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Names of the programs.
const (
	Discover = "discover-etcd-initial-cluster"
	Operator = "cluster-etcd-operator"
)

const (
	dataDirectory = "/var/lib/etcd"
	// local is where the member on this host serves HTTP.
	local = "https://localhost:2381"
)

// Run is the program with that name.
func Run(program string, arguments []string) error {
	client, err := newClient()
	if err != nil {
		return err
	}
	switch {
	case program == Discover:
		return discover(client, arguments)
	case len(arguments) > 0 && arguments[0] == "readyz":
		return serveReadyz(client, option(arguments, "--cert="))
	case len(arguments) > 0 && arguments[0] == "metrics":
		return serveMetrics(client, option(arguments, "--cert="))
	case len(arguments) > 0 && arguments[0] == "rev":
		for {
			if err := record(client); err != nil {
				fmt.Fprintln(os.Stderr, err)
			}
			time.Sleep(10 * time.Second)
		}
	}
	return fmt.Errorf("%s %q is not played", program, arguments)
}

func option(arguments []string, name string) string {
	for _, argument := range arguments {
		if value, is := strings.CutPrefix(argument, name); is {
			return value
		}
	}
	return ""
}

// newClient finds its files in the environment, as etcdctl does.
func newClient() (*http.Client, error) {
	pair, err := tls.LoadX509KeyPair(os.Getenv("ETCDCTL_CERT"), os.Getenv("ETCDCTL_KEY"))
	if err != nil {
		return nil, fmt.Errorf("read this member's certificate: %w", err)
	}
	bundle, err := os.ReadFile(os.Getenv("ETCDCTL_CACERT"))
	if err != nil {
		return nil, fmt.Errorf("read whom to trust: %w", err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(bundle)
	return &http.Client{Timeout: 2 * time.Second, Transport: &http.Transport{
		TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{pair}, RootCAs: roots},
	}}, nil
}

// ask calls a method of etcd's API.
func ask(client *http.Client, method string, answer any) error {
	response, err := client.Post(method, "application/json", bytes.NewReader([]byte("{}")))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s: %s", method, response.Status, text)
	}
	return errors.Join(err, json.Unmarshal(text, answer))
}

// discover prints what ETCD_INITIAL_CLUSTER has to be: nothing, for a member that has data and is listed, or finds nobody to ask. The
// lab adds no member with that operator.
func discover(client *http.Client, arguments []string) error {
	if _, err := os.Stat(filepath.Join(dataDirectory, "member/snap")); err != nil {
		return fmt.Errorf("the member has no data: %w", err)
	}
	own := "https://" + option(arguments, "--target-peer-url-host=") + ":2380"
	for _, endpoint := range strings.Split(option(arguments, "--endpoints="), ",") {
		// Members of this operator serve HTTP on the port for clients.
		for _, server := range []string{endpoint, strings.Replace(endpoint, ":2379", ":2381", 1)} {
			var list struct {
				Members []struct {
					Name     string   `json:"name"`
					PeerURLs []string `json:"peerURLs"`
				} `json:"members"`
			}
			if err := ask(client, server+"/v3/cluster/member/list", &list); err != nil {
				continue
			}
			for _, member := range list.Members {
				if slices.Contains(member.PeerURLs, own) && member.Name != "" {
					return nil
				}
			}
			return fmt.Errorf("%s is not listed as a member that has started", own)
		}
	}
	return nil
}

// serveReadyz answers the probes of etcd and of the guards.
func serveReadyz(client *http.Client, certificate string) error {
	answer := func(w http.ResponseWriter, _ *http.Request) {
		response, err := client.Get(local + "/health?serializable=true")
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		defer response.Body.Close()
		w.WriteHeader(response.StatusCode)
	}
	http.HandleFunc("/readyz", answer)
	http.HandleFunc("/healthz", answer)
	server := &http.Server{Addr: ":9980", ReadHeaderTimeout: time.Second}
	return server.ListenAndServeTLS(certificate+".crt", certificate+".key")
}

// serveMetrics passes on those of etcd to whoever has a certificate of their CA. It holds a port that nobody asks.
func serveMetrics(client *http.Client, certificate string) error {
	unused, err := net.Listen("tcp", "127.0.0.1:9977")
	if err != nil {
		return err
	}
	defer unused.Close()
	bundle, err := os.ReadFile(filepath.Join(filepath.Dir(os.Getenv("ETCDCTL_CACERT")), "metrics-ca-bundle.crt"))
	if err != nil {
		return err
	}
	clients := x509.NewCertPool()
	clients.AppendCertsFromPEM(bundle)
	from := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "https", Host: "localhost:9978"})
	from.Transport = client.Transport
	server := &http.Server{Addr: ":9979", Handler: from, ReadHeaderTimeout: time.Second, TLSConfig: &tls.Config{
		MinVersion: tls.VersionTLS12, ClientAuth: tls.RequireAndVerifyClientCert, ClientCAs: clients,
	}}
	return server.ListenAndServeTLS(certificate+".crt", certificate+".key")
}

// record writes what a restore by that operator reads.
func record(client *http.Client) error {
	var status struct {
		Header struct {
			Cluster string `json:"cluster_id"`
		} `json:"header"`
		Index string `json:"raftIndex"`
	}
	if err := ask(client, local+"/v3/maintenance/status", &status); err != nil {
		return err
	}
	cluster, err := strconv.ParseUint(status.Header.Cluster, 10, 64)
	index, unread := strconv.ParseUint(status.Index, 10, 64)
	if err := errors.Join(err, unread); err != nil {
		return err
	}
	text, err := json.Marshal(map[string]any{
		"clusterId": cluster, "raftIndex": map[string]uint64{local: index}, "maxRaftIndex": index, "created": time.Now().UTC().String(),
	})
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dataDirectory, "revision.json"), text, 0o600)
}
