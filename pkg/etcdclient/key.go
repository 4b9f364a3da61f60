package etcdclient

import (
	"context"
	"errors"
	"fmt"
)

// ReadKey returns the value of a key; empty if there is none. Errors: those of MemberList.
func (c *Client) ReadKey(ctx context.Context, endpoint, key string) (string, error) {
	value, err := c.get(ctx, []string{endpoint}, key)
	if err != nil {
		return "", fmt.Errorf("read key %s: %w", key, err)
	}
	return value, nil
}

// WriteKey writes a key of a cluster that no other client writes to.
func (c *Client) WriteKey(ctx context.Context, endpoint, key, value string) error {
	return c.writeAt(ctx, endpoint, "write key "+key, func(ctx context.Context, conn Conn) error { return conn.Put(ctx, key, value) })
}

// DeleteKey deletes a key of a cluster that no other client writes to.
func (c *Client) DeleteKey(ctx context.Context, endpoint, key string) error {
	return c.writeAt(ctx, endpoint, "delete key "+key, func(ctx context.Context, conn Conn) error {
		// Conn is released, so it gets no new method.
		if member, ok := conn.(*etcdConn); ok {
			return member.Delete(ctx, key)
		}
		return errors.ErrUnsupported
	})
}

// get returns the value of a key from the first endpoint that answers.
func (c *Client) get(ctx context.Context, endpoints []string, key string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	return firstAnswer(ctx, c, oneEach(endpoints), func(ctx context.Context, conn Conn) (string, error) { return conn.Get(ctx, key) })
}
