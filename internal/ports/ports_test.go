package ports

import (
	"net"
	"testing"
)

func TestNoPortIsReservedTwice(t *testing.T) {
	owners := map[int]int{}
	for range 20 {
		first := Offset(t, 3)
		for offset := first; offset < first+3; offset++ {
			if _, err := claim(offset); err == nil {
				t.Fatalf("another program could claim the offset %d", offset)
			}
			for _, port := range portsOf(offset) {
				if other, ok := owners[port]; ok {
					t.Fatalf("the offsets %d and %d share the port %d", other, offset, port)
				}
				owners[port] = offset
			}
		}
	}
}

// Every offset is tried once, and the first ones of all blocks have no port in common, not even that for Bolt.
func TestOrderOfOffsets(t *testing.T) {
	tried, owners := map[int]bool{}, map[int]int{}
	for i := range blocks * blockSize {
		offset := offsetAt(i)
		if tried[offset] || offset%blockStride >= blockSize {
			t.Fatalf("the offset %d is tried twice, or is outside of its block", offset)
		}
		tried[offset] = true
		for _, port := range portsOf(offset) {
			if other, ok := owners[port]; ok && i < blocks*distinctOffsets {
				t.Fatalf("the offsets %d and %d share the port %d", other, offset, port)
			}
			owners[port] = offset
		}
	}
}

func TestPortInUseIsRefused(t *testing.T) {
	offset := Offset(t, 1)
	l, err := net.Listen("tcp", loopback(firstPort+offset+2*blockSize))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()
	if err := reserved.guards[len(reserved.guards)-1].Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := claim(offset); err == nil {
		t.Error("an offset with a listener on one of its ports was claimed")
	}
}
