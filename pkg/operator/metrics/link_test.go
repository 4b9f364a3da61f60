package metrics

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	w "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

func TestABrokenLinkHasOneSeries(t *testing.T) {
	fails := func(text string, since time.Duration) w.Edit {
		return w.Link(w.B, w.C, func(l *facts.Link) { l.Reaches, l.Error, l.FailedFor = facts.False, text, since })
	}
	s := newScene(t)
	s.saw(0, fails("connection refused", 0))
	s.expect("peer_link_broken")
	s.saw(0, fails("bad \xff", time.Minute))
	s.expect("peer_link_broken", "error=bad \uFFFD member=node-b peer=node-c 1")

	published := passtest.Cache(&corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: "openshift-etcd", Name: observe.MembersConfigMap},
		Data:       map[string]string{"b": `{"brokenLinks":[{"to":"c","error":"read tcp b:1->c:2380"}]}`},
	})
	for _, since := range []time.Duration{time.Second, time.Minute} {
		s.saw(0, fails("read tcp b:2->c:2380", since))
		s.cached = published
		s.expect("peer_link_broken", "error=read tcp b:1->c:2380 member=node-b peer=node-c 1")
	}
	s.saw(0, w.Linked())
	s.cached = published
	s.expect("peer_link_broken")
}
