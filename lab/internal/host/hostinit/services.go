package hostinit

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
)

// proxyCommand is kube-proxy. It leaves the settings of connection tracking alone: some belong to the whole machine.
func (r Runtime) proxyCommand() *exec.Cmd {
	command := exec.Command(filepath.Join(programsDir, "kubernetes"), "kube-proxy", "--kubeconfig="+Kubeconfig, "--proxy-mode=nftables",
		"--conntrack-max-per-core=0", "--conntrack-tcp-timeout-established=0", "--conntrack-tcp-timeout-close-wait=0", "--oom-score-adj=0")
	command.Env = r.Environment()
	return command
}

// followPacketFilter loads PacketFilter whenever the lab has changed it.
func (r Runtime) followPacketFilter(reaper *process.Reaper) {
	var loaded []byte
	for range time.Tick(200 * time.Millisecond) {
		rules, err := os.ReadFile(PacketFilter)
		if err != nil || bytes.Equal(rules, loaded) {
			continue
		}
		loaded = rules
		command := exec.Command(r.Find("nft"), "-f", PacketFilter)
		command.Env, command.Stderr = r.Environment(), os.Stderr
		if started, err := reaper.Start(command); err != nil || started.ExitCode() != 0 {
			// A host that enforces nothing would prove nothing.
			fmt.Fprintln(os.Stderr, "the host stops, because nft could not load the NetworkPolicies:", err)
			os.Exit(1)
		}
	}
}
