package bolt

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"time"
	"unsafe"

	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/cypher/status"
)

// input is a message of a client, or a pause between its messages.
type input struct {
	ctx     context.Context // ends at the next RESET; nil for a pause
	data    string
	memory  *admission.Reservation // nil if the message is not counted
	bytes   int64                  // size of data and of its decoded form; set by the session
	refusal error                  // the reason why the message was skipped
	reached chan struct{}          // if not nil, release closes it
}

// release must be called when an input was handled or dropped.
func (in *input) release() {
	if in.reached != nil {
		close(in.reached)
	}
	if in.memory != nil {
		in.memory.Release()
	}
}

// reader reads the messages of a connection.
type reader struct {
	conn       net.Conn
	inputs     chan input // closed when the reader ends
	memory     *admission.RequestMemory
	host       string
	maxBytes   int // of a message
	isLoggedIn atomic.Bool

	needsPause bool      // a message was queued since the last pause
	received   int       // bytes of the incomplete message
	began      time.Time // start of the first wait within the incomplete message; zero if there was none
}

const (
	// maxQueued is the maximum number of inputs that wait for a session.
	maxQueued = 32
	// maxUncountedQueued is the size from which a message needs reserved memory if it must wait behind others.
	maxUncountedQueued = 1 << 10
	// An incomplete message occupies memory. So after messageGrace, it must arrive at an average of minBytesPerSecond, like an HTTP body.
	messageGrace      = 10 * time.Second
	minBytesPerSecond = 16 << 10
)

// Messages without fields.
const (
	resetMessage   = "\xB0\x0F"
	goodbyeMessage = "\xB0\x02"
)

// run queues messages until the connection ends. The session must receive all inputs.
func (r *reader) run(ctx context.Context) {
	source := bufio.NewReader(r)
	for {
		if !r.readUntilReset(ctx, source) {
			return
		}
		r.queue(input{ctx: ctx, data: resetMessage})
	}
}

// readUntilReset queues messages, and cancels them when it returns. It reports false at the end of the connection.
func (r *reader) readUntilReset(ctx context.Context, source *bufio.Reader) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for {
		in := input{ctx: ctx}
		if err := r.readMessage(source, &in); err != nil || in.data == goodbyeMessage {
			in.release()
			return false
		}
		if in.data == resetMessage {
			return true
		}
		r.queue(in)
	}
}

func (r *reader) queue(in input) {
	r.inputs <- in
	r.needsPause = true
}

// Read reads from the connection. It first queues a pause, because the client may be waiting for responses.
func (r *reader) Read(p []byte) (int, error) {
	if r.needsPause {
		r.inputs <- input{}
		r.needsPause = false
	}
	if r.received > 0 {
		if r.began.IsZero() {
			r.began = time.Now()
		}
		if err := r.conn.SetReadDeadline(r.began.Add(messageGrace + time.Duration(r.received)*time.Second/minBytesPerSecond)); err != nil {
			return 0, err
		}
	}
	return r.conn.Read(p)
}

// readMessage reads the chunks of a message. If the message exceeds a limit, it skips the rest.
func (r *reader) readMessage(source *bufio.Reader, in *input) error {
	var data []byte
	for {
		header, err := source.Peek(chunkHeaderBytes)
		if err != nil {
			return err
		}
		n := int(binary.BigEndian.Uint16(header))
		_, _ = source.Discard(chunkHeaderBytes) // Peek has buffered them
		if n == 0 && r.received > 0 {
			break
		}
		r.received += n // an empty chunk between messages only keeps the connection alive
		if r.received > admission.SmallRequest && !r.awaitLogin() {
			return errLargeBeforeLogin
		}
		if in.refusal == nil && r.received > cap(data) {
			data, in.refusal = r.grow(data, in)
		}
		if in.refusal != nil {
			in.release()
			_, err = source.Discard(n)
		} else {
			data = data[:r.received]
			_, err = io.ReadFull(source, data[r.received-n:])
		}
		if err != nil {
			return err
		}
	}
	in.data, r.received = unsafe.String(unsafe.SliceData(data), len(data)), 0
	if r.began.IsZero() {
		return nil
	}
	r.began = time.Time{}
	return r.conn.SetReadDeadline(time.Time{})
}

var errLargeBeforeLogin = errors.New("a large message needs a login")

// grow returns data with space for r.received bytes, which it reserves for in.
func (r *reader) grow(data []byte, in *input) ([]byte, error) {
	if r.received > r.maxBytes {
		return nil, status.New(status.LimitExceeded, "the request is larger than the limit of %d bytes, which --limit-request-size sets",
			r.maxBytes)
	}
	size := max(r.received, min(2*cap(data), r.maxBytes))
	if size > admission.SmallRequest || size > maxUncountedQueued && len(r.inputs) > 0 {
		if in.memory == nil {
			in.memory = r.memory.NewReservation(r.host)
		}
		if err := in.memory.GrowTo(int64(size + cap(data))); err != nil { // the old and the new buffer exist during the copy
			return nil, err
		}
	}
	return append(make([]byte, 0, size), data...), nil
}

// awaitLogin reports whether the client is logged in after the messages so far.
func (r *reader) awaitLogin() bool {
	if r.isLoggedIn.Load() {
		return true
	}
	reached := make(chan struct{})
	r.inputs <- input{reached: reached}
	<-reached
	r.began = time.Time{} // the client is not responsible for the time of the login
	return r.isLoggedIn.Load()
}
