//go:build integration

package etcd

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

// A release of etcd that renames a metric would silence an alert. test/manifests asks the same about the operator's own.
func TestMembersExposeWhatMonitoringNames(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("../../../manifests/0000_90_*")
	if err != nil {
		t.Fatal(err)
	}
	var named []string
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		named = append(named, regexp.MustCompile(`\b(etcd|grpc|process)_\w+`).FindAllString(string(content), -1)...)
	}
	slices.Sort(named)
	if named = slices.Compact(named); len(named) < 10 {
		t.Fatalf("monitoring names only %v", named)
	}
	c := start(t, etcdclienttest.Options{Voters: 2})
	c.Write(t, 1)
	// Members measure the way to each other for the first time after 5 s.
	c.eventually(t, "all metrics are exposed", func(*etcdclient.Client) error {
		answer, err := http.Get(c.hosts[0].healthURL() + "/metrics")
		if err != nil {
			return err
		}
		defer answer.Body.Close()
		exposed, err := io.ReadAll(answer.Body)
		if err != nil {
			return err
		}
		if missing := slices.DeleteFunc(slices.Clone(named), func(name string) bool {
			return regexp.MustCompile(`\b` + name + `\b`).Match(exposed)
		}); len(missing) > 0 {
			return fmt.Errorf("monitoring names what etcd does not expose: %v", missing)
		}
		return nil
	})
}
