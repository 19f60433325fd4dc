package admission

import (
	"testing"

	"dragg/internal/fault"
)

// A single request always fits in the memory budget. Several requests of one client cannot use all of it.
func TestRequestMemoryIsShared(t *testing.T) {
	m := NewRequestMemory(100)
	huge := m.NewReservation("a")
	if err := huge.Grow(1000); err != nil {
		t.Errorf("a single large request: %v", err)
	}
	huge.Release()
	first, second, other := m.NewReservation("a"), m.NewReservation("a"), m.NewReservation("b")
	for _, step := range []struct {
		what  string
		l     *Reservation
		bytes int64
		fits  bool
	}{
		{"the first of a client", first, 40, true},
		{"its second", second, 20, false},
		{"that of another client", other, 50, true},
		{"more for that", other, 20, false},
		{"a small second", second, 10, true},
	} {
		if err := step.l.Grow(step.bytes); (err == nil) != step.fits || err != nil && fault.ClassOf(err) != fault.Exhausted {
			t.Errorf("%s: %v", step.what, err)
		}
	}
	for _, l := range []*Reservation{first, second, other} {
		l.Release()
	}
	if m.reservedBytes != 0 || len(m.clients) != 0 {
		t.Errorf("%d bytes were not released: %v", m.reservedBytes, m.clients)
	}
}
