package ports

import (
	"fmt"
	"net/netip"
	"syscall"
)

// Reserve returns n addresses on 127.0.0.1. Until release is called, the kernel assigns their ports to no other listener or
// connection, because each has a socket that is bound and does not listen. A server can still listen there if it sets
// SO_REUSEADDR, as all Go programs do.
func Reserve(n int) (addresses []string, release func(), err error) {
	var sockets []int
	release = func() {
		for _, socket := range sockets {
			_ = syscall.Close(socket)
		}
		sockets = nil
	}
	for range n {
		var address string
		socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
		if err == nil {
			sockets = append(sockets, socket)
			address, err = bind(socket)
		}
		if err != nil {
			release()
			return nil, nil, fmt.Errorf("reserve a port on 127.0.0.1: %w", err)
		}
		addresses = append(addresses, address)
	}
	return addresses, release, nil
}

func bind(socket int) (string, error) {
	loopback := [4]byte{127, 0, 0, 1}
	if err := syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1); err != nil {
		return "", err
	}
	if err := syscall.Bind(socket, &syscall.SockaddrInet4{Addr: loopback}); err != nil {
		return "", err
	}
	bound, err := syscall.Getsockname(socket)
	if err != nil {
		return "", err
	}
	return netip.AddrPortFrom(netip.AddrFrom4(loopback), uint16(bound.(*syscall.SockaddrInet4).Port)).String(), nil
}
