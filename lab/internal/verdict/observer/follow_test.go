package observer

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
)

// nodeSource lists one Node, unless it is down.
type nodeSource struct {
	changes *watch.FakeWatcher
	down    error
}

func named(name string) *corev1.Node { return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}} }

func (s *nodeSource) List(context.Context, metav1.ListOptions) (*corev1.NodeList, error) {
	return &corev1.NodeList{Items: []corev1.Node{*named("b")}}, s.down
}

func (s *nodeSource) Watch(context.Context, metav1.ListOptions) (watch.Interface, error) {
	return s.changes, nil
}

func TestObjectsAreNotShownOnceTheirWatchHasEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		from, kept := &nodeSource{changes: watch.NewFake()}, &followed[corev1.Node]{}
		expect := func(want string, wantErr error) {
			t.Helper()
			synctest.Wait()
			nodes, err := read(t.Context(), t.Context(), kept, from, metav1.ListOptions{})
			got := ""
			for _, node := range nodes {
				got += node.Name
			}
			if got != want || !errors.Is(err, wantErr) {
				t.Fatalf("read %q, %v; want %q, %v", got, err, want, wantErr)
			}
		}
		expect("b", nil)
		from.changes.Add(named("a"))
		expect("ab", nil)
		from.changes.Delete(named("b"))
		expect("a", nil)
		from.down = errors.New("no API server")
		from.changes.Error(&metav1.Status{})
		expect("", from.down)
	})
}
