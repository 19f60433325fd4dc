package sampling

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/protos/pb"
)

// Sampler counts requests by the set of their predicates. The zero Sampler is off. It is safe for concurrent use.
type Sampler struct {
	period atomic.Uint32 // one of so many requests is a sample, on average; 0 if the Sampler is off

	mu      sync.Mutex
	samples int                         // number of samples since the last call of Take; guarded by mu
	sets    map[setKey]*pb.PredicateSet // guarded by mu
}

// setKey identifies a set of predicates.
type setKey struct {
	namespace graph.Namespace
	names     string
}

const (
	// targetSamples is the number of samples after which the period is doubled.
	targetSamples = 128
	// maxSets limits the sets between two calls of Take.
	maxSets = 512
	// maxPeriod prevents an overflow if Take is not called.
	maxPeriod = 1 << 20
)

// Begin returns a Sample for a request that begins, or nil if the request is not examined.
func (s *Sampler) Begin() *Sample {
	period := s.period.Load()
	if period == 0 || rand.Uint32N(period) != 0 {
		return nil
	}
	return &Sample{sampler: s, weight: float64(period)}
}

// add counts requests that have used the predicates.
func (s *Sampler) add(namespace graph.Namespace, names []string, requests float64) {
	slices.Sort(names)
	key := setKey{namespace, strings.Join(names, " ")}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.samples++; s.samples%targetSamples == 0 {
		s.period.Store(min(2*s.period.Load(), maxPeriod))
	}
	switch set := s.sets[key]; {
	case len(names) < 2 || s.sets == nil:
	case set != nil:
		set.Requests += requests
	case len(s.sets) < maxSets:
		for i := range names {
			names[i] = strings.Clone(names[i]) // a name may be a part of a large request
		}
		s.sets[key] = &pb.PredicateSet{Namespace: uint64(namespace), Predicates: names, Requests: requests}
	}
}

// Take returns the sets since its last call, in no particular order. It also turns the Sampler on or off.
func (s *Sampler) Take(on bool) []*pb.PredicateSet {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := slices.Collect(maps.Values(s.sets))
	period := s.period.Load()
	if s.samples < targetSamples {
		period = period * uint32(s.samples) / targetSamples
	}
	s.samples, s.sets, period = 0, map[setKey]*pb.PredicateSet{}, max(period, 1)
	if !on {
		period = 0
	}
	s.period.Store(period)
	return out
}
