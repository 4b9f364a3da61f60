package api

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
)

// Request is what a client asks, in the words of the audit log.
type Request struct {
	Verb, Resource, Subresource, Namespace, Name string

	// resource is nil for discovery, and for what is not served.
	resource     *resource
	groupVersion string
	query        url.Values
	patch        types.PatchType
	body         []byte
	protobuf     bool
}

// Writes reports whether the request may change something.
func (q *Request) Writes() bool { return q.Verb != "get" && q.Verb != "list" && q.Verb != "watch" }

// Cached reports whether the API server answers without etcd.
func (q *Request) Cached() bool {
	return q.resource == nil || q.query.Get("resourceVersion") == "0" || q.Verb == "watch" && !q.query.Has("sendInitialEvents")
}

// Version returns the resourceVersion that the request's object has now, if it exists. The lock must be held.
func (q *Request) Version() string {
	if q.resource == nil || q.resource.items[q.Namespace+"/"+q.Name] == nil {
		return ""
	}
	return q.resource.items[q.Namespace+"/"+q.Name].GetResourceVersion()
}

func (q *Request) String() string {
	return strings.TrimSpace(q.Verb + " " + path.Join(q.Resource, q.Subresource) + " " + path.Join(q.Namespace, q.Name))
}

// Client is a process that makes requests.
type Client interface {
	// Ask has serve called with the lock held when etcd has done its part, and brings back the answer.
	Ask(ctx context.Context, q *Request, serve func() *http.Response) (*http.Response, error)
	// Receive has read called with the lock held, and returns when the events of a watch have arrived, if it found any.
	Receive(ctx context.Context, q *Request, read func() (found bool)) error
}

// Config returns the way of a client to the Store.
func (s *Store) Config(client Client) *rest.Config {
	return &rest.Config{Host: "http://api.invalid", Transport: transport{s, client}, ContentConfig: rest.ContentConfig{
		ContentType: runtime.ContentTypeJSON, AcceptContentTypes: runtime.ContentTypeProtobuf + "," + runtime.ContentTypeJSON,
	}}
}

type transport struct {
	*Store
	client Client
}

var verbs = map[string]string{
	http.MethodGet: "get", http.MethodPost: "create", http.MethodPut: "update", http.MethodPatch: "patch", http.MethodDelete: "delete",
}

func (s *Store) parse(r *http.Request) *Request {
	q := &Request{Verb: verbs[r.Method], query: r.URL.Query(), patch: types.PatchType(r.Header.Get("Content-Type"))}
	parts := append(strings.Split(r.URL.Path, "/")[1:], make([]string, 7)...)
	if parts[0] == "apis" {
		q.groupVersion, parts = parts[1]+"/", parts[1:]
	}
	if q.groupVersion, parts = q.groupVersion+parts[1], parts[2:]; parts[0] == "namespaces" && parts[2] != "" {
		q.Namespace, parts = parts[1], parts[2:]
	}
	q.Resource, q.Name, q.Subresource = parts[0], parts[1], parts[2]
	if found := s.resources[q.Resource]; found != nil && found.kind.GroupVersion().String() == q.groupVersion {
		q.resource, q.protobuf = found, strings.Contains(r.Header.Get("Accept"), "protobuf") && !strings.Contains(q.groupVersion, "openshift")
	}
	if r.Body != nil {
		defer r.Body.Close()
		q.body = must(io.ReadAll(r.Body))
	}
	switch {
	case q.query.Has("watch"):
		q.Verb = "watch"
	case q.Verb == "get" && q.Name == "":
		q.Verb = "list"
	case q.Verb == "create" && q.Name == "":
		var created metav1.PartialObjectMetadata
		_ = json.Unmarshal(q.body, &created) // Store.create reports that.
		q.Name = created.Name
	}
	return q
}

// RoundTrip implements http.RoundTripper.
func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	q := t.parse(r)
	return t.client.Ask(r.Context(), q, func() *http.Response {
		response := &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {runtime.ContentTypeJSON}}, Request: r}
		if q.protobuf {
			response.Header.Set("Content-Type", runtime.ContentTypeProtobuf)
		}
		if q.Verb == "watch" && q.resource != nil {
			response.Body = t.watch(r.Context(), q)
			return response
		}
		body, err := t.answer(q)
		if err != nil {
			failure, _ := errors.AsType[*apierrors.StatusError](err)
			status := cmp.Or(failure, apierrors.NewBadRequest(err.Error())).ErrStatus
			status.APIVersion, status.Kind = "v1", "Status"
			response.StatusCode, body = int(status.Code), must(json.Marshal(status))
			response.Header.Set("Content-Type", runtime.ContentTypeJSON)
		}
		response.Body = io.NopCloser(bytes.NewReader(body))
		return response
	})
}

var protobufEncoder, _ = runtime.SerializerInfoForMediaType(scheme.Codecs.SupportedMediaTypes(), runtime.ContentTypeProtobuf)

func (s *Store) answer(q *Request) ([]byte, error) {
	switch {
	case q.resource == nil:
		return s.discover(q)
	case q.Verb == "list":
		return s.list(q)
	}
	item, err := s.one(q)
	switch {
	case err != nil:
		return nil, err
	case q.protobuf:
		return item.protobuf(), nil
	}
	return item.json(), nil
}

func (s *Store) discover(q *Request) ([]byte, error) {
	found := metav1.APIResourceList{GroupVersion: q.groupVersion}
	for name, r := range s.resources {
		if q.Resource == "" && name == r.name.Resource && r.kind.GroupVersion().String() == q.groupVersion {
			found.APIResources = append(found.APIResources, metav1.APIResource{Name: name, Kind: r.kind.Kind})
		}
	}
	if found.APIResources == nil {
		return nil, apierrors.NewGenericServerResponse(http.StatusNotFound, "", schema.GroupResource{}, "", "", 0, false)
	}
	if q.groupVersion == "v1" {
		found.APIResources = append(found.APIResources, metav1.APIResource{Name: "pods/eviction", Group: "policy", Version: "v1", Kind: "Eviction"})
	}
	return json.Marshal(found)
}

func (s *Store) list(q *Request) ([]byte, error) {
	var texts [][]byte
	var typed []runtime.Object
	matches, kind := q.selector(), q.resource.kind.GroupVersion().WithKind(q.resource.kind.Kind+"List")
	for _, item := range q.resource.list() {
		if matched := matches(item); matched && q.protobuf {
			typed = append(typed, item.typed())
		} else if matched {
			texts = append(texts, item.json())
		}
	}
	if !q.protobuf {
		const list = `{"apiVersion":%q,"kind":%q,"metadata":{"resourceVersion":"%d"},"items":[%s]}`
		return fmt.Appendf(nil, list, q.groupVersion, kind.Kind, s.version, bytes.Join(texts, []byte(","))), nil
	}
	list := must(s.scheme.New(kind))
	list.GetObjectKind().SetGroupVersionKind(kind)
	list.(metav1.ListInterface).SetResourceVersion(strconv.Itoa(s.version))
	utilruntime.Must(meta.SetList(list, typed))
	return runtime.Encode(protobufEncoder.Serializer, list)
}

func (q *Request) selector() func(*stored) bool {
	byLabel, byField := must(labels.Parse(q.query.Get("labelSelector"))), must(fields.ParseSelector(q.query.Get("fieldSelector"))).Requirements()
	return func(item *stored) bool {
		if item == nil || q.Namespace != "" && item.GetNamespace() != q.Namespace {
			return false
		}
		for _, f := range byField {
			if value, _, _ := unstructured.NestedString(item.Object, strings.Split(f.Field, ".")...); (value == f.Value) == (f.Operator == "!=") {
				return false
			}
		}
		return byLabel.Empty() || byLabel.Matches(labels.Set(item.GetLabels()))
	}
}
