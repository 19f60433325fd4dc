package crdt

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/query/task"
	"dragg/schema"
)

// mapStore holds the values and edges of one site in a map. For each value or edge, the map contains the newest write.
type mapStore map[string]stampedEdge

type stampedEdge struct {
	graph.Edge
	at graph.Stamp
}

// keyOf identifies what an edge sets or deletes: an element of a list, or the value in a language.
func keyOf(p *schema.Predicate, e *graph.Edge) string {
	id := e.Lang
	if p.List {
		id = elementText(p, e)
	}
	return fmt.Sprint(e.Subject, " ", p.Name.Name, " ", id)
}

// write applies an edge, unless the store has a newer write of the same value or edge.
func (m mapStore) write(p *schema.Predicate, e graph.Edge, at graph.Stamp) {
	if e.Op == graph.DeleteAll && e.Lang == "" {
		for k, old := range m {
			if old.Subject == e.Subject && old.Predicate == e.Predicate && old.Op == graph.Set {
				old.Op, old.at = graph.Delete, at
				m[k] = old
			}
		}
		return
	}
	if k := keyOf(p, &e); !at.Before(m[k].at) {
		m[k] = stampedEdge{e, at}
	}
}

// Run implements task.Runner.
func (m mapStore) Run(_ context.Context, _ graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	out := make([]task.Result, len(batch))
	for i, t := range batch {
		r := &out[i]
		r.Offsets = []uint32{0}
		for _, uid := range t.Frontier {
			for _, k := range slices.Sorted(maps.Keys(m)) {
				e := m[k]
				if e.Subject != uid || e.Predicate != t.Predicate || e.Op != graph.Set {
					continue
				}
				if t.Kind == task.Edges {
					r.Targets = append(r.Targets, e.Object)
				} else {
					r.Values, r.Langs = append(r.Values, e.Value), append(r.Langs, e.Lang)
				}
				r.Facets = append(r.Facets, e.Facets)
			}
			r.Offsets = append(r.Offsets, uint32(max(len(r.Targets), len(r.Values))))
		}
	}
	return out, nil
}

// crdtSite is a site with its own store. It writes and merges like a cluster. Other sites receive only the writes of its merge
// predicates.
type crdtSite struct {
	t     *testing.T
	id    graph.SiteID
	now   schema.Snapshot
	store mapStore
	has   map[string]bool // the additions that have arrived, for the expected result
}

func (s *crdtSite) predicate(p graph.Predicate) *schema.Predicate {
	s.t.Helper()
	def, ok := s.now.Predicate(p)
	if !ok {
		s.t.Fatalf("no predicate %s", p)
	}
	return def
}

// commit executes a mutation of a client.
func (s *crdtSite) commit(ts graph.Timestamp, edges ...graph.Edge) error {
	s.t.Helper()
	w := writer{startTs: ts, reader: s.store, site: s.id, schema: s.now, nodes: map[node]*state{}}
	w.mayRead = func(string) bool { return true }
	if _, err := w.load(s.t.Context(), [][]graph.Edge{edges}); err != nil {
		s.t.Fatal(err)
	}
	all, err := w.step(edges)
	if err != nil {
		return err
	}
	for _, deletions := range []bool{true, false} {
		for _, e := range all {
			if (e.Op != graph.Set) == deletions {
				s.store.write(s.predicate(e.Predicate), e, graph.Stamp{Ts: ts, Site: s.id})
			}
		}
	}
	return nil
}

// pull merges all that another site has.
func (s *crdtSite) pull(from *crdtSite, ts graph.Timestamp) {
	s.t.Helper()
	var merged []graph.Edge
	for _, e := range from.store {
		if _, ok := schema.MergedPredicate(e.Predicate.Name); ok {
			s.store.write(s.predicate(e.Predicate), e.Edge, e.at)
			merged = append(merged, e.Edge)
		}
	}
	derived, err := Derive(s.t.Context(), s.now, s.store, ts, merged)
	if err != nil {
		s.t.Fatal(err)
	}
	for _, e := range derived {
		s.store.write(s.predicate(e.Predicate), e, graph.Stamp{Ts: ts, Site: s.id})
	}
	maps.Copy(s.has, from.has)
}

// visible returns what clients see of a predicate.
func (s *crdtSite) visible(name string) (out []string) {
	for _, e := range s.store {
		if e.Predicate.Name == name && e.Op == graph.Set {
			out = append(out, elementText(s.predicate(e.Predicate), &e.Edge))
		}
	}
	slices.Sort(out)
	return out
}

func crdtSites(t *testing.T, n int) (sites []*crdtSite) {
	t.Helper()
	u, err := schema.Parse("likes: int @crdt(counter) .\nsize: float @crdt(gcounter) .\ntags: [string] @crdt(orset) .\nfriend: [uid] @crdt(orset) .")
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range slices.Clone(u.Predicates) {
		u.Predicates = append(u.Predicates, p.MergePredicate())
	}
	for i := range n {
		sites = append(sites, &crdtSite{t: t, id: graph.SiteID(i + 1), now: (schema.Snapshot{}).With(u), store: mapStore{}, has: map[string]bool{}})
	}
	return sites
}

// Sites that change counters and sets at the same time, and exchange the changes in any order, end with the same data. No addition to a
// counter is lost, and a removal from a set removes only what its site had received.
func TestCRDTsAgree(t *testing.T) {
	const subject = graph.UID(1)
	for _, seed := range seed.Series(t, seed.Rounds(100, 3000)) {
		random := rand.New(rand.NewPCG(seed, 1))
		sites := crdtSites(t, 2+random.IntN(3))
		sum, additions, removed := int64(0), 0, map[string]bool{}
		for ts := graph.Timestamp(10); ts < 60; ts++ {
			s := sites[random.IntN(len(sites))]
			tag := fmt.Sprint("t", random.IntN(3))
			switch random.IntN(4) {
			case 0:
				change, value := int64(random.IntN(9)-4), int64(0)
				if v := s.visible("likes"); len(v) > 0 {
					fmt.Sscan(v[0], &value)
				}
				sum += change
				if err := s.commit(ts, graph.Edge{Subject: subject, Predicate: graph.Pred("likes"), Value: types.OfInt(value + change)}); err != nil {
					t.Fatal(err)
				}
			case 1:
				additions++
				s.has[fmt.Sprint(tag, " ", additions)] = true
				if err := s.commit(ts, graph.Edge{Subject: subject, Predicate: graph.Pred("tags"), Value: types.OfString(tag)}); err != nil {
					t.Fatal(err)
				}
			case 2:
				for a := range s.has {
					if a[:2] == tag {
						removed[a] = true
					}
				}
				err := s.commit(ts, graph.Edge{Subject: subject, Predicate: graph.Pred("tags"), Value: types.OfString(tag), Op: graph.Delete})
				if err != nil {
					t.Fatal(err)
				}
			default:
				s.pull(sites[random.IntN(len(sites))], ts)
			}
		}
		for range sites {
			for _, a := range sites {
				for _, b := range sites {
					a.pull(b, 100)
				}
			}
		}
		var want []string
		for a := range sites[0].has {
			if !removed[a] && !slices.Contains(want, a[:2]) {
				want = append(want, a[:2])
			}
		}
		slices.Sort(want)
		for _, s := range sites {
			if got := s.visible("tags"); !slices.Equal(got, want) {
				t.Errorf("seed %d, site %d: tags are %v, want %v", seed, s.id, got, want)
			}
			if got := s.visible("likes"); len(got) > 0 && got[0] != fmt.Sprint(sum) || len(got) == 0 && sum != 0 {
				t.Errorf("seed %d, site %d: likes is %v, want %d", seed, s.id, got, sum)
			}
		}
		if t.Failed() {
			return
		}
	}
}

func TestCRDTRules(t *testing.T) {
	a := crdtSites(t, 1)[0]
	size := func(v float64) graph.Edge {
		return graph.Edge{Subject: 1, Predicate: graph.Pred("size"), Value: types.OfFloat(v)}
	}
	if err := a.commit(1, size(3)); err != nil {
		t.Fatal(err)
	}
	if err := a.commit(2, size(2)); err == nil || a.visible("size")[0] != "3" {
		t.Errorf("a growing counter was decreased to %v: %v", a.visible("size"), err)
	}
	drop := graph.Edge{Subject: 1, Predicate: graph.Pred("size"), Op: graph.DeleteAll}
	if err := a.commit(3, drop); err == nil {
		t.Error("a growing counter was deleted")
	}
	since := []graph.Facet{{Key: "since", Value: types.OfInt(1999)}}
	if err := a.commit(4, graph.Edge{Subject: 1, Predicate: graph.Pred("friend"), Object: 7, Facets: since}); err != nil {
		t.Fatal(err)
	}
	b := crdtSites(t, 2)[1]
	b.pull(a, 5)
	if got := b.store["0x1 friend 0x7"]; got.Object != 7 || !sameFacets(got.Facets, since) {
		t.Errorf("the edge arrived as %v", got.Edge)
	}
}
