package hosts

import (
	"fmt"
	"net/netip"
	"time"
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
