package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The test is the program when it is called like it.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == etcdctl {
		main()
	}
	os.Exit(m.Run())
}

func TestEtcdctlKnowsThePresentMembers(t *testing.T) {
	host, image := t.TempDir(), t.TempDir()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	program, err := os.ReadFile(self)
	if err != nil {
		t.Fatal(err)
	}
	bin := filepath.Join(host, "bin")
	if err := os.Mkdir(bin, 0o700); err != nil {
		t.Fatal(err)
	}
	for path, content := range map[string]string{
		filepath.Join(bin, "etcd-member"):   string(program),
		filepath.Join(image, etcdctl):       "#!/bin/sh\necho $ETCDCTL_ENDPOINTS $*\n",
		filepath.Join(host, "cluster.json"): `{"endpoints":["https://192.0.2.1:2379","https://192.0.2.2:2379"]}`,
	} {
		if err := os.WriteFile(path, []byte(content), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink("etcd-member", filepath.Join(bin, etcdctl)); err != nil {
		t.Fatal(err)
	}
	const members = "https://192.0.2.1:2379,https://192.0.2.2:2379"
	for name, test := range map[string]struct {
		path      string
		arguments []string
		variable  string
		want      string
	}{
		"without endpoints":               {image, []string{"endpoint", "status"}, "", members + " endpoint status"},
		"a defragmentation":               {image, []string{"--command-timeout", "30s", "defrag"}, "", local + " --command-timeout 30s defrag"},
		"a snapshot":                      {image, []string{"snapshot", "save", "x"}, "", local + " snapshot save x"},
		"with endpoints as a flag":        {image, []string{"--endpoints", "x", "defrag"}, "", "--endpoints x defrag"},
		"with endpoints in a variable":    {image, []string{"defrag"}, "https://192.0.2.9:2379", "https://192.0.2.9:2379 defrag"},
		"where there is no other etcdctl": {bin, nil, "", "there is no other etcdctl in PATH"},
	} {
		command := exec.Command(filepath.Join(bin, etcdctl), test.arguments...)
		command.Env = []string{"PATH=" + bin + ":" + test.path, endpointsName + "=" + test.variable}
		output, err := command.CombinedOutput()
		if got := strings.TrimSpace(string(output)); got != test.want || (err != nil) != (test.path == bin) {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, test.want)
		}
	}
}
