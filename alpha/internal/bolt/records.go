package bolt

import (
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/bolt/packstream"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

// records is a queue of RECORD messages.
type records struct {
	encoded     []byte
	taken       int // number of bytes at the beginning of encoded that were taken
	memory      *admission.Reservation
	freeBytes   int // capacity that needs no reservation
	maxRowBytes int
}

// add adds a row, and returns the size of its message.
func (q *records) add(row []value.Value) (int, error) {
	estimate := 0
	for _, v := range row {
		estimate += value.Size + v.HeapBytes()
	}
	if estimate > q.maxRowBytes {
		return 0, status.New(status.LimitExceeded, "a row is larger than the limit of %d bytes, which --limit-response-size sets; "+
			"return more and smaller rows", q.maxRowBytes)
	}
	if err := q.grow(estimate + estimate/8 + 256); err != nil { // append adds the rest if the row is larger, for example by its labels
		return 0, err
	}
	start := len(q.encoded)
	q.encoded = endMessage(packstream.AppendList(beginMessage(q.encoded, tagRecord, 1), row), start)
	return len(q.encoded) - start, nil
}

// grow makes space for n further bytes.
func (q *records) grow(n int) error {
	if len(q.encoded)+n <= cap(q.encoded) {
		return nil
	}
	unread, to := q.encoded[q.taken:], q.encoded[:0]
	if size := len(unread) + max(n, len(unread)); size > cap(to) {
		if size > q.freeBytes {
			if err := q.memory.GrowTo(int64(size)); err != nil {
				return err
			}
		}
		to = make([]byte, 0, size)
	}
	q.encoded, q.taken = append(to, unread...), 0
	return nil
}

func (q *records) clear() { q.encoded, q.taken = q.encoded[:0], 0 }

// unread returns the size of the messages in the queue.
func (q *records) unread() int { return len(q.encoded) - q.taken }

// take removes up to n messages. They are valid until the next call of add.
func (q *records) take(n int64) (messages []byte, count int64) {
	start := q.taken
	for ; count < n && q.unread() > 0; count++ {
		q.taken += messageBytes(q.encoded[q.taken:])
	}
	return q.encoded[start:q.taken], count
}
