package etcdclient

import (
	"fmt"
	"strings"
	"testing"
)

func TestWorkIsReadFromMetrics(t *testing.T) {
	const other = `grpc_server_started_total{grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"} 9` + "\n"
	started := func(n int) string {
		return fmt.Sprintf(`grpc_server_started_total{grpc_method="Snapshot",grpc_service="etcdserverpb.Maintenance",grpc_type="server_stream"} %d`+"\n", n)
	}
	handled := func(code string, n int) string {
		return fmt.Sprintf(`grpc_server_handled_total{grpc_code=%q,grpc_method="Snapshot",grpc_service="etcdserverpb.Maintenance",grpc_type="server_stream"} %d`+"\n", code, n)
	}
	for name, test := range map[string]struct {
		metrics string
		want    Activity
		fails   bool
	}{
		"none since etcd started":            {metrics: other + started(0) + handled("OK", 0)},
		"all have ended, one with an error":  {metrics: handled("OK", 2) + handled("Canceled", 1) + other + started(3)},
		"one goes on":                        {metrics: started(3) + handled("OK", 2), want: Activity{Reading: true}},
		"a comparison":                       {metrics: strings.ReplaceAll(started(1), "Snapshot", "HashKV"), want: Activity{Reading: true}},
		"a defragmentation":                  {metrics: strings.ReplaceAll(started(1), "Snapshot", "Defragment"), want: Activity{Defragmenting: true}},
		"counters with a type":               {metrics: "# TYPE grpc_server_started_total counter\n" + started(1), want: Activity{Reading: true}},
		"a million, as Prometheus writes it": {metrics: strings.ReplaceAll(started(7), " 7", " 1e+06") + handled("OK", 999999), want: Activity{Reading: true}},
		"the answer is cut off":              {metrics: started(3) + handled("OK", 3)[:40], fails: true},
		"the metrics do not show it":         {metrics: other, fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := readActivity(strings.NewReader(test.metrics))
			if got != test.want || (err != nil) != test.fails {
				t.Errorf("got %+v, %v", got, err)
			}
		})
	}
}
