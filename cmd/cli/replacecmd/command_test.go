package replacecmd

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"syscall"
	"testing"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

func TestAnOutageIsToldFromAWrongKubeconfig(t *testing.T) {
	for want, errs := range map[bool][]error{
		true: {context.DeadlineExceeded, io.EOF, &net.OpError{Err: syscall.EHOSTUNREACH}, apierrors.NewTooManyRequests("", 1),
			apierrors.NewInternalError(errors.New("etcdserver: leader changed"))},
		false: {apierrors.NewUnauthorized(""), &net.OpError{Err: syscall.ECONNREFUSED}, &net.DNSError{IsNotFound: true},
			x509.UnknownAuthorityError{}, errors.New("not an OpenShift cluster")},
	} {
		for _, err := range errs {
			if outage(fmt.Errorf("read: %w", err)) != want {
				t.Errorf("%v: want %t", err, want)
			}
		}
	}
}

func TestACancelledReadingIsNotShown(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/etcds/cluster") {
			interrupt()
		}
	}))
	defer server.Close()
	cluster, err := livegather.New(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	r := run{cluster: cluster, out: &out, name: "node-a", resolved: true, planned: true}
	if err := r.replace(ctx); !errors.Is(err, context.Canceled) || out.Len() > 0 {
		t.Errorf("got %v and %q", err, out.String())
	}
}

func TestANodeNameThatWasUsedAgain(t *testing.T) {
	// Machine machine-d has replaced the Machine former, and its node has the same name.
	for name, test := range map[string]struct {
		member       world.Edit
		age          time.Duration
		formerExists bool
		old, fresh   string
	}{
		"the old Machine is still there": {world.Voter(world.D), time.Minute, true, "former", ""},
		"the new member joins":           {world.Learner(world.D), time.Minute, false, "", "machine-d"},
		"the new member votes":           {world.Voter(world.D), time.Minute, false, "machine-d", ""},
		"it was lost much later":         {world.NewNode(world.D), 1000 * time.Hour, false, "machine-d", ""},
	} {
		s := world.New(test.member)
		now := reading{Gathered: &mustgather.Gathered{At: world.Epoch}, view: facts.NewView(&s)}
		m := machinev1beta1.Machine{ObjectMeta: metav1.ObjectMeta{
			Name: "machine-d", CreationTimestamp: metav1.NewTime(world.Epoch.Add(-test.age)),
			Labels:      map[string]string{"machine.openshift.io/cluster-api-machine-role": "master"},
			Annotations: map[string]string{replacesAnnotation: "former/node-d"},
		}}
		m.Status.NodeRef = &corev1.ObjectReference{Name: "node-d"}
		now.Objects.Machines.Items = append(now.Objects.Machines.Items, m)
		if m.Name, m.Annotations = "former", nil; test.formerExists {
			now.Objects.Machines.Items = append(now.Objects.Machines.Items, m)
		}
		old, fresh, why := now.find("node-d")
		if old != test.old || string(fresh) != test.fresh || why != "" {
			t.Errorf("%s: got %q, %q and %q", name, old, fresh, why)
		}
	}
}

func TestARunContinuesWithAMachineThatWasMadeByHand(t *testing.T) {
	for _, test := range []struct {
		age       time.Duration
		replaces  string
		continues bool
	}{{time.Minute, "", true}, {1000 * time.Hour, "", false}, {time.Minute, "machine-x/node-x", false}} {
		s := world.New(world.MemberGone(world.A), world.MachineGone(world.A), world.NodeGone(world.A), world.NewMachine(world.D))
		now := reading{Gathered: &mustgather.Gathered{At: world.Epoch}, view: facts.NewView(&s)}
		now.Objects.Machines.Items = []machinev1beta1.Machine{{ObjectMeta: metav1.ObjectMeta{
			Name: "machine-d", CreationTimestamp: metav1.NewTime(world.Epoch.Add(-test.age)),
			Labels:      map[string]string{"machine.openshift.io/cluster-api-machine-role": "master"},
			Annotations: map[string]string{replacesAnnotation: test.replaces},
		}}}
		now.Objects.Etcd.Exists, now.Objects.Etcd.Value = facts.True, &operatorv1.Etcd{}
		now.Objects.Etcd.Value.Status.Conditions = []operatorv1.OperatorCondition{{Type: "ExplanationControllerDegraded"}}
		var out strings.Builder
		r := run{out: &out, name: "node-a"}
		r.decide(t.Context(), &now)
		if warns := strings.Contains(out.String(), "If you mistyped"); r.old != "" || r.resolved != test.continues || warns != test.continues {
			t.Errorf("%+v: got %q, %q and %q", test, r.old, now.Why, out.String())
		}
	}
}
