package api

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// watch is the body of an answer that goes on.
type watch struct {
	ctx     context.Context
	cancel  func()
	client  Client
	request *Request
	matches func(*stored) bool
	// next is an index into the resource's history.
	next   int
	unread bytes.Buffer
}

func (t transport) watch(ctx context.Context, q *Request) *watch {
	w := &watch{client: t.client, request: q, matches: q.selector()}
	w.ctx, w.cancel = context.WithCancel(ctx)
	from, _ := strconv.Atoi(q.query.Get("resourceVersion"))
	if q.query.Has("sendInitialEvents") || from == 0 {
		from = t.version
		for _, item := range q.resource.list() {
			w.add(change{new: item})
		}
	}
	if q.query.Has("sendInitialEvents") {
		end := &object{}
		end.SetGroupVersionKind(q.resource.kind)
		end.SetResourceVersion(strconv.Itoa(from))
		end.SetAnnotations(map[string]string{metav1.InitialEventsAnnotationKey: "true"})
		w.event("BOOKMARK", t.withForms(end))
	}
	w.next, _ = slices.BinarySearchFunc(q.resource.history, from+1, func(c change, version int) int { return c.version - version })
	return w
}

func (w *watch) event(kind string, item *stored) {
	if !w.request.protobuf {
		fmt.Fprintf(&w.unread, `{"type":%q,"object":%s}`+"\n", kind, item.json())
		return
	}
	event := metav1.WatchEvent{Type: kind, Object: runtime.RawExtension{Raw: item.protobuf()}}
	must(protobufEncoder.StreamSerializer.NewFrameWriter(&w.unread).Write(must(event.Marshal())))
}

func (w *watch) add(c change) {
	switch was, is := w.matches(c.old), w.matches(c.new); {
	case was && is:
		w.event("MODIFIED", c.new)
	case is:
		w.event("ADDED", c.new)
	case was:
		w.event("DELETED", c.old)
	}
}

func (w *watch) Read(to []byte) (int, error) {
	for r := w.request.resource; w.unread.Len() == 0; {
		var changed chan struct{}
		err := w.client.Receive(w.ctx, w.request, func() bool {
			for changed = r.changed; w.next < len(r.history); w.next++ {
				w.add(r.history[w.next])
			}
			return w.unread.Len() > 0
		})
		if err != nil {
			return 0, err
		}
		if w.unread.Len() == 0 {
			select {
			case <-changed:
			case <-w.ctx.Done():
			}
		}
	}
	return w.unread.Read(to)
}

func (w *watch) Close() error {
	w.cancel()
	return nil
}
