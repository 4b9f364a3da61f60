package hosts

import (
	"fmt"
	"net/netip"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
)

// NewAddress gives a host addresses that no host has had. One that runs is powered off for that, and on again.
func (m *Manager) NewAddress(h *Host) error {
	state, _ := h.Condition()
	if err := h.Terminate(); err != nil {
		return err
	}
	if err := m.readdress(h); err != nil {
		return fmt.Errorf("give %s a new address: %w", h.Name, err)
	}
	if state == Off {
		return nil
	}
	return h.Start()
}

// AddAddress gives a running host new addresses and restarts its kubelet with them. The old ones work until it reboots.
func (m *Manager) AddAddress(h *Host) error {
	return h.whileOn("add an address to", func() error {
		if err := m.readdress(h); err != nil {
			return err
		}
		return h.command(hostinit.AddAddresses(h.prefixes()))
	})
}

// prefixes are the host's addresses with the masks of their networks.
func (h *Host) prefixes() []netip.Prefix {
	var prefixes []netip.Prefix
	for i, network := range h.settings.Networks {
		prefixes = append(prefixes, netip.PrefixFrom(h.Addresses[i], network.Bits()))
	}
	return prefixes
}

func (m *Manager) readdress(h *Host) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	var addresses []netip.Addr
	for _, network := range m.settings.Networks {
		address, err := m.nextAddress(network)
		if err != nil {
			return err
		}
		addresses, m.used[address] = append(addresses, address), true
	}
	h.Addresses, h.Address = addresses, addresses[0]
	if err := h.write("/etc/hosts", []byte(h.hostsFile()), 0o644); err != nil {
		return err
	}
	return h.furnishKubelet(time.Now())
}

func (h *Host) hostsFile() string {
	return "127.0.0.1 localhost\n" + h.Address.String() + " " + h.Name + "\n"
}
