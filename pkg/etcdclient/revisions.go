package etcdclient

import (
	"cmp"
	"context"
	"errors"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// keysPerPage bounds the member's memory: it loads the values of a page although it sends none.
const keysPerPage = 2000

// EachKey visits every key that one member has at one moment, with the revision of its last change. It needs no quorum.
// Only a real etcd can answer it.
func (c *Client) EachKey(ctx context.Context, endpoint string, visit func(key string, revision int64)) error {
	return c.callAt(ctx, endpoint, "list the keys of "+endpoint, func(ctx context.Context, conn Conn) error {
		member, ok := conn.(*etcdConn)
		if !ok {
			return errors.ErrUnsupported
		}
		var revision int64
		for from := "\x00"; ; {
			page, err := member.client.Get(ctx, from, clientv3.WithFromKey(), clientv3.WithKeysOnly(),
				clientv3.WithLimit(keysPerPage), clientv3.WithRev(revision), clientv3.WithSerializable())
			if err != nil {
				return err
			}
			revision = cmp.Or(revision, page.Header.Revision)
			for _, kv := range page.Kvs {
				visit(string(kv.Key), kv.ModRevision)
				from = string(kv.Key) + "\x00"
			}
			if !page.More {
				return nil
			}
		}
	})
}
