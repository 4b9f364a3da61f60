package livegather

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
)

const (
	// RequestTimeout applies unless the configuration has a timeout.
	RequestTimeout = 15 * time.Second
	// rewatchInterval is the wait before a watch that has stopped is opened again.
	rewatchInterval = 10 * time.Second
)

// Cluster is a running cluster. It uses plain REST: typed clients would add the types of all API groups to the plugin.
type Cluster struct {
	config *rest.Config
	client *rest.RESTClient
	// timeout is that of one request for objects.
	timeout time.Duration
	// cache holds the responses that are too large to request every few seconds, by URI.
	cache sync.Map
	clock *serverClock
}

// New returns the cluster of a configuration. It sends no request.
func New(config *rest.Config) (*Cluster, error) {
	config = rest.CopyConfig(config)
	timeout := cmp.Or(config.Timeout, RequestTimeout)
	// The client's own timeout would also stop watches.
	config.Timeout = 0
	// The client only decodes the Status of a failed request.
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, schema.GroupVersion{Version: "v1"})
	config.NegotiatedSerializer = serializer.NewCodecFactory(scheme).WithoutConversion()
	config.QPS, config.WarningHandler = -1, rest.NoWarnings{}
	clock, timed := &serverClock{}, rest.CopyConfig(config)
	timed.Wrap(func(next http.RoundTripper) http.RoundTripper { clock.next = next; return clock })
	client, err := rest.UnversionedRESTClientFor(timed)
	if err != nil {
		return nil, fmt.Errorf("make a client: %w", err)
	}
	return &Cluster{config: config, client: client, timeout: timeout, clock: clock}, nil
}

// request returns a GET request. Unlike RequestURI, it keeps the path prefix of an API server behind a proxy.
func (c *Cluster) request(uri string) *rest.Request {
	parsed, err := url.Parse(uri)
	if err != nil {
		// The request then fails with the same error.
		return c.client.Get().RequestURI(uri)
	}
	request := c.client.Get().AbsPath(parsed.Path)
	for name, values := range parsed.Query() {
		request.Param(name, values[0])
	}
	return request
}

func (c *Cluster) get(ctx context.Context, uri string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	result := c.request(uri).Do(ctx)
	body, _ := result.Raw()
	return body, result.Error()
}

// Get decodes the object at a path of the API.
func (c *Cluster) Get(ctx context.Context, path string, into any) error {
	body, err := c.get(ctx, path)
	if err != nil {
		return err
	}
	return json.Unmarshal(body, into)
}

// reachable fails unless the API server accepts the credentials and either reads an object from etcd or forbids that.
func (c *Cluster) reachable(ctx context.Context) error {
	_, err := c.get(ctx, etcds+"/cluster")
	switch {
	case err == nil || apierrors.IsForbidden(err):
		return nil
	case apierrors.IsNotFound(err):
		return fmt.Errorf("%s has no etcds.operator.openshift.io/cluster, so it is not an OpenShift cluster that runs its "+
			"own etcd; check `oc whoami --show-server`", c.config.Host)
	case apierrors.IsUnauthorized(err):
		return fmt.Errorf("%s does not accept your credentials; run `oc login`, or give --kubeconfig: %w", c.config.Host, err)
	}
	return fmt.Errorf("the API server %s does not answer: %w\nCheck the kubeconfig and the network. The API server also "+
		"stops when etcd loses quorum: on a control-plane host, look at `sudo crictl ps -a --name etcd` and its logs, and see docs/restore.md. "+
		"--from-dir reads a must-gather instead", c.config.Host, err)
}

// Changes returns a channel that receives when an object that matters most has changed, until ctx is done. Watches that
// fail are silent, so the caller also needs a timer.
func (c *Cluster) Changes(ctx context.Context) <-chan struct{} {
	changes := make(chan struct{}, 1)
	for _, r := range resources {
		if r.use == watched {
			go wait.UntilWithContext(ctx, func(ctx context.Context) { c.watch(ctx, r.uri, changes) }, rewatchInterval)
		}
	}
	return changes
}

func (c *Cluster) watch(ctx context.Context, uri string, changes chan<- struct{}) {
	stream, err := c.request(uri).Param("watch", "true").Stream(ctx)
	if err != nil {
		return
	}
	defer func() { _ = stream.Close() }()
	// Each event is one line.
	for events := bufio.NewReader(stream); ; {
		if _, err := events.ReadSlice('\n'); err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return
		}
		select {
		case changes <- struct{}{}:
		default:
		}
	}
}
