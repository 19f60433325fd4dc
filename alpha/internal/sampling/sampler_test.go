package sampling

import (
	"fmt"
	"strings"
	"testing"

	"dragg/cluster/placement"
	"dragg/graph"
)

// request passes a mutation of the predicates to s, and reports whether it was a sample.
func request(s *Sampler, names ...string) bool {
	sample := s.Begin()
	if sample == nil {
		return false
	}
	for _, name := range names {
		sample.AddEdges([][]graph.Edge{{{Predicate: graph.Pred(name)}}})
	}
	sample.End()
	return true
}

// A few samples estimate many requests. When the load ends, every request is a sample again.
func TestSamplerEstimatesRequests(t *testing.T) {
	var s Sampler
	if request(&s, "a", "b") {
		t.Error("a Sampler that is off takes a sample")
	}
	s.Take(true)
	samples, counted := 0, map[string]float64{}
	for range 10 {
		for i := range 100_000 {
			if i%4 > 0 && request(&s, "b", "a", "b") || i%4 == 0 && request(&s, "c") {
				samples++
			}
		}
		for _, set := range s.Take(true) {
			counted[strings.Join(set.Predicates, " ")] += set.Requests
		}
	}
	if n := counted["a b"]; len(counted) != 1 || n < 500_000 || n > 1_000_000 || samples > 4000 {
		t.Errorf("%d samples have counted %v, want about 750000 for a and b", samples, counted)
	}
	s.Take(true)
	if !request(&s, "a", "b") {
		t.Error("the only request after a pause is no sample")
	}
	if s.Take(false); request(&s, "a", "b") {
		t.Error("the Sampler is still on")
	}
}

// Requests with ever new predicates, or with very many, take limited memory.
func TestSamplerIsLimited(t *testing.T) {
	var s Sampler
	s.Take(true)
	var many []string
	for i := range placement.MaxSetSize + 1 {
		many = append(many, fmt.Sprint("p", i))
	}
	if request(&s, many...); len(s.Take(true)) != 0 {
		t.Error("a request with too many predicates was counted")
	}
	for i := range 20_000 {
		request(&s, "a", fmt.Sprint(i))
	}
	if n := len(s.Take(true)); n != maxSets {
		t.Errorf("%d sets, want %d", n, maxSets)
	}
}
