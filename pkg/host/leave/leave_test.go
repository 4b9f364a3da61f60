package leave

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

const manifest = `{"kind":"Pod","metadata":{"name":"etcd","namespace":"openshift-etcd","labels":{"revision":"%d"}},"spec":{"containers":[{"name":"etcd"}]}}`

func TestAMemberServesOnOnlyWhileItsNextPodIsWaitedFor(t *testing.T) {
	const serve = 8 * time.Second
	for name, test := range map[string]struct {
		own           string
		next          int // 0: there is no manifest
		member        int // 0 leads
		voters        int
		down, corrupt int // 0: none
		leader        int
		serving       time.Duration
		// arbiter is a member, and cut are two that do not reach each other.
		arbiter int
		cut     [2]int
	}{
		"another revision takes its place":         {own: "5", next: 6, leader: 1, serving: serve},
		"the same for a follower":                  {own: "5", next: 6, member: 1, serving: serve},
		"the host shuts down":                      {own: "5", next: 5, leader: 1},
		"a person stops etcd":                      {own: "5", leader: 1},
		"its revision is not known":                {next: 6, leader: 1},
		"a voter that is down gets no leadership":  {own: "5", next: 5, down: 1, leader: 2},
		"one whose data are corrupt gets none":     {own: "5", next: 5, corrupt: 1, leader: 2},
		"an arbiter is the last choice":            {own: "5", next: 5, arbiter: 1, leader: 2},
		"only a voter that reaches all":            {own: "5", next: 5, voters: 5, cut: [2]int{1, 2}, leader: 3},
		"nobody reaches all":                       {own: "5", next: 5, cut: [2]int{1, 2}},
		"a single member has nobody to hand it to": {own: "5", next: 6, voters: 1, serving: serve},
		"etcd is down, and nobody waits for it":    {own: "5", next: 5, member: 2, down: 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				cluster := etcdclienttest.New(t, etcdclienttest.Options{Voters: test.voters})
				client := cluster.Client(t)
				list, err := client.MemberList(t.Context(), cluster.Endpoints())
				if err != nil {
					t.Fatal(err)
				}
				if test.corrupt > 0 {
					cluster.MarkCorrupt(t, list.Members[test.corrupt].ID)
				}
				if test.down > 0 {
					cluster.Kill(t, list.Members[test.down].ID)
				}
				c := Config{Endpoint: cluster.Endpoints()[test.member], Revision: test.own, Manifest: filepath.Join(t.TempDir(), "etcd-pod.yaml"), Serve: serve}
				c.Peers = &Peers{HostFolder: t.TempDir(), Links: func(context.Context, []etcdclient.Member) (links []facts.Link) {
					for i, from := range list.Members {
						for j, to := range list.Members {
							links = append(links, facts.Link{From: from.ID, To: to.ID, Reaches: facts.Known([2]int{i, j} != test.cut)})
						}
					}
					return links
				}}
				if test.arbiter > 0 {
					cluster := fmt.Appendf(nil, `{"arbiters":[%q]}`, list.Members[test.arbiter].Name)
					if err := os.WriteFile(filepath.Join(c.Peers.HostFolder, "cluster.json"), cluster, 0o600); err != nil {
						t.Fatal(err)
					}
				}
				if test.next != 0 {
					if err := os.WriteFile(c.Manifest, fmt.Appendf(nil, manifest, test.next), 0o600); err != nil {
						t.Fatal(err)
					}
				}
				began := time.Now()
				if err := Run(t.Context(), client, c); (err != nil) != (test.down > 0 && test.down == test.member) {
					t.Error(err)
				}
				if got := time.Since(began); got != test.serving {
					t.Errorf("it took %s, want %s", got, test.serving)
				}
				if got := leaderOf(t, cluster); got != list.Members[test.leader].ID {
					t.Errorf("%s leads, want member %d of %+v", got, test.leader, list.Members)
				}
			})
		})
	}
}

func leaderOf(t *testing.T, cluster *etcdclienttest.Cluster) facts.MemberID {
	t.Helper()
	_, status, err := cluster.Client(t).Status(t.Context(), cluster.Endpoints()[0])
	if err != nil {
		t.Fatal(err)
	}
	return status.Leader
}
