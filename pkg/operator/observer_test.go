package operator

import (
	"context"
	"strings"
	"testing"

	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"github.com/openshift/library-go/pkg/operator/events"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

func TestTheOperatorDoesNotStartWithoutACheck(t *testing.T) {
	config := &rest.Config{Host: "https://api.invalid"}
	cc := &controllercmd.ControllerContext{
		KubeConfig: config, ProtoKubeConfig: config, Clock: clock.RealClock{}, EventRecorder: events.NewInMemoryRecorder("test", clock.RealClock{}),
	}
	c, err := newClients(cc)
	if err != nil {
		t.Fatal(err)
	}
	etcd := etcdclient.New(etcdclient.Config{})
	defer etcd.Close()
	for field, unset := range map[string]func(*Network){
		"":         func(*Network) {},
		"AskLinks": func(n *Network) { n.AskLinks = nil },
		"AskVotes": func(n *Network) { n.AskVotes = nil },
		"Meet":     func(n *Network) { n.Meet = nil },
	} {
		network := Settings{}.network()
		unset(network)
		_, err := newParts(context.Background(), cc, c, etcd, Settings{Network: network}, nil, new(hedge))
		if (err == nil) != (field == "") || err != nil && !strings.Contains(err.Error(), "."+field+" is not set") {
			t.Errorf("without %q: %v", field, err)
		}
	}
}
