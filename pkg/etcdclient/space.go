package etcdclient

import (
	"context"
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// LiftNoSpace ends alarm NOSPACE of a member, and no other alarm. Errors: those of MemberList.
func (c *Client) LiftNoSpace(ctx context.Context, endpoint string, member facts.MemberID) error {
	return c.writeAt(ctx, endpoint, "disarm the NOSPACE alarm of member "+member.String(), func(ctx context.Context, conn Conn) error {
		return conn.Disarm(ctx, Alarm{Member: member, Kind: AlarmNoSpace})
	})
}

// Compact forgets what was before a revision. It may take as long as ctx. Errors: those of MemberList.
func (c *Client) Compact(ctx context.Context, endpoint string, revision int64) error {
	what := fmt.Sprintf("compact up to revision %d", revision)
	return c.callAt(ctx, endpoint, what, func(ctx context.Context, conn Conn) error { return conn.Compact(ctx, revision) })
}

// OutOfSpace returns the ids that have alarm NOSPACE. An alarm outlives its member, and etcd refuses writes while there is any.
// Errors: those of MemberList.
func (c *Client) OutOfSpace(ctx context.Context, list MemberList) (ids []facts.MemberID, err error) {
	alarms, err := c.alarms(ctx, list)
	if err != nil {
		return nil, fmt.Errorf("read alarms: %w", err)
	}
	for _, a := range alarms {
		if a.Kind == AlarmNoSpace {
			ids = append(ids, a.Member)
		}
	}
	return ids, nil
}
