package space

import (
	"context"
	"crypto/tls"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

type fullDisk struct {
	etcdclient.Conn
	attempts *int
}

func (d fullDisk) Defragment(context.Context) error {
	*d.attempts++
	return syscall.ENOSPC
}

func TestAHostRestsAfterADefragmentationThatFailed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		etcd, attempts := etcdclienttest.New(t, etcdclienttest.Options{}), 0
		client := etcdclient.New(etcdclient.Config{TLS: etcd.TLS(), Dial: func(urls []string, credentials func() (*tls.Config, error)) (etcdclient.Conn, error) {
			c, err := etcd.Dial(urls, credentials)
			return fullDisk{c, &attempts}, err
		}})
		defer client.Close()
		k := &keeper{client: client, endpoint: etcd.Endpoints()[0]}
		list, err := client.MemberList(t.Context(), []string{k.endpoint})
		if err != nil {
			t.Fatal(err)
		}
		for range 2 * rest / hurry {
			_ = k.defragment(t.Context(), &list, 0)
			time.Sleep(hurry)
		}
		if attempts != 2 {
			t.Errorf("%d attempts, want 2", attempts)
		}
	})
}
