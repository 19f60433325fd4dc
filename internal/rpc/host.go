package rpc

import "net"

// HostOf returns the host in an address. Unlike the port, the host is the same for all connections of a client.
func HostOf(address string) string {
	if host, _, err := net.SplitHostPort(address); err == nil {
		return host
	}
	return address
}
