package shard

import (
	"fmt"
	"slices"
	"sync"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// captureSet has the captures that other replicas may read, and the retired copies. A retired copy is deleted when no such capture needs
// it.
type captureSet struct {
	mu      sync.Mutex
	newest  *capture          // guarded by mu: capture that other replicas may request; nil if none
	sending map[*capture]bool // guarded by mu: captures being sent to other replicas
	retired []*pb.TabletDrop  // guarded by mu: copies whose data are not deleted yet; replaced as a whole
}

// acquire returns the capture that desc describes. Until release is called, its versions and tablet copies are kept.
func (s *captureSet) acquire(desc []byte) (c *capture, release func(), err error) {
	expected, err := decodeDescriptor(desc)
	if err != nil {
		return nil, nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.newest != nil && s.newest.descriptor == expected {
		c = s.newest
	}
	for other := range s.sending {
		if other.descriptor == expected {
			c = other
		}
	}
	if c == nil {
		return nil, nil, fmt.Errorf("snapshot of group %d at entry %d: %w", expected.group, expected.applied, fsm.ErrSnapshotDiscarded)
	}
	c.streams++
	s.sending[c] = true
	return c, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if c.streams--; c.streams == 0 {
			delete(s.sending, c)
		}
	}, nil
}

// offer makes c available to other replicas, and returns the timestamp below which versions may be discarded. This is the lowest
// horizon of c and the captures being sent.
func (s *captureSet) offer(c *capture) graph.Timestamp {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.newest = c
	low := c.horizon
	for c := range s.sending {
		low = min(low, c.horizon)
	}
	return low
}

// deletable returns a retired copy that is not being sent to another replica, or nil. If the newest capture contains the copy,
// that capture is no longer offered to other replicas.
func (s *captureSet) deletable() *pb.TabletDrop {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range s.retired {
		inc := graph.Incarnation(d.Incarnation)
		held := false
		for c := range s.sending {
			held = held || c.holds(inc)
		}
		if held {
			continue
		}
		if s.newest != nil && s.newest.holds(inc) {
			s.newest = nil
		}
		return d
	}
	return nil
}

// retire adds copies whose data must be deleted.
func (s *captureSet) retire(copies ...*pb.TabletDrop) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired = slices.Concat(s.retired, copies)
}

// deleted removes a retired copy whose data was deleted.
func (s *captureSet) deleted(d *pb.TabletDrop) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired = slices.DeleteFunc(slices.Clone(s.retired), func(other *pb.TabletDrop) bool { return other == d })
}

// retiredCopies returns the retired copies. The caller must not change the list.
func (s *captureSet) retiredCopies() []*pb.TabletDrop {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.retired
}

// reset withdraws the newest capture, and replaces the retired copies.
func (s *captureSet) reset(retired []*pb.TabletDrop) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.newest, s.retired = nil, retired
}
