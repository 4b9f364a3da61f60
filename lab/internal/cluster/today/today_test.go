package today

import (
	"encoding/base64"
	"encoding/json"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
)

func TestThatOperatorAcceptsWhatTheLabMakesInItsName(t *testing.T) {
	address := netip.MustParseAddr("192.0.2.1")
	host := &hosts.Host{Spec: hosts.Spec{Name: "master-0"}, Addresses: []netip.Addr{address}, Address: address}
	etcd, err := New([]*hosts.Host{host})
	if err != nil {
		t.Fatal(err)
	}
	var pod corev1.Pod
	if err := yaml.UnmarshalStrict([]byte(etcd.pod), &pod); err != nil {
		t.Fatal(err)
	}
	nodes := []node{{"master-0", address.String()}}
	judge := func(now time.Time, edit func(name string, data map[string]any)) []string {
		t.Helper()
		var items []any
		for _, o := range etcd.Objects(map[string]string{"1": address.String()}) {
			if o.GetNamespace() != namespace {
				continue
			}
			o = o.DeepCopy()
			if texts, is := o.Object["stringData"].(map[string]any); is {
				data := map[string]any{}
				for key, text := range texts {
					data[key] = base64.StdEncoding.EncodeToString([]byte(text.(string)))
				}
				o.Object["data"] = data
			}
			edit(o.GetName(), o.Object["data"].(map[string]any))
			items = append(items, o.Object)
		}
		text, err := json.Marshal(map[string]any{"items": items})
		if err != nil {
			t.Fatal(err)
		}
		found, err := wouldIssue(strings.NewReader(string(text)), nodes, now)
		if err != nil {
			t.Fatal(err)
		}
		return found
	}
	now := time.Now()
	if found := judge(now, func(string, map[string]any) {}); len(found) > 0 {
		t.Errorf("it would not: %q", found)
	}
	for what, test := range map[string]struct {
		at   time.Time
		edit func(name string, data map[string]any)
		want string
	}{
		"after four years": {now.Add(life / 5 * 4).Add(time.Hour), func(string, map[string]any) {}, "signer etcd-signer would be another one"},
		"without a key of a member in etcd-all-certs": {now, func(name string, data map[string]any) {
			if name == "etcd-all-certs" {
				delete(data, "etcd-serving-master-0.key")
			}
		}, "etcd-all-certs has another etcd-serving-master-0.key"},
		"without a certificate": {now, func(name string, data map[string]any) {
			if name == "etcd-client" {
				delete(data, "tls.crt")
			}
		}, "certificate etcd-client would be another one"},
	} {
		if found := judge(test.at, test.edit); !slices.ContainsFunc(found, func(f string) bool { return strings.Contains(f, test.want) }) {
			t.Errorf("%s: %q", what, found)
		}
	}
}
