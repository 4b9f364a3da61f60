package carry

import (
	"net"
	"time"

	"golang.org/x/sys/unix"
)

// readTCPInfo returns zeros if the kernel does not say. Only connections that fail count against a link then.
func readTCPInfo(conn *net.TCPConn) (info tcpInfo) {
	if raw, err := conn.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) {
			if i, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO); err == nil {
				info = tcpInfo{i.Total_retrans, i.Bytes_retrans, time.Duration(i.Rtt) * time.Microsecond}
			}
		})
	}
	return info
}
