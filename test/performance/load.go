package main

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/hex"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

const (
	writesPerSecond, writers = 240, 24
	valueBytes               = 10_000
	probeInterval            = 100 * time.Millisecond
)

type voter struct {
	name, url string
	conn      *grpc.ClientConn
}

// connect returns the members of the cluster at a client URL.
func connect(endpoint string, config *tls.Config) (voters []voter) {
	dial := func(url string) *grpc.ClientConn {
		quick := backoff.Config{BaseDelay: probeInterval, Multiplier: 1, MaxDelay: probeInterval}
		return must(grpc.NewClient(strings.TrimPrefix(url, "https://"), grpc.WithTransportCredentials(credentials.NewTLS(config)),
			grpc.WithNoProxy(), grpc.WithConnectParams(grpc.ConnectParams{Backoff: quick, MinConnectTimeout: time.Minute})))
	}
	conn := dial(endpoint)
	defer conn.Close()
	for _, m := range must(pb.NewClusterClient(conn).MemberList(context.Background(), &pb.MemberListRequest{Linearizable: true})).Members {
		voters = append(voters, voter{m.Name, m.ClientURLs[0], dial(m.ClientURLs[0])})
	}
	return voters
}

func (v voter) status() *pb.StatusResponse {
	return must(pb.NewMaintenanceClient(v.conn).Status(context.Background(), &pb.StatusRequest{}))
}

// count sums a counter of some members.
func count(voters []voter, config *tls.Config, metric string) (sum int) {
	for _, v := range voters {
		for line := range strings.Lines(string(must(etcdclient.GetAs(context.Background(), v.url+"/metrics", config, io.ReadAll)))) {
			if strings.HasPrefix(line, metric+"{") {
				sum += must(strconv.Atoi(strings.Fields(line)[1]))
			}
		}
	}
	return sum
}

// put has a value that compresses to half its size.
func put(key int) *pb.PutRequest {
	random := make([]byte, valueBytes/2)
	must(rand.Read(random))
	return &pb.PutRequest{Key: fmt.Appendf(nil, "filling/%08d", key), Value: hex.AppendEncode(nil, random)}
}

// fill writes in large transactions, and then pushes those out of the log that members keep in memory.
func fill(v voter, megabytes int) {
	const batch, logEntries = 100, 50_500
	kv := pb.NewKVClient(v.conn)
	write := func(txn *pb.TxnRequest) {
		retry(time.Second, func() error { _, err := kv.Txn(context.Background(), txn); return err })
	}
	for key := 0; v.status().DbSize < int64(megabytes)*1e6; {
		var txn pb.TxnRequest
		for ; len(txn.Success) < batch; key++ {
			txn.Success = append(txn.Success, &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put(key)}})
		}
		write(&txn)
	}
	small := &pb.TxnRequest{Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: []byte("small")}}}}}
	var all sync.WaitGroup
	for range batch {
		all.Go(func() {
			for range logEntries / batch {
				write(small)
			}
		})
	}
	all.Wait()
}

type loadResult struct {
	// gaps has, for each voter, how long it went without a linearizable read; the longest times first.
	gaps   [][]time.Duration
	writes int64
	took   time.Duration
}

// underLoad writes to some voters, and probes them, while work runs.
func underLoad(voters []voter, work func()) loadResult {
	ctx, stop := context.WithCancel(context.Background())
	result, began := loadResult{gaps: make([][]time.Duration, len(voters))}, time.Now()
	var all sync.WaitGroup
	var writes atomic.Int64
	for i := range writers {
		all.Go(func() {
			time.Sleep(time.Duration(i) * time.Second / writesPerSecond)
			through := i
			for tick := time.Tick(writers * time.Second / writesPerSecond); ctx.Err() == nil; <-tick {
				limited, cancel := context.WithTimeout(ctx, 2*time.Second)
				if _, err := pb.NewKVClient(voters[through%len(voters)].conn).Put(limited, put(int(writes.Load()))); err == nil {
					writes.Add(1)
				} else {
					through++
				}
				cancel()
			}
		})
	}
	for i, v := range voters {
		all.Go(func() { result.gaps[i] = v.probe(ctx) })
	}
	work()
	time.Sleep(time.Second)
	stop()
	all.Wait()
	result.writes, result.took = writes.Load(), time.Since(began)
	return result
}

func (v voter) probe(ctx context.Context) (gaps []time.Duration) {
	for ; ctx.Err() == nil; time.Sleep(probeInterval) {
		began := time.Now()
		retry(probeInterval, func() error {
			ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
			defer cancel()
			_, err := pb.NewKVClient(v.conn).Range(ctx, &pb.RangeRequest{Key: []byte("small")})
			return err
		})
		if gaps = append(gaps, time.Since(began)); time.Since(began) > time.Second {
			say(fmt.Sprintf("%s did not answer for %.1f s", v.name, time.Since(began).Seconds()))
		}
	}
	slices.Sort(gaps)
	slices.Reverse(gaps)
	return gaps
}
