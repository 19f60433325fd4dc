package netfault

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// tunnel is one connection between two nodes. near is the connection from the node that dialed, far the connection to the
// destination.
type tunnel struct {
	near, far         net.Conn
	forward, backward *flow
	cancel            context.CancelFunc
	pieces            *atomic.Int64 // counts the pieces of both directions
}

// pieceBytes is the maximum size of a piece. maxDelayedPieces is the maximum number of delayed pieces per direction.
const (
	pieceBytes       = 32 << 10
	maxDelayedPieces = 256
)

// piece is a chunk of data with the earliest time of its delivery.
type piece struct {
	data []byte
	due  time.Time
}

// run forwards data in both directions until the connection ends. If one side closes the connection during a cut, the other
// side learns this only after the cut.
func (t *tunnel) run(ctx context.Context) {
	var ways sync.WaitGroup
	ways.Go(func() { t.carry(ctx, t.near, t.far, t.forward, t.backward) })
	ways.Go(func() { t.carry(ctx, t.far, t.near, t.backward, t.forward) })
	<-ctx.Done()
	t.near.Close()
	t.far.Close()
	ways.Wait()
}

// carry forwards data from one side of the connection to the other, through the flow forward. The flow backward leads in the
// opposite direction. If the connection ends, the receiver learns this only if forward is not cut. If a write fails, the sender
// learns this only if backward is not cut.
func (t *tunnel) carry(ctx context.Context, from, to net.Conn, forward, backward *flow) {
	pieces := make(chan piece, maxDelayedPieces)
	var reader sync.WaitGroup
	reader.Go(func() { read(ctx, from, forward, pieces) })
	defer reader.Wait()
	defer t.cancel() // run then closes both connections, which ends the reader
	for p := range pieces {
		t.pieces.Add(1)
		pause(ctx, time.Until(p.due))
		if !forward.passable(ctx) {
			return
		}
		if c, _ := forward.get(); c.BytesPerSecond > 0 {
			pause(ctx, time.Duration(len(p.data))*time.Second/time.Duration(c.BytesPerSecond))
		}
		if _, err := to.Write(p.data); err != nil {
			backward.passable(ctx)
			return
		}
	}
	forward.passable(ctx)
}

// read reads data from one side until it ends, and computes the delivery time of each piece.
func read(ctx context.Context, from net.Conn, forward *flow, pieces chan<- piece) {
	defer close(pieces)
	for {
		data := make([]byte, pieceBytes)
		n, err := from.Read(data)
		if n > 0 {
			c, _ := forward.get()
			select {
			case pieces <- piece{data[:n], time.Now().Add(c.Delay)}:
			case <-ctx.Done():
				return
			}
		}
		if err != nil {
			return
		}
	}
}

// reset resets the connection on both sides, like a peer that refuses it.
func (t *tunnel) reset() {
	for _, c := range []net.Conn{t.near, t.far} {
		if tcp, ok := c.(*net.TCPConn); ok {
			_ = tcp.SetLinger(0) // the connection is closed in any case
		}
	}
	t.cancel()
}
