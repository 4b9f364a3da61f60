//go:build !linux

package carry

import "net"

// readTCPInfo is never called here: hosts run Linux. The plugin only links this package.
func readTCPInfo(*net.TCPConn) tcpInfo { return tcpInfo{} }
