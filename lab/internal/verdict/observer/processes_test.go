package observer

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

func TestEachEtcdIsFoundWithItsMemberAndItsStart(t *testing.T) {
	proc := t.TempDir()
	const rest = " S 1 1 1 0 -1 4194560 1 0 0 0 5 6 0 0 20 0 9 0 "
	for pid, texts := range map[string][3]string{
		"17":   {"etcd\x00--logger=zap\x00", "A=1\x00ETCD_NAME=b\x00B=2\x00", "17 (etcd)" + rest + "4711 1 2"},
		"9":    {"/usr/bin/etcd\x00", "ETCD_NAME=a\x00", "9 (a ) b)" + rest + "12 1 2"},
		"10":   {"etcd\x00--name=private\x00", "NOT_ETCD_NAME=a\x00", "10 (etcd)" + rest + "1 1 2"},
		"11":   {"etcd-member\x00start\x00--\x00etcd\x00", "ETCD_NAME=c\x00", "11 (etcd-member)" + rest + "1 1 2"},
		"12":   {"etcd\x00", "ETCD_NAME=d\x00", "12 (etcd) S 1"},
		"14":   {"etcd\x00", "ETCD_NAME=try\x00ETCD_ADVERTISE_CLIENT_URLS=https://127.0.0.1:4711\x00", "14 (etcd)" + rest + "1 1 2"},
		"15":   {"etcd\x00", "ETCD_NAME=a\x00ETCD_ADVERTISE_CLIENT_URLS=https://127.0.0.2:2379\x00", "15 (etcd)" + rest + "1 1 2"},
		"16":   {"etcd\x00--listen-client-urls=https://127.0.0.1:4711\x00", "ETCD_NAME=b\x00", "16 (etcd)" + rest + "1 1 2"},
		"13":   {"", "", "13 (kworker)" + rest + "1 1 2"},
		"self": {"etcd\x00", "ETCD_NAME=e\x00", "14 (etcd)" + rest + "1 1 2"},
	} {
		folder := filepath.Join(proc, pid)
		if err := os.Mkdir(folder, 0o700); err != nil {
			t.Fatal(err)
		}
		for name, text := range map[string]string{"cmdline": texts[0], "environ": texts[1], "stat": texts[2]} {
			if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	want := []facts.Process{{Member: "a", PID: 9, Began: 12}, {Member: "b", PID: 17, Began: 4711}}
	if diff := cmp.Diff(want, processes(proc)); diff != "" {
		t.Errorf("processes (-want +got):\n%s", diff)
	}
}
