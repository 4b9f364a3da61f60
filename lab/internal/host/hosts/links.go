package hosts

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
)

// DamageLink harms the connections that one host makes to the peer port of another. The damage is bound to the two
// names, so it outlasts reboots and new addresses, and the hosts need not exist yet.
func (m *Manager) DamageLink(from, to string, damage network.Damage) (err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.relay == nil && damage != (network.Damage{}) {
		if m.relay, err = network.NewRelay(hostinit.PeerPort); err != nil {
			return err
		}
	}
	damaged := maps.Clone(m.damaged)
	damaged[network.Link{From: m.group(from), To: m.group(to)}] = damage
	return m.filter(damaged)
}

// HealLink undoes DamageLink in both directions.
func (m *Manager) HealLink(one, other string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	a, b, damaged := m.group(one), m.group(other), maps.Clone(m.damaged)
	delete(damaged, network.Link{From: a, To: b})
	delete(damaged, network.Link{From: b, To: a})
	return m.filter(damaged)
}

// group returns the number that marks the cables of the host with that name. The caller holds m.mu.
func (m *Manager) group(name string) uint32 {
	if m.groups[name] == 0 {
		m.groups[name] = uint32(len(m.groups) + 1)
	}
	return m.groups[name]
}

// filter has the bridge damage exactly these links. The caller holds m.mu.
func (m *Manager) filter(damaged map[network.Link]network.Damage) error {
	rules := filepath.Join(m.settings.Folder, "..", "links.nft")
	if err := os.WriteFile(rules, []byte(network.LinkFilter(damaged, hostinit.PeerPort)), 0o644); err != nil {
		return fmt.Errorf("write the bridge's filter: %w", err)
	}
	log, err := os.Create(rules + ".log")
	if err != nil {
		return fmt.Errorf("create the log of nft: %w", err)
	}
	defer log.Close()
	runtime := hostinit.RuntimeOf(m.settings.Programs)
	command := exec.Command(runtime.Find("nft"), "-f", rules)
	command.Env, command.Stderr = runtime.Environment(), log
	started, err := m.settings.Reaper.Start(command)
	if err != nil {
		return err
	}
	if started.ExitCode() != 0 {
		return fmt.Errorf("load the bridge's filter, which needs nftables' bridge family: %s", process.Tail(log.Name(), 5))
	}
	if m.damaged = damaged; m.relay != nil {
		m.relay.Set(damaged)
	}
	return nil
}
