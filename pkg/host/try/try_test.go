package try

import (
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func TestTheReasonIsEtcdsOwn(t *testing.T) {
	const running = `{"level":"info","ts":"2026-01-01T00:00:00Z","msg":"Running: ","args":["etcd"]}` + "\n"
	for name, test := range map[string]struct{ output, want string }{
		"a flag that etcd does not have": {"flag provided but not defined: -foo\nUsage:\n\n  etcd [flags]\n", "flag provided but not defined: -foo"},
		"flags that exclude each other (P12)": {running + `{"level":"warn","msg":"failed to verify flags","error":"cipher suites cannot be configured when only TLS1.3 is enabled"}`,
			"failed to verify flags: cipher suites cannot be configured when only TLS1.3 is enabled"},
		"a flag that is also a variable": {`{"level":"fatal","msg":"conflicting environment variable","environment-variable":"ETCD_NAME","stacktrace":"x"}`,
			"conflicting environment variable: ETCD_NAME"},
		"the last of several": {`{"level":"warn","msg":"a","error":"b"}` + "\n" + running + `{"level":"fatal","msg":"discovery failed","error":"no certificate"}` + "\npanic: x\n",
			"discovery failed: no certificate"},
		"none": {running, "it gave no reason"},
	} {
		t.Run(name, func(t *testing.T) {
			file := t.TempDir() + "/output"
			if err := os.WriteFile(file, []byte(test.output), 0o600); err != nil {
				t.Fatal(err)
			}
			err := Run(t.Context(), Config{Command: []string{"sh", "-c", `cat "$0"; exit 1`, file}, Patience: time.Minute, Log: io.Discard})
			if err == nil || !strings.Contains(err.Error(), test.want+" (exit status 1)") {
				t.Errorf("got %v, want %q", err, test.want)
			}
		})
	}
}

// P13
func TestAnImageThatCannotRunEtcdIsNoSuccess(t *testing.T) {
	for name, test := range map[string]struct {
		command  []string
		patience time.Duration
		want     string
	}{
		"it ends at once":   {[]string{"true"}, time.Minute, "it gave no reason (exit status 0)"},
		"it has no etcd":    {[]string{"/nonexistent/etcd"}, time.Minute, "/nonexistent/etcd"},
		"etcd never serves": {[]string{"sh", "-c", "exec sleep 60"}, time.Millisecond, "it does not serve after 1ms"},
		"something that etcd has started outlives it": {[]string{"sh", "-c", "sleep 60"}, time.Millisecond, "it does not serve after 1ms"},
	} {
		began := time.Now()
		if err := Run(t.Context(), Config{Command: test.command, Patience: test.patience, Log: io.Discard}); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %q", name, err, test.want)
		}
		if took := time.Since(began); took > 30*time.Second {
			t.Errorf("%s: it took %s", name, took)
		}
	}
}

func TestOnlyWhereEtcdListensAndWhoItIsDiffers(t *testing.T) {
	given := []string{"--listen-client-urls=https://0.0.0.0:2379", "--client-cert-auth"}
	flags, variables := alone(given, []string{"ETCD_MAX_LEARNERS=8"}, "/tmp/x", []string{"a:1", "b:2", "c:3"})
	if diff := cmp.Diff(append(given, "--listen-metrics-urls=http://a:1", "--listen-client-urls=https://b:2", "--listen-peer-urls=https://c:3"), flags); diff != "" {
		t.Error(diff)
	}
	want := []string{
		"ETCD_MAX_LEARNERS=8", "ETCD_NAME=try", "ETCD_DATA_DIR=/tmp/x", "ETCD_INITIAL_CLUSTER=try=https://c:3", "ETCD_INITIAL_CLUSTER_STATE=new",
		"ETCD_INITIAL_ADVERTISE_PEER_URLS=https://c:3", "ETCD_ADVERTISE_CLIENT_URLS=https://b:2",
	}
	if diff := cmp.Diff(want, variables); diff != "" {
		t.Error(diff)
	}
}

// R15.7
func TestAnEtcdThatMustNotFollowIsNotStarted(t *testing.T) {
	etcd := t.TempDir() + "/etcd"
	if err := os.WriteFile(etcd, []byte("#!/bin/sh\ntest \"$1\" = --version || exec echo started\necho 'etcd Version: 3.6.4'\necho 'Git SHA: x'\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	for runs, want := range map[string]string{
		"3.5.21": "cannot change to etcd 3.6.4 while a member runs 3.5.21: etcd upgrades one minor version at a time, and never downgrades. First install a release with the latest patch version of etcd 3.5.26",
		"3.5.26": "started", "3.6.4": "started", "": "started",
	} {
		err := Run(t.Context(), Config{Command: []string{etcd, "--flag"}, Runs: rollout.Running{Oldest: runs}, Patience: time.Minute, Log: io.Discard})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("after %q: got %v, want %q", runs, err, want)
		}
	}
}

func TestAnIgnoredPromotionIsNotWhyEtcdEnded(t *testing.T) {
	const output = `{"level":"error","msg":"Validation on configuration change failed","error":"can only promote a learner member"}
panic: page 7 is damaged
`
	if got := reasonIn([]byte(output)); got != "panic: page 7 is damaged" {
		t.Errorf("got %q", got)
	}
}
