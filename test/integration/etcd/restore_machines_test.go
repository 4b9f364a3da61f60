//go:build integration

package etcd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// R17.8
func TestAMachineThatWasReplacedAfterTheBackupStaysReplaced(t *testing.T) {
	t.Parallel()
	const (
		nodes, machines = "/kubernetes.io/minions/", "/kubernetes.io/machine.openshift.io/machines/openshift-machine-api/"
		master          = "k8s\x00node-role.kubernetes.io/master"
		labels          = `"labels":{"machine.openshift.io/cluster-api-machine-role":"master"}`
	)
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.store(t, h, nodes+h.name, master)
	c.store(t, h, nodes+"old", master)
	c.store(t, h, nodes+"rebuilt", master)
	c.store(t, h, machines+"old", `{"metadata":{`+labels+`},"status":{"nodeRef":{"name":"old"}}}`)
	config := c.restoreOn(t, h, c.backUp(t, h))
	client := etcdclient.New(etcdclient.Config{TLS: config.TLS})
	defer client.Close()
	for _, key := range []string{nodes + "old", nodes + "rebuilt", machines + "old"} {
		if err := client.DeleteKey(t.Context(), config.Endpoint, key); err != nil {
			t.Fatal(err)
		}
	}
	c.store(t, h, nodes+"new", master)
	c.store(t, h, nodes+"rebuilt", master+" again")
	c.store(t, h, nodes+"worker", "k8s\x00node-role.kubernetes.io/worker")
	c.store(t, h, machines+"new", `{"metadata":{`+labels+`,"ownerReferences":[{"uid":"set"}]},"spec":{"n":9007199254740993}}`)
	remember := func() {
		path := filepath.Join(h.folder, memberstart.ClusterFile)
		var known memberstart.Cluster
		if err := files.ReadJSON(path, &known); err != nil {
			t.Fatal(err)
		}
		known.Former = []string{(&host{address: h.address.Next()}).url(clientPort)}
		if err := files.WriteJSON(t.Context(), path, known); err != nil {
			t.Fatal(err)
		}
	}

	// The second restore reads the files of a stopped member.
	for round := range 2 {
		remember()
		var plan strings.Builder
		config.Out = &plan
		c.restores(t, h, config, 0)
		if effects := plannedEffects(plan.String()); round == 0 && (len(effects) != 1 || effects["nodes/worker"] != "vanish") {
			t.Errorf("only the worker vanishes, but the plan is:\n%s", &plan)
		}
		for key, want := range map[string]string{
			nodes + h.name: master, nodes + "new": master, nodes + "old": "", nodes + "worker": "", machines + "old": "",
			nodes + "rebuilt": master + " again",
			machines + "new":  `{"metadata":{` + labels + `},"spec":{"n":9007199254740993}}`,
		} {
			c.eventually(t, key, func(*etcdclient.Client) error {
				got, err := client.ReadKey(t.Context(), config.Endpoint, key)
				if err == nil && got != want {
					t.Errorf("%s is %q, want %q", key, got, want)
				}
				return err
			})
		}
		h.process.Kill()
	}

	// A restore needs no data directory.
	if err := os.RemoveAll(h.data()); err != nil {
		t.Fatal(err)
	}
	var said strings.Builder
	// With it the host has lost the ids of the earlier clusters.
	config.Out, config.Force = &said, true
	if err := restore.Run(t.Context(), config); err != nil || strings.Contains(said.String(), "and is kept") {
		t.Errorf("%v: %s", err, &said)
	}
}
