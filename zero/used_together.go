package zero

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"dragg/cluster/placement"
	"dragg/protos/pb"
)

// usedTogether counts the requests of all Alphas by the set of their predicates. It keeps only the most frequent sets.
type usedTogether map[string]*countedSet

// countedSet is a set of predicates with its number of requests as of the last report.
type countedSet struct {
	*pb.PredicateSet
	first, last time.Time // times of its reports
}

const (
	// requestHalfLife is the time after which a request counts half.
	requestHalfLife = 30 * time.Minute
	// minSetAge is the time for which a new set is ignored. The reported load then includes its requests.
	minSetAge = 15 * time.Second
	// maxSets is the number of sets that placement considers. Up to twice as many are counted.
	maxSets = 512
)

func (s *countedSet) requestsAt(now time.Time) float64 {
	return s.Requests * math.Exp2(-float64(now.Sub(s.last))/float64(requestHalfLife))
}

// add counts the requests of a report.
func (u usedTogether) add(sets []*pb.PredicateSet, now time.Time) {
	for _, set := range sets {
		key := strconv.FormatUint(set.Namespace, 10) + " " + strings.Join(set.Predicates, " ")
		if u[key] == nil {
			u[key] = &countedSet{&pb.PredicateSet{Namespace: set.Namespace, Predicates: set.Predicates}, now, now}
		}
		s := u[key]
		s.Requests, s.last = s.requestsAt(now)+set.Requests, now
	}
	if len(u) > 2*maxSets {
		for _, key := range u.byRequests(now)[maxSets:] {
			delete(u, key)
		}
	}
}

// byRequests returns the keys of the sets, the most frequent one first.
func (u usedTogether) byRequests(now time.Time) []string {
	requests := make(map[string]float64, len(u))
	for key, s := range u {
		requests[key] = s.requestsAt(now)
	}
	return slices.SortedFunc(maps.Keys(u), func(a, b string) int { return cmp.Or(cmp.Compare(requests[b], requests[a]), cmp.Compare(a, b)) })
}

// list returns the sets that placement considers, the most frequent one first.
func (u usedTogether) list(now time.Time) (out []*pb.PredicateSet) {
	for _, key := range u.byRequests(now) {
		s := u[key]
		if n := s.requestsAt(now); n >= placement.MinRequests && now.Sub(s.first) >= minSetAge && len(out) < maxSets {
			out = append(out, &pb.PredicateSet{Namespace: s.Namespace, Predicates: s.Predicates, Requests: n})
		}
	}
	return out
}
