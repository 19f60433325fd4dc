package admission

import (
	"dragg/internal/fault"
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
