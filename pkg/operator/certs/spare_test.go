package certs

import (
	gocrypto "crypto"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/library-go/pkg/crypto"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/informers"

	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

type countedKeys struct {
	crypto.KeyPairGenerator
	made atomic.Int32
}

func (c *countedKeys) GenerateKeyPair() (gocrypto.PublicKey, gocrypto.PrivateKey, error) {
	c.made.Add(1)
	return c.KeyPairGenerator.GenerateKeyPair()
}

func TestTheKeysOfANewNodeAreMadeWhileItBootsAndUsedOnce(t *testing.T) {
	stored, counted := running(t), &countedKeys{KeyPairGenerator: keys}
	keys = counted
	defer func() { keys = counted.KeyPairGenerator }()
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, stored...)
		o := &pass.Operator{Source: &b.source, Client: b.etcd, Clock: b.clock}
		c := New(o, b.Clientset, informers.NewSharedInformerFactory(b.Clientset, 0), b.meet)
		for i, step := range []struct {
			edit world.Edit
			made int32
		}{{func(*world.World) {}, 0}, {world.NewMachine(world.D), 3}, {world.NewMachine(world.D), 3}, {world.NewNode(world.D), 3}} {
			if r := c.Act(t.Context(), new(b.passOf(b.clock.Now().Add(-time.Minute), step.edit))); len(r.Errors) > 0 {
				t.Fatal(r.Errors)
			}
			if synctest.Wait(); counted.made.Load() != step.made {
				t.Fatalf("step %d: %d keys were made, want %d", i, counted.made.Load(), step.made)
			}
		}
		used := map[string]bool{}
		for _, kind := range []string{"etcd-peer-", "etcd-serving-", "etcd-serving-metrics-"} {
			used[string(b.secret(kind + "node-d").Data[corev1.TLSPrivateKeyKey])] = true
		}
		if len(used) != keysOfNode {
			t.Errorf("the node has %d different keys", len(used))
		}
	})
}
