//go:build unix

package posting_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"
	"time"

	"dragg/graph"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/storage"
	"dragg/storage/badgerkv"
)

// The graph of BenchmarkTwoHops. Every third uid is a person, as if each had two messages.
const (
	hopPeople = 200_000
	hopAge    = graph.Incarnation(1)
	hopName   = graph.Incarnation(2)
	hopKnows  = graph.Incarnation(3)
)

func hopPerson(i int) graph.UID { return graph.UID(1 + 3*i) }

// hopList returns the elements of a person's list.
func hopList(rnd *rand.Rand, inc graph.Incarnation) (elems []record.Element) {
	switch inc {
	case hopAge:
		return []record.Element{{Payload: []byte{2, byte(rnd.IntN(100))}}}
	case hopName:
		return []record.Element{{Payload: fmt.Appendf([]byte{1}, "first%02d last%03d", rnd.IntN(25), rnd.IntN(250))}}
	}
	var targets []graph.UID
	for range 4 + rnd.IntN(9) {
		targets = append(targets, hopPerson(rnd.IntN(hopPeople)))
	}
	slices.Sort(targets)
	for _, u := range slices.Compact(targets) {
		facets := fmt.Appendf(nil, "since%d weight%.2f", 1990+rnd.IntN(35), rnd.Float64())
		elems = append(elems, record.Element{ID: uint64(u), Payload: facets})
	}
	return elems
}

// openHopGraph returns an engine that has the graph in sorted tables. It has as little memory for a person as a server with 2 GiB and
// 3.7 million of them.
func openHopGraph(b *testing.B) storage.Engine {
	e, err := badgerkv.Open(b.TempDir(), badgerkv.Config{ReserveBytes: 1, MemoryBytes: hopPeople * 145})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		if err := e.Close(); err != nil {
			b.Error(err)
		}
	})
	err = e.Ingest(b.Context(), func(in *badgerkv.Ingestion) error {
		rnd, stream := rand.New(rand.NewPCG(1, 1)), in.Stream()
		for _, inc := range []graph.Incarnation{hopAge, hopName, hopKnows} {
			for i := range hopPeople {
				c := record.NewContent(hopList(rnd, inc))
				op := storage.Op{Key: keys.Data(inc, hopPerson(i)), Value: record.Append(nil, true, &c, uidset.Set{}), Ts: 1, Complete: true}
				if err := stream.Write(op); err != nil {
					return errors.Join(err, stream.Close())
				}
			}
		}
		return stream.Close()
	})
	if err != nil {
		b.Fatal(err)
	}
	return e
}

// twoHops reads the lists that two hops from a person need, and two values of each person that they reach.
func twoHops(b *testing.B, v *posting.View, from graph.UID) {
	nodes := []graph.UID{from}
	for range 2 {
		var next []graph.UID
		err := eachOfBatches(v, posting.Column{Incarnation: hopKnows, OnlyUIDs: true}, nodes, func(_ graph.UID, l posting.List) {
			next = append(next, l.UIDs().Slice()...)
		})
		if err != nil {
			b.Fatal(err)
		}
		slices.Sort(next)
		nodes = slices.Compact(next)
	}
	for _, inc := range []graph.Incarnation{hopAge, hopName} {
		err := eachOfBatches(v, posting.Column{Incarnation: inc}, nodes, func(u graph.UID, l posting.List) {
			if _, ok, err := l.Value(""); !ok || err != nil {
				b.Fatalf("%s has no value: %v", u, err)
			}
		})
		if err != nil {
			b.Fatal(err)
		}
	}
}

func processorTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// BenchmarkTwoHops measures the reads of two hops with two values, about 137 lists, after 2,000 such queries. The processor time includes
// the warming and the garbage collector. With 2 GiB, a server has 1,074 bytes of cache for each of 500,000 people, and 145 for each of 3.7
// million.
func BenchmarkTwoHops(b *testing.B) {
	e := openHopGraph(b)
	for _, c := range []struct {
		name           string
		starts         int
		bytesPerPerson int64
		warms          bool
	}{
		{"same_people/lists", 200, 1074, false},
		{"same_people/stripes", 200, 1074, true},
		{"as_500k_people/lists", hopPeople, 1074, false},
		{"as_500k_people/stripes", hopPeople, 1074, true},
		{"as_3.7M_people/lists", hopPeople, 145, false},
		{"as_3.7M_people/stripes", hopPeople, 145, true},
		{"as_37M_people/lists", hopPeople, 14, false},
		{"as_37M_people/stripes", hopPeople, 14, true},
	} {
		b.Run(c.name, func(b *testing.B) {
			s, rnd := posting.NewStore(e, posting.Config{CacheBytes: c.bytesPerPerson * hopPeople}), rand.New(rand.NewPCG(1, 2))
			if c.warms {
				defer keepWarming(b, s)()
			}
			v := s.View(1, nil)
			defer v.Close()
			ask := func() { twoHops(b, v, hopPerson(rnd.IntN(c.starts)*(hopPeople/c.starts))) }
			for range 2000 {
				ask()
			}
			if c.warms {
				warm(b, s)
			}
			b.ReportAllocs()
			used, misses := processorTime(b), v.Lists()-v.CacheHits()
			for b.Loop() {
				ask()
			}
			b.ReportMetric(float64((processorTime(b)-used).Microseconds())/float64(b.N), "cpu-µs/op")
			b.ReportMetric(float64(v.Lists()-v.CacheHits()-misses)/float64(b.N), "misses/op")
		})
	}
}
