package space

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

const (
	checkEvery = time.Minute
	// hurry is the time between two looks while etcd is full. It is also how long clients keep the past that they have seen.
	hurry = 5 * time.Second
	// patience is how long a member may write its database anew.
	patience = 15 * time.Minute
)

// keeper looks after the member at an endpoint on this host.
type keeper struct {
	client   *etcdclient.Client
	endpoint string
	log      io.Writer
	// revision is that of the last look at a full etcd; 0 for none.
	revision int64
}

// Keep looks after the member at an endpoint until ctx ends.
func Keep(ctx context.Context, files etcdclient.TLSFiles, endpoint string, log io.Writer) {
	k := &keeper{client: etcdclient.New(etcdclient.Config{TLS: files}), endpoint: endpoint, log: log}
	defer k.client.Close()
	for ctx.Err() == nil {
		pause := checkEvery
		full, err := k.takeStep(ctx)
		if full {
			pause = hurry
		}
		if full && err != nil {
			fmt.Fprintf(log, "etcd is full, and stays so: %v\n", err)
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
		}
	}
}

// takeStep takes this host's step, and reports whether etcd is full.
func (k *keeper) takeStep(ctx context.Context) (full bool, err error) {
	list, err := k.client.MemberList(ctx, []string{k.endpoint})
	if err != nil {
		return false, err
	}
	probes, err := k.client.Probe(ctx, list)
	if err != nil {
		return false, err
	}
	var voters []defrag.Database
	var own *etcdclient.Probe
	for i, p := range probes {
		if p.Member == list.AnsweredBy {
			own = &probes[i]
		}
		if !list.Members[i].Learner {
			voters = append(voters, defrag.Database{
				Member: p.Member, Healthy: p.Err == nil, Full: p.NoSpace.Holds(),
				Bytes: p.Status.DatabaseBytes, Used: p.Status.DatabaseUsed, Limit: p.Status.DatabaseLimit,
			})
		}
	}
	if own == nil || !slices.ContainsFunc(voters, func(d defrag.Database) bool { return d.Full }) {
		k.revision = 0
		return false, nil
	}
	// API servers compact as well, but write down before that they do.
	if k.revision > 0 {
		if err := k.client.Compact(ctx, k.endpoint, k.revision); err != nil {
			return true, err
		}
	}
	k.revision = own.Status.Revision
	return true, k.take(ctx, defrag.StepOfHost(list.AnsweredBy, voters), &list, own.Status.Leader)
}

func (k *keeper) take(ctx context.Context, step defrag.RoomStep, list *etcdclient.MemberList, leader facts.MemberID) error {
	self := list.AnsweredBy
	change := etcdclient.Change{Endpoints: []string{k.endpoint}, Judged: list.Judged(), Through: self}
	switch step {
	case defrag.MakeRoom:
		if other := slices.IndexFunc(list.Members, func(m etcdclient.Member) bool { return m.ID != self && !m.Learner }); leader == self && other >= 0 {
			return k.client.MoveLeader(ctx, change, list.Members[other].ID)
		}
		fmt.Fprintln(k.log, "etcd is full; this member writes its database anew, to give back the space of what was deleted")
		ctx, cancel := context.WithTimeout(ctx, patience)
		defer cancel()
		return k.client.Defragment(ctx, change)
	case defrag.LiftTheAlarm:
		fmt.Fprintln(k.log, "all databases have room again; alarm NOSPACE of this member is lifted")
		return k.client.LiftNoSpace(ctx, k.endpoint, self)
	}
	return nil
}
