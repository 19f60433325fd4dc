package admission

import (
	"sync"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/fault"
)

// RequestMemory is the memory budget that client requests share while they are read, decoded and converted to edges. Requests
// up to SmallRequest are not counted; limiting their number is enough. The results of queries have their own budget.
type RequestMemory struct {
	limit int64

	mu            sync.Mutex
	reservedBytes int64            // guarded by mu
	clients       map[string]int64 // guarded by mu: bytes reserved by each client
}

// NewRequestMemory returns a budget of limit bytes.
func NewRequestMemory(limit int64) *RequestMemory {
	return &RequestMemory{limit: limit, clients: map[string]int64{}}
}

// Limit returns the size of the budget in bytes.
func (m *RequestMemory) Limit() int64 { return m.limit }

// acquire reserves more bytes for a request of a client. reserved is the number of bytes that the request has already reserved. A
// single request always fits, whatever its size. Several requests of one client together get at most half of the budget, so
// that other clients are not blocked.
func (m *RequestMemory) acquire(client string, reserved, bytes int64) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	own := m.clients[client]
	if own > reserved && own+bytes > m.limit/2 || m.reservedBytes > reserved && m.reservedBytes+bytes > m.limit {
		return ErrRequestMemory
	}
	m.reservedBytes += bytes
	m.clients[client] = own + bytes
	return nil
}

func (m *RequestMemory) release(client string, bytes int64) {
	if bytes == 0 {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.reservedBytes -= bytes
	if m.clients[client] -= bytes; m.clients[client] == 0 {
		delete(m.clients, client)
	}
}

// NewReservation returns an empty reservation for a request. The client may be "" if it is unknown.
func (m *RequestMemory) NewReservation(client string) *Reservation {
	return &Reservation{memory: m, client: client}
}

// Used returns the number of reserved bytes.
func (m *RequestMemory) Used() int64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.reservedBytes
}

// SmallRequest is the maximum size in bytes of a request that RequestMemory does not count.
const SmallRequest = 64 << 10

// ErrRequestMemory reports that the budget has too little memory for a request.
var ErrRequestMemory = fault.New(fault.Exhausted, "429 Too Many Requests: other large requests use all memory that is "+
	"reserved for them. Please retry")

// Reservation is the reserved memory of one request. It is not safe for concurrent use.
type Reservation struct {
	memory *RequestMemory
	client string
	bytes  int64
}

// Bytes returns the number of reserved bytes.
func (r *Reservation) Bytes() int64 { return r.bytes }

// GrowTo reserves more bytes, so that the reservation has the given total.
func (r *Reservation) GrowTo(bytes int64) error { return r.Grow(bytes - r.bytes) }

// Grow reserves more bytes.
func (r *Reservation) Grow(bytes int64) error {
	err := r.memory.acquire(r.client, r.bytes, bytes)
	if err == nil {
		r.bytes += bytes
	}
	return err
}

// Release releases all bytes.
func (r *Reservation) Release() { r.ShrinkTo(0) }

// ShrinkTo releases all but the given number of bytes.
func (r *Reservation) ShrinkTo(bytes int64) {
	r.memory.release(r.client, r.bytes-bytes)
	r.bytes = bytes
}

// decodedFactor is the approximate ratio of the memory of decoded N-Quads to the length of their text.
const decodedFactor = 6

// GrowFor reserves the memory to decode a request.
func (r *Reservation) GrowFor(req *api.Request) error {
	size := len(req.Query)
	for _, m := range req.Mutations {
		size += decodedFactor * (len(m.SetNquads) + len(m.DelNquads) + len(m.SetJson) + len(m.DeleteJson))
	}
	if size <= SmallRequest {
		return nil
	}
	return r.Grow(int64(size))
}
