package etcdclient

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// replacedKey has the ids of the clusters whose place this one has taken, in hexadecimal. API servers keep nothing there.
const replacedKey = "etcd.openshift.io/replaced-clusters"

// Replaced returns the ids of the clusters whose place this one has taken (rule R17.1), from the first of endpoints that reports
// them. Errors: those of MemberList.
func (c *Client) Replaced(ctx context.Context, endpoints []string) ([]uint64, error) {
	text, err := c.get(ctx, endpoints, replacedKey)
	if err != nil {
		return nil, fmt.Errorf("read the list of replaced clusters: %w", err)
	}
	var ids []uint64
	for word := range strings.FieldsSeq(text) {
		id, err := names.ParseID(word)
		if err != nil {
			return nil, fmt.Errorf("read the list of replaced clusters: %w", err)
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// Disarm ends all alarms of the cluster that answers at an endpoint. Errors: those of MemberList.
func (c *Client) Disarm(ctx context.Context, endpoint string) error {
	return c.writeAt(ctx, endpoint, "disarm alarms", func(ctx context.Context, conn Conn) error { return conn.Disarm(ctx, Alarm{}) })
}

// AddReplaced adds ids to those of Replaced. The cluster has one member, and nobody else writes to it.
func (c *Client) AddReplaced(ctx context.Context, endpoint string, ids []uint64) error {
	known, err := c.Replaced(ctx, []string{endpoint})
	if err != nil {
		return err
	}
	all := slices.Concat(known, ids)
	slices.Sort(all)
	var words []string
	for _, id := range slices.Compact(all) {
		words = append(words, strconv.FormatUint(id, 16))
	}
	return c.writeAt(ctx, endpoint, "write the list of replaced clusters", func(ctx context.Context, conn Conn) error {
		return conn.Put(ctx, replacedKey, strings.Join(words, " "))
	})
}
