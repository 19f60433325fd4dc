package rpc

import (
	"context"
	"fmt"
	"net"

	"google.golang.org/grpc/test/bufconn"
)

// MemoryNetwork connects nodes within one process, without ports. It is safe for concurrent use.
type MemoryNetwork struct{ listeners map[string]*bufconn.Listener }

// NewMemoryNetwork returns a network with a listener for each address.
func NewMemoryNetwork(addresses ...string) MemoryNetwork {
	n := MemoryNetwork{map[string]*bufconn.Listener{}}
	for _, address := range addresses {
		n.listeners[address] = bufconn.Listen(1 << 20)
	}
	return n
}

// Listener returns the listener for one of the addresses.
func (n MemoryNetwork) Listener(address string) net.Listener { return n.listeners[address] }

// Dial connects to a listener; see Config.Dial.
func (n MemoryNetwork) Dial(ctx context.Context, address string) (net.Conn, error) {
	l := n.listeners[address]
	if l == nil {
		return nil, fmt.Errorf("no node of this process has the address %s", address)
	}
	return l.DialContext(ctx)
}
