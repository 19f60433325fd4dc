package rpc

import (
	"context"
	"runtime"
	"sync"

	"dragg/protos/pb"
)

// pieceBytes is the maximum size of the message in a part. A batch ends when it has reached this size.
const pieceBytes = 64 << 10

// outbox sends the parts of one direction of a call stream. Parts that are added while it sends travel together in the next batch.
// It sends a large reply in pieces, between which other parts pass.
type outbox struct {
	notEmpty chan struct{} // capacity 1; receives a value when there may be parts

	mu    sync.Mutex
	parts []*pb.CallPart // guarded by mu
}

func newOutbox() *outbox { return &outbox{notEmpty: make(chan struct{}, 1)} }

// add queues a part. It never blocks, so the caller must limit the number of parts.
func (o *outbox) add(p *pb.CallPart) {
	o.mu.Lock()
	o.parts = append(o.parts, p)
	first := len(o.parts) == 1
	o.mu.Unlock()
	if first {
		select {
		case o.notEmpty <- struct{}{}:
		default:
		}
	}
}

func (o *outbox) len() int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return len(o.parts)
}

// run passes batches to send until that fails or ctx ends.
func (o *outbox) run(ctx context.Context, send func([]*pb.CallPart) error) error {
	for {
		select {
		case <-o.notEmpty:
		case <-ctx.Done():
			return ctx.Err()
		}
		for n := 0; n < o.len(); { // goroutines that are ready to run may be about to add parts
			n = o.len()
			runtime.Gosched()
		}
		for batch := o.take(); len(batch) > 0; batch = o.take() {
			if err := send(batch); err != nil {
				return err
			}
		}
	}
}

// take removes the next batch. The rest of a large message moves to the end of the queue.
func (o *outbox) take() []*pb.CallPart {
	o.mu.Lock()
	defer o.mu.Unlock()
	n := 0
	for bytes := 0; n < len(o.parts) && bytes < pieceBytes; n++ {
		p := o.parts[n]
		if len(p.Message) > pieceBytes {
			o.parts = append(o.parts, &pb.CallPart{Id: p.Id, Message: p.Message[pieceBytes:], Failed: p.Failed})
			p.Message, p.More = p.Message[:pieceBytes], true
		}
		bytes += len(p.Message)
	}
	batch := o.parts[:n:n]
	if o.parts = o.parts[n:]; len(o.parts) == 0 {
		o.parts = nil // so that the messages can be freed
	}
	return batch
}
