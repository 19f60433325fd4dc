// Package ports reserves TCP ports for the servers that tests start.
//
// A reservation lasts until the test program ends, so the ports stay reserved while a killed server restarts. It also holds
// against other test programs on the machine: its owner binds the UDP port with the number of the first TCP port. All ports are
// below the range that systems use for outgoing connections.
package ports

import (
	"errors"
	"net"
	"strconv"
	"sync"
	"syscall"
	"testing"
)

// A node with the port offset n listens on firstPort+n, and on the four ports that follow at distances of 1000. The offsets
// therefore come in blocks of 1000 that are 5000 apart, and no two of them have a port in common.
//
// Only the port for Bolt is not in this pattern. Those of the first distinctOffsets offsets of a block belong to its other offsets, which
// are therefore reserved last, when the servers with the first ones have ended.
const (
	firstPort    = 5080
	portsPerNode = 5
	blockSize    = 1000
	blockStride  = portsPerNode * blockSize
	blocks       = 4

	boltPort        = 7687
	distinctOffsets = 8080 - boltPort
)

// offsetAt returns the offset that is tried after i others.
func offsetAt(i int) int {
	if i < blocks*distinctOffsets {
		return (1+i/distinctOffsets)*blockStride + i%distinctOffsets
	}
	const others = blockSize - distinctOffsets
	i -= blocks * distinctOffsets
	return (1+i/others)*blockStride + distinctOffsets + i%others
}

// portsOf returns the ports of a node.
func portsOf(offset int) []int {
	all := []int{boltPort + offset}
	for i := range portsPerNode {
		all = append(all, firstPort+offset+i*blockSize)
	}
	return all
}

// reservations are the offsets of this program.
type reservations struct {
	mu     sync.Mutex
	next   int              // index of the next offset to try; guarded by mu
	guards []net.PacketConn // kept, because the garbage collector would close them; guarded by mu
}

var reserved = new(reservations)

// Offsets reserves n consecutive values of --port-offset, and returns the first.
func Offsets(n int) (int, error) {
	if n < 1 { // the search would reserve all ports
		return 0, errors.New("a test must reserve at least one port offset")
	}
	r := reserved
	r.mu.Lock()
	defer r.mu.Unlock()
	for run := 0; r.next < blocks*blockSize; {
		offset := offsetAt(r.next)
		if r.next > 0 && offset != offsetAt(r.next-1)+1 {
			run = 0
		}
		r.next++
		guard, err := claim(offset)
		if err != nil {
			run = 0
			continue
		}
		r.guards = append(r.guards, guard)
		if run++; run == n {
			return offset - n + 1, nil
		}
	}
	return 0, errors.New("all ports for tests are in use")
}

// Offset reserves n consecutive values of --port-offset for a test, and returns the first.
func Offset(t testing.TB, n int) int {
	t.Helper()
	offset, err := Offsets(n)
	if err != nil {
		t.Fatal(err)
	}
	return offset
}

// One reserves a single port.
func One(t testing.TB) int {
	t.Helper()
	return firstPort + Offset(t, 1)
}

// Address reserves a single port, and returns it as an address of the loopback interface.
func Address(t testing.TB) string {
	t.Helper()
	return loopback(One(t))
}

// claim binds the guard of an offset. It fails if another test program has the offset, or any program uses one of its ports.
func claim(offset int) (net.PacketConn, error) {
	guard, err := net.ListenPacket("udp", loopback(firstPort+offset))
	if err != nil {
		return nil, err
	}
	// A child process has a copy of each listener between its fork and its exec, and would keep the port in use.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	for _, port := range portsOf(offset) {
		l, err := net.Listen("tcp", loopback(port))
		if err == nil {
			err = l.Close()
		}
		if err != nil {
			return nil, errors.Join(err, guard.Close())
		}
	}
	return guard, nil
}

func loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }
