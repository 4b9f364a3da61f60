//go:build integration

package etcd

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

// setObjects writes keys below /kubernetes.io. An empty value deletes its key.
func (c *cluster) setObjects(t *testing.T, h *host, values map[string]string) {
	t.Helper()
	for keys := range slices.Chunk(slices.Sorted(maps.Keys(values)), 100) {
		var changes []*pb.RequestOp
		for _, name := range keys {
			key, change := []byte("/kubernetes.io/"+name), &pb.RequestOp{}
			change.Request = &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: key, Value: []byte(values[name])}}
			if values[name] == "" {
				change.Request = &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: &pb.DeleteRangeRequest{Key: key}}
			}
			changes = append(changes, change)
		}
		c.eventually(t, "objects are written", func(*etcdclient.Client) error {
			return c.at(t, h, func(conn *grpc.ClientConn) error {
				_, err := pb.NewKVClient(conn).Txn(t.Context(), &pb.TxnRequest{Success: changes})
				return err
			})
		})
	}
}

func (c *cluster) objectsAt(t *testing.T, h *host) map[string]string {
	t.Helper()
	values := map[string]string{}
	must(t, c.at(t, h, func(conn *grpc.ClientConn) error {
		answer, err := pb.NewKVClient(conn).Range(t.Context(), &pb.RangeRequest{Key: []byte("/"), RangeEnd: []byte("0")})
		for _, kv := range answer.GetKvs() {
			values[strings.TrimPrefix(string(kv.Key), "/kubernetes.io/")] = string(kv.Value)
		}
		return err
	}))
	return values
}

// plannedEffects maps each object in the table of a plan to what would happen to it.
func plannedEffects(plan string) map[string]string {
	effects := map[string]string{}
	for _, row := range regexp.MustCompile(`(?m)^  (vanish|return|reset) +(\S+) +(\S+) +\d+ +(.*)$`).FindAllStringSubmatch(plan, -1) {
		for name := range strings.SplitSeq(row[4], ", ") {
			effects[strings.Replace(row[2]+"/"+row[3]+"/"+name, "/-/", "/", 1)] = row[1]
		}
	}
	return effects
}

func TestThePlanEqualsTheDifferenceThatTheRestoreMakes(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h := c.hosts[0]
	// More than one page of keys.
	objects := map[string]string{"persistentvolumes/old": "1", "secrets/shop/edited": "1", "secrets/shop/again": "1", "secrets/shop/gone": "1"}
	for i := range 2500 {
		objects[fmt.Sprintf("configmaps/shop/%04d", i)] = "1"
	}
	c.setObjects(t, h, objects)
	c.setObjects(t, h, map[string]string{"secrets/shop/gone": ""})
	config := c.restoreOn(t, h, c.backUp(t, h))
	c.setObjects(t, h, map[string]string{
		"persistentvolumes/old": "", "persistentvolumes/new": "2", "secrets/shop/edited": "2", "secrets/shop/again": "",
		"pods/shop/brief": "2", "configmaps/shop/1999": "", "configmaps/shop/2000": "2",
	})
	c.setObjects(t, h, map[string]string{"secrets/shop/again": "3", "pods/shop/brief": "", "secrets/shop/gone": "3"})

	for _, undo := range []bool{false, true} {
		var plan strings.Builder
		if config.Out, config.Undo = &plan, undo; undo {
			config.Backup = ""
		}
		before := c.objectsAt(t, h)
		must(t, restore.Run(t.Context(), config))
		after, made := c.objectsAt(t, h), map[string]string{}
		for _, key := range slices.Concat(slices.Collect(maps.Keys(before)), slices.Collect(maps.Keys(after))) {
			switch {
			case after[key] == "":
				made[key] = "vanish"
			case before[key] == "":
				made[key] = "return"
			case before[key] != after[key]:
				made[key] = "reset"
			}
		}
		if diff := cmp.Diff(made, plannedEffects(plan.String())); diff != "" || len(made) != 7 {
			t.Errorf("undo %t: %d changes (-made +planned):\n%s\n%s", undo, len(made), diff, &plan)
		}
	}
}

func TestThePlanReadsTheDatabaseIfEtcdDoesNotServeAndNeverBlocksTheRestore(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 2)
	h, other := c.hosts[0], c.hosts[1]
	c.setObjects(t, h, map[string]string{"secrets/shop/old": "1"})
	config := c.restoreOn(t, h, c.backUp(t, h))
	c.setObjects(t, h, map[string]string{"secrets/shop/new": "2"})
	// A snapshot makes etcd commit its database.
	c.backUp(t, h)
	config.Lost = []string{other.name}
	plan := func() string {
		var out strings.Builder
		config.Out = &out
		must(t, restore.Run(t.Context(), config))
		return out.String()
	}
	other.process.Kill()
	h.process.Kill()

	// As a member does that waits for quorum.
	path := filepath.Join(h.data(), "member", "snap", "db")
	unlock := lockDatabase(t, path)
	config.DryRun = true
	if got := plan(); !maps.Equal(plannedEffects(got), map[string]string{"secrets/shop/new": "vanish"}) {
		t.Errorf("with a locked database:\n%s", got)
	}
	unlock()

	must(t, os.WriteFile(path, bytes.Repeat([]byte{0xff}, 1<<16), 0o600))
	config.DryRun = false
	if got := plan(); !strings.Contains(got, "not listed: read db: the database is damaged") || len(c.objectsAt(t, h)) != 1 {
		t.Errorf("with a damaged database:\n%s", got)
	}
}

func lockDatabase(t *testing.T, path string) (unlock func()) {
	t.Helper()
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoFreelistSync: true})
	must(t, err)
	return func() { must(t, db.Close()) }
}
