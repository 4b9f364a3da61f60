//go:build integration

package etcd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"path/filepath"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// startWithLearner starts a cluster whose last host has a learner. Its members take a snapshot every 50 entries.
func startWithLearner(t *testing.T, hosts int) (*cluster, *host) {
	t.Helper()
	c := startAsPods(t, hosts)
	learner := c.hosts[hosts-1]
	c.remove(t, learner)
	// The removal reaches the disk as committed only with the next entry. Without that, the voter would wait for its vote.
	c.eventually(t, "an entry follows", func(*etcdclient.Client) error {
		_, err := c.client(t, c.hosts[0]).Delete(t.Context(), "nothing")
		return err
	})
	for _, h := range c.hosts {
		h.process.Kill()
		h.more = []string{"--snapshot-count=50"}
	}
	for _, h := range c.hosts[:hosts-1] {
		c.startMember(t, h)
	}
	c.add(t, learner)
	c.startMember(t, learner)
	c.serves(t, learner)
	return c, learner
}

// updateByHand does what `etcdctl member update` does. It reports whether etcd then lists the learner as a voter.
func (c *cluster) updateByHand(t *testing.T, learner *host) (id facts.MemberID, falseVoter bool) {
	t.Helper()
	c.change(t, func(_ *etcdclient.Client, list etcdclient.MemberList, _ etcdclient.Change) error {
		id = idOf(list, learner)
		_, err := c.client(t, c.hosts[0]).MemberUpdate(t.Context(), uint64(id), []string{learner.url(peerPort)})
		return err
	})
	c.change(t, func(_ *etcdclient.Client, list etcdclient.MemberList, _ etcdclient.Change) error {
		falseVoter = !list.Find(id).Learner
		return nil
	})
	return id, falseVoter
}

// hostsReport waits until the route of each host has that vote for a member.
func (c *cluster) hostsReport(t *testing.T, id facts.MemberID, want wal.Vote) {
	t.Helper()
	for _, h := range c.hosts {
		c.eventually(t, h.name+" reports "+string(want), func(*etcdclient.Client) error {
			answer := httptest.NewRecorder()
			serve.VotesIn(h.data()).ServeHTTP(answer, httptest.NewRequest(http.MethodGet, serve.VotesPath, nil))
			var votes serve.Votes
			if err := json.Unmarshal(answer.Body.Bytes(), &votes); err != nil || votes.Members[id.String()] != want {
				return fmt.Errorf("it answers %s", answer.Body)
			}
			return nil
		})
	}
}

// R17.13. On etcd 3.6.12 and later, the same steps leave a learner that is promoted.
func TestHostsShowAFalseVoterWhichVotesOnceItHasRejoined(t *testing.T) {
	t.Parallel()
	c, h := startWithLearner(t, 3)
	first, second := c.hosts[0], c.hosts[1]
	id, falseVoter := c.updateByHand(t, h)
	c.hostsReport(t, id, wal.Learner)
	c.change(t, func(client *etcdclient.Client, _ etcdclient.MemberList, change etcdclient.Change) error {
		if err := client.Promote(t.Context(), change, id); err != nil && !errors.Is(err, etcdclient.ErrNotLearner) {
			return err
		}
		return nil
	})
	c.hostsReport(t, id, wal.PromotedAfterUpdate)
	c.put(t, first, 0, 120)
	if falseVoter {
		// The next snapshot has settled it, and a restart changes nothing.
		h.process.Kill()
		c.startMember(t, h)
		c.serves(t, h)
		c.hostsReport(t, id, wal.Learner)

		second.process.Kill()
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		if _, err := c.client(t, first).Put(ctx, "without", "quorum"); err == nil {
			t.Fatal("one voter and the false one have quorum")
		}
		c.startMember(t, second)
		c.serves(t, second)

		c.remove(t, h)
		c.rejoins(t, h)
		c.change(t, func(_ *etcdclient.Client, list etcdclient.MemberList, _ etcdclient.Change) error {
			id = idOf(list, h)
			return nil
		})
	}
	c.hostsReport(t, id, wal.Voter)
	second.process.Kill()
	c.eventually(t, "writes go on without another voter", func(client *etcdclient.Client) error {
		return client.WriteKey(t.Context(), first.url(clientPort), "with", "quorum")
	})
}

// R17.5, R17.13
func TestTheHostOfAFalseVoterRemovesNoVoterAndRestoresItsData(t *testing.T) {
	t.Parallel()
	c, h := startWithLearner(t, 2)
	voter := c.hosts[0]
	c.updateByHand(t, h)
	c.put(t, voter, 0, 120)
	refuses(t, c.restoreOn(t, h, c.backUp(t, voter)), "disable-etcd.sh")

	config := c.restoreOn(t, h, "")
	config.Lost = []string{voter.address.String()}
	voter.process.Kill()
	must(t, restore.Run(t.Context(), config))
	if count, _ := c.countAt(t, h); count != 120 {
		t.Errorf("%d keys, want 120", count)
	}
}

// R17.5: the etcd that reads a copy of the data has the old cluster's ID and this host's peer certificate.
func TestAMemberThatGoesOnAloneKeepsNoLearnerOfItsSnapshot(t *testing.T) {
	t.Parallel()
	c, learner := startWithLearner(t, 2)
	voter := c.hosts[0]
	c.put(t, voter, 0, 120)
	learner.process.Kill()
	voter.process.Kill()
	must(t, wal.GoOnAlone(voter.data()))
	c.run(t, voter, "--force-new-cluster")
	c.eventually(t, "it serves", func(client *etcdclient.Client) error {
		list, err := client.MemberList(t.Context(), []string{voter.url(clientPort)})
		if err == nil && len(list.Members) != 1 {
			t.Errorf("it lists %+v", list.Members)
		}
		return err
	})
}

// R5.8
func TestTheAddressOfALearnerIsNeitherSetNorCommittedByAHost(t *testing.T) {
	t.Parallel()
	c, learner := startWithLearner(t, 2)
	h := c.hosts[0]
	client := etcdclient.New(etcdclient.Config{TLS: c.files})
	defer client.Close()
	list, err := client.MemberList(t.Context(), []string{h.url(clientPort)})
	must(t, err)
	id := idOf(list, learner)
	// The database gets the learner with the snapshot.
	c.put(t, h, 0, 120)
	for _, address := range []netip.Addr{addressIn(c.network, 99), learner.address} {
		moved := memberstart.Addresses{Cluster: list.ClusterID, Members: map[facts.MemberID]netip.Addr{id: address}}
		must(t, files.WriteJSON(t.Context(), filepath.Join(h.folder, memberstart.AddressesFile), moved))
		h.process.Kill()
		c.startMember(t, h)
		c.serves(t, h)
		must(t, memberstart.CommitAddresses(t.Context(), client, h.url(clientPort), list, h.folder))
		c.change(t, func(_ *etcdclient.Client, now etcdclient.MemberList, _ etcdclient.Change) error {
			if now.Judged() != list.Judged() {
				t.Errorf("with %s, the members are %+v", address, now.Members)
			}
			return nil
		})
	}
}
