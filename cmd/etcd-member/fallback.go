package main

import (
	"context"
	"log/slog"

	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
)

// running is the binary of this process, also after an installer has replaced its file.
const running = "/proc/self/exe"

// noteStarted and noteHeld tell the command of container etcd that this build needs no fallback (rule R13.11). etcd starts
// without these records too.
func noteStarted(ctx context.Context, host string) {
	if err := install.NoteStarted(ctx, host, running); err != nil {
		slog.Warn("cannot record that this build has started etcd", "error", err)
	}
}

func noteHeld(host string) {
	if err := install.NoteHeld(host); err != nil {
		slog.Warn("the next start may use the previous build", "error", err)
	}
}
