package posting_test

import (
	"fmt"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/schema"
)

// mirror is a copy of all values and edges. The test updates it only with the result of Store.Changes.
type mirror map[graph.Incarnation]map[graph.UID]map[uint64]string

func (m mirror) apply(t *testing.T, inc graph.Incarnation, changes []posting.ElementChange) {
	t.Helper()
	for _, c := range changes {
		if m[inc] == nil {
			m[inc] = map[graph.UID]map[uint64]string{}
		}
		if m[inc][c.UID] == nil {
			m[inc][c.UID] = map[uint64]string{}
		}
		old, existed := m[inc][c.UID][c.Element]
		if existed != c.Existed || old != string(c.Before) {
			t.Errorf("commit %d of %s, element %d: the change says %q (%v) was replaced, but it was %q (%v)", c.CommitTs, c.UID, c.Element,
				c.Before, c.Existed, old, existed)
		}
		if delete(m[inc][c.UID], c.Element); c.Exists {
			m[inc][c.UID][c.Element] = string(c.After)
		}
		if len(m[inc][c.UID]) == 0 {
			delete(m[inc], c.UID)
		}
	}
}

// compare checks that the mirror of a predicate has the same data as the store.
func (m mirror) compare(t *testing.T, s *posting.Store, p *schema.Predicate, inc graph.Incarnation, ts graph.Timestamp) {
	t.Helper()
	v := s.View(ts, nil)
	defer v.Close()
	it := v.Scan(keys.KindPrefix(inc, keys.KindData), keys.KindPrefix(inc, keys.KindReverse))
	nodes := 0
	for it.Next() {
		l, err := it.List()
		if err != nil {
			t.Fatal(err)
		}
		if l.IsEmpty() {
			continue
		}
		nodes++
		k, err := keys.Parse(it.Key())
		if err != nil {
			t.Fatal(err)
		}
		got := m[inc][k.UID]
		if len(got) != l.Len() {
			t.Errorf("%s of %s at %d: %d elements, want %d", p.Name, k.UID, ts, len(got), l.Len())
		}
		for u := range l.UIDs().All() {
			payload, ok := got[uint64(u)]
			if !ok || fmt.Sprint(payloadIn(t, p, l, uint64(u))) != fmt.Sprint(decode(t, p, uint64(u), payload)) {
				t.Errorf("%s of %s at %d: element %d is %q (%v), want %v", p.Name, k.UID, ts, u, payload, ok, payloadIn(t, p, l, uint64(u)))
			}
		}
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	if nodes != len(m[inc]) {
		t.Errorf("%s at %d: %d graph nodes, want %d", p.Name, ts, len(m[inc]), nodes)
	}
}

func payloadIn(t *testing.T, p *schema.Predicate, l posting.List, id uint64) any {
	t.Helper()
	var x any
	var err error
	if p.IsUID() {
		x, err = l.FacetsOf(graph.UID(id))
	} else {
		x, _, err = l.Get(id)
	}
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func decode(t *testing.T, p *schema.Predicate, id uint64, payload string) any {
	t.Helper()
	if p.IsUID() {
		if payload == "" {
			return []graph.Facet(nil)
		}
		f, err := record.DecodeFacets([]byte(payload))
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	v, err := record.DecodePosting(id, []byte(payload))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// A mirror that receives only the changes of random intervals is always equal to the data, in spite of rollups, splits, restarts
// and discarded versions. Each change also contains the previous value.
func TestChangesRecreateTheData(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	for _, c := range configs() {
		t.Run(c.name, func(t *testing.T) {
			random := seed.Rand(t)
			h := makeHistory(t, seed.Of(t), 300)
			r := &runner{t: t, h: h, c: c}
			m, sinceTs, changes, windows := mirror{}, graph.Timestamp(0), 0, 0
			r.discardLimit = &sinceTs
			r.afterTxn = func(i int) {
				if random.IntN(3) > 0 && i%6 > 0 {
					return
				}
				now := h.txns[i].commitTs
				for k, p := range h.ps {
					inc := graph.Incarnation(k + 1)
					var in []posting.ElementChange
					err := r.store.Changes(t.Context(), inc, sinceTs, &now, func(c posting.ElementChange) error {
						in = append(in, c)
						return nil
					})
					if err != nil {
						t.Fatal(err)
					}
					m.apply(t, inc, in)
					m.compare(t, r.store, p, inc, now)
					changes += len(in)
				}
				sinceTs = now
				windows++
			}
			r.run()
			if changes < 300 || windows < 10 {
				t.Errorf("test too weak: %d changes in %d intervals", changes, windows)
			}
		})
	}
}
