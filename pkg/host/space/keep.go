package space

import (
	"context"
	"errors"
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
	// hurry is the time between two checks while etcd is full. It is also how long clients keep the past that they have seen.
	hurry = 5 * time.Second
	// patience is how long a member may write its database anew.
	patience = 15 * time.Minute
	// rest is the time after a defragmentation that failed. Each attempt stalls the member, and may fill its disk.
	rest = 5 * time.Minute
)

// keeper frees space for the member at an endpoint on this host.
type keeper struct {
	client   *etcdclient.Client
	endpoint string
	log      io.Writer
	// revision is etcd's revision at the last check that found it full; 0 for none.
	revision int64
	// logged is the last step in the log. No defragmentation begins before retryAt.
	logged  defrag.RoomStep
	retryAt time.Time
}

// Keep frees space for the member at an endpoint whenever etcd is full, until ctx ends.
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
	alarms, err := k.client.OutOfSpace(ctx, list)
	if len(alarms) == 0 {
		k.revision, k.logged = 0, ""
		return false, err
	}
	probes, err := k.client.Probe(ctx, list)
	if err != nil {
		return true, err
	}
	var voters []defrag.Database
	var own *etcdclient.Probe
	for i, p := range probes {
		if p.ID == list.AnsweredBy {
			own = &probes[i]
		}
		if !p.Learner {
			voters = append(voters, defrag.Database{
				Member: p.ID, Healthy: p.Err == nil,
				Bytes: p.Status.DatabaseBytes, Used: p.Status.DatabaseUsed, Limit: p.Status.DatabaseLimit,
			})
		}
	}
	if own == nil {
		return false, nil
	}
	// API servers compact as well, but write down before that they do.
	if k.revision > 0 {
		if err := k.client.Compact(ctx, k.endpoint, k.revision); err != nil {
			return true, err
		}
	}
	k.revision = own.Status.Revision
	step := defrag.StepOfHost(list.AnsweredBy, voters)
	if step != k.logged {
		fmt.Fprintln(k.log, "etcd is full:", step)
		k.logged = step
	}
	switch step {
	case defrag.MakeRoom:
		err = k.defragment(ctx, &list, own.Status.Leader)
	case defrag.LiftAlarms:
		// Those of others too: a learner or a removed member cannot lift its own.
		for _, member := range alarms {
			err = errors.Join(err, k.client.LiftNoSpace(ctx, k.endpoint, member))
		}
	}
	return true, err
}

func (k *keeper) defragment(ctx context.Context, list *etcdclient.MemberList, leader facts.MemberID) error {
	if time.Now().Before(k.retryAt) {
		return nil
	}
	self := list.AnsweredBy
	change := etcdclient.Change{Endpoints: []string{k.endpoint}, Judged: list.Judged(), Through: self}
	if other := slices.IndexFunc(list.Members, func(m etcdclient.Member) bool { return m.ID != self && !m.Learner }); leader == self && other >= 0 {
		return k.client.MoveLeader(ctx, change, list.Members[other].ID)
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	err := k.client.Defragment(ctx, change)
	if err == nil || errors.Is(err, etcdclient.ErrDatabaseBeingRead) || errors.Is(err, etcdclient.ErrSetChanged) {
		return err
	}
	k.retryAt = time.Now().Add(rest)
	return fmt.Errorf("%w; the next attempt is in %s", err, rest)
}
