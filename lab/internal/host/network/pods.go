package network

import (
	"errors"
	"fmt"
	"net/netip"
	"os"

	"github.com/vishvananda/netlink"
)

// PodSubnet returns the addresses of the pods on the host that has an address.
func PodSubnet(host netip.Addr) netip.Prefix {
	last := host.As16()[15]
	if host.Is4() {
		return netip.PrefixFrom(netip.AddrFrom4([4]byte{10, 128, last, 0}), 24)
	}
	return netip.PrefixFrom(netip.AddrFrom16([16]byte{0xfd, 1, 7: last}), 64)
}

// RoutePods runs where the bridge is, and leads traffic for the pods of a host to that host.
func RoutePods(host netip.Addr) error {
	subnet := addressOf(PodSubnet(host)).IPNet
	if err := netlink.RouteReplace(&netlink.Route{Dst: subnet, Gw: host.AsSlice()}); err != nil {
		return fmt.Errorf("add a route to %s: %w", subnet, err)
	}
	return nil
}

// forward makes the caller's network namespace a router. It also skips duplicate address detection, which delays each pod.
func forward() error {
	for setting, value := range map[string]string{"ipv4/ip_forward": "1", "ipv6/conf/all/forwarding": "1", "ipv6/conf/default/accept_dad": "0"} {
		// A kernel may lack IPv6.
		if err := os.WriteFile("/proc/sys/net/"+setting, []byte(value), 0); err != nil && !errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("enable forwarding: %w", err)
		}
	}
	return nil
}
