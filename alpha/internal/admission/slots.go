package admission

import (
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Slots limits the number of requests in flight.
type Slots struct{ used chan struct{} }

// NewSlots returns n free slots.
func NewSlots(n int) Slots { return Slots{make(chan struct{}, n)} }

var errOverload = fault.New(fault.Exhausted, "429 Too Many Requests: overloaded by the requests in flight; please throttle")

// Acquire takes a slot, or returns an error if none is free.
func (s Slots) Acquire() error {
	select {
	case s.used <- struct{}{}:
		return nil
	default:
		return errOverload
	}
}

// Release frees a slot.
func (s Slots) Release() { <-s.used }

// Used returns the number of slots that are taken.
func (s Slots) Used() int { return len(s.used) }

// CheckJoined returns an error while the cluster copies the data of another site. The writes of clients would be lost. own may be nil.
func CheckJoined(own *pb.OwnSite) error {
	if own == nil || own.JoinedTs != 0 {
		return nil
	}
	return fault.New(fault.Unavailable, "this site is still copying the data of another one: try again later, or use another site; "+
		"dragg site status shows the progress")
}
