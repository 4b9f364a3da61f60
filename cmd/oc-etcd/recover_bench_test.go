package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

// BenchmarkRecover has ConfigMaps of 10 KiB: 100 in one namespace, and all others in another. DATABASE_MIB sets the size.
func BenchmarkRecover(b *testing.B) {
	mebibytes, err := strconv.Atoi(os.Getenv("DATABASE_MIB"))
	if err != nil {
		mebibytes = 100
	}
	path := writeConfigMaps(b, mebibytes<<20/(10<<10), 520, 0)
	measure(b, path, "recover -n small --from", "recover -n large --from", "verify")
}

// BenchmarkManyKeys has ConfigMaps of 200 bytes. For diff, every one of them has changed.
func BenchmarkManyKeys(b *testing.B) {
	for _, count := range []int{50_000, 500_000} {
		b.Run(strconv.Itoa(count), func(b *testing.B) {
			path := writeConfigMaps(b, count, 5, 0)
			measure(b, path, "recover -n large cm/"+configMapName(count-1)+" --from", "recover -n large --from")
			measure(b, writeConfigMaps(b, count, 5, 1), "diff "+path)
		})
	}
}

// BenchmarkAwkwardObjects has three versions of each.
func BenchmarkAwkwardObjects(b *testing.B) {
	for name := range awkward("1") {
		h := snapshottest.NewHost(b, b.TempDir(), time.Now().Add(-time.Hour))
		h.BackUp()
		for _, version := range []string{"1", "2", "3"} {
			h.Put(awkwardWidget(name, awkward(version)[name]))
			h.Pass(1)
		}
		measure(b, h.Directory, "history -n shop --diff widget/"+name+" --from", "recover -n shop --revision 3 widget/"+name+" --from")
	}
}

// BenchmarkAwkwardBuiltIns has a ConfigMap of 130 kB in twelve versions, and a NetworkPolicy whose rules take two bytes each.
func BenchmarkAwkwardBuiltIns(b *testing.B) {
	h := snapshottest.NewHost(b, b.TempDir(), time.Now().Add(-time.Hour))
	h.BackUp()
	for version := range 12 {
		var text strings.Builder
		for i := range 9000 {
			fmt.Fprintf(&text, "a%d\n%d=%d\n", i, i, version)
		}
		h.Put(pricesKey, strings.Replace(pricesOf("x"), `"x"`, strconv.Quote(text.String()), 1))
	}
	for version := range 3 {
		encoded, err := runtime.Encode(protobuf.NewSerializer(nil, nil), &networkingv1.NetworkPolicy{
			TypeMeta: metav1.TypeMeta{APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy"}, ObjectMeta: metav1.ObjectMeta{Name: "rules"},
			Spec: networkingv1.NetworkPolicySpec{Ingress: make([]networkingv1.NetworkPolicyIngressRule, 780_000+version)},
		})
		check(b, err)
		h.Put("/kubernetes.io/networkpolicies/shop/rules", string(encoded))
	}
	h.Pass(1)
	for _, name := range []string{"cm/prices", "netpol/rules"} {
		measure(b, h.Directory, "history -n shop --diff "+name+" --from", "recover -n shop --at latest "+name+" --from")
	}
}

func configMapName(i int) string { return fmt.Sprintf("settings-of-an-application-%09d", i) }

// writeConfigMaps returns the path of a snapshot. Its first revisions go to another key.
func writeConfigMaps(b *testing.B, count, lines, firstRevisions int) string {
	path := filepath.Join(b.TempDir(), "db")
	snapshottest.Write(b, path, func(put func(key, value string)) {
		for range firstRevisions {
			put("compact_rev_key", "1")
		}
		for i := range count {
			object := &corev1.ConfigMap{
				TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
				ObjectMeta: metav1.ObjectMeta{Namespace: "large", Name: configMapName(i), UID: types.UID(fmt.Sprintf("%036d", i))},
				Data:       map[string]string{"a": strings.Repeat("a line of the file\n", lines)},
			}
			if i < 100 {
				object.Namespace = "small"
			}
			encoded, err := runtime.Encode(protobuf.NewSerializer(nil, nil), object)
			check(b, err)
			put("/kubernetes.io/configmaps/"+object.Namespace+"/"+object.Name, string(encoded))
		}
	})
	return path
}

// measure runs each command on a snapshot.
func measure(b *testing.B, path string, commands ...string) {
	for _, arguments := range commands {
		b.Run(strings.Split(arguments, " /")[0], func(b *testing.B) {
			var peak int
			var cpu time.Duration
			for b.Loop() {
				plugin := exec.Command(os.Args[0], append(strings.Fields(arguments), path)...)
				plugin.Env = []string{asPlugin + "=1", "TMPDIR=" + b.TempDir()}
				check(b, plugin.Start())
				done := make(chan error)
				go func() { done <- plugin.Wait() }()
				for running := true; running; {
					select {
					case err := <-done:
						check(b, err)
						running = false
					case <-time.After(20 * time.Millisecond):
						peak = max(peak, ownKiB(strconv.Itoa(plugin.Process.Pid)))
					}
				}
				cpu += plugin.ProcessState.UserTime() + plugin.ProcessState.SystemTime()
			}
			if peak > 150<<10 {
				b.Errorf("it took %d MiB", peak>>10)
			}
			b.ReportMetric(float64(peak)/1024, "own-MiB")
			b.ReportMetric(cpu.Seconds()/float64(b.N), "cpu-s/op")
		})
	}
}

var anonymous = regexp.MustCompile(`RssAnon:\s+(\d+)`)

// ownKiB returns the memory of a process and its children, without the mapped files that the kernel can drop.
func ownKiB(pid string) (sum int) {
	status, _ := os.ReadFile("/proc/" + pid + "/status")
	if found := anonymous.FindSubmatch(status); found != nil {
		sum, _ = strconv.Atoi(string(found[1]))
	}
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children")
	for _, list := range lists {
		children, _ := os.ReadFile(list)
		for _, child := range strings.Fields(string(children)) {
			// Until it executes, a child shares the memory of its parent, and has its arguments.
			if arguments, _ := os.ReadFile("/proc/" + child + "/cmdline"); strings.Count(string(arguments), "\x00") == 1 {
				sum += ownKiB(child)
			}
		}
	}
	return sum
}
