package scenario

import (
	"strings"
	"testing"
	"time"
)

func TestFieldsOfAHostStepChooseItsAct(t *testing.T) {
	for step, want := range map[string]string{
		"pause: {host: a, process: etcd}":        "pause-etcd a",
		"resume: {host: a, process: etcd}":       "resume-etcd a",
		"kill: {host: a, process: etcd}":         "kill-etcd a",
		"slow: {host: a, process: etcd}":         "slow-etcd a",
		"partition: {host: a, from: peers}":      "partition-peers a",
		"heal: {host: a, from: peers}":           "heal-peers a",
		"cut-link: {host: a, peer: b}":           "cut-link a b",
		"cut-link-to: {host: a}":                 "cut-link-to needs a peer",
		"heal-link: {host: a, peer: a}":          "heal-link needs a peer",
		"pause: {host: a, peer: b}":              "pause takes no peer",
		"terminate: {host: a, if-drained: true}": "if a is drained: terminate",
		"kill: {host: a}":                        "process is missing",
		"pause: {host: a, process: kubelet}":     "the only process",
		"terminate: {host: a, process: etcd}":    "process can only be given",
		"partition: {host: a, from: api}":        "from must be peers",
		"pause: {host: a, from: peers}":          "from can only be given",
		"pause: {host: a, stop: 1s, every: 2s}":  "stop and every can only be given",
		"slow: {host: a, stop: 1s}":              "stop (1s) must be shorter than every (200ms)",
	} {
		s, err := Parse("f", []byte("name: s\nsteps:\n- "+step), 1)
		if err != nil && !strings.Contains(err.Error(), want) || err == nil && s.Steps[0].String() != want {
			t.Errorf("%s: got %+v, %v, want %q", step, s, err, want)
		}
	}
	s, err := Parse("f", []byte("name: s\nsteps:\n- slow: {host: a, stop: 1s, every: 3s}"), 1)
	if want := (Host{Host: "a", Stop: Duration(time.Second), Every: Duration(3 * time.Second)}); err != nil || *s.Steps[0].Action.(*Host) != want {
		t.Errorf("got %+v, %v", s, err)
	}
}
