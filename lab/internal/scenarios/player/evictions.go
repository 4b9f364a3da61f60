package player

import (
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"sync"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/aggregated"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

var evictionPath = regexp.MustCompile(`/namespaces/([^/]+)/pods/([^/]+)/eviction$`)

// evictions watches the answers that kubectl's code gets, which it keeps to itself. It records each eviction that is granted.
type evictions struct {
	next   http.RoundTripper
	writer *history.Writer

	mu sync.Mutex
	// refused has the pods that were refused once, and whether they still are.
	refused map[string]bool
}

func (p *Player) newEvictions() *evictions {
	return &evictions{writer: p.writer, refused: map[string]bool{}}
}

func (e *evictions) client(config *rest.Config) (kubernetes.Interface, error) {
	config = rest.CopyConfig(config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { e.next = next; return e })
	return kubernetes.NewForConfig(config)
}

// RoundTrip implements http.RoundTripper.
func (e *evictions) RoundTrip(request *http.Request) (*http.Response, error) {
	asked := e.writer.Now()
	response, err := e.next.RoundTrip(request)
	if match := evictionPath.FindStringSubmatch(request.URL.Path); match != nil && err == nil {
		if response.StatusCode < http.StatusMultipleChoices {
			e.writer.Eviction(history.Eviction{At: asked, Namespace: match[1], Pod: match[2]})
		}
		e.note(match[1], match[2], response.StatusCode)
	}
	return response, err
}

func (e *evictions) note(namespace, pod string, status int) {
	if slices.Contains(aggregated.Namespaces, namespace) {
		// Their budgets would hold a drain that etcd's had let through.
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	switch {
	case status == http.StatusTooManyRequests:
		e.refused[pod] = true
	case e.refused[pod] && (status < http.StatusMultipleChoices || status == http.StatusNotFound):
		e.refused[pod] = false
	}
}

// stillRefused fails unless a budget has held a pod back to the end. Pods without a budget go at once, as in any drain.
func (e *evictions) stillRefused() error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.refused) == 0 {
		return errors.New("no eviction was refused")
	}
	for pod, still := range e.refused {
		if !still {
			return fmt.Errorf("the eviction of %s was refused only at first", pod)
		}
	}
	return nil
}
