package posting_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/schema"
)

// changingSite is a site with one predicate, p, whose definition changes.
type changingSite struct {
	*testStore
	id   graph.SiteID
	sent graph.Timestamp // the other site has the commits up to here
}

// write commits edges of graph node 1 at the next time of the clock.
func (s *changingSite) write(clock *graph.Timestamp, seenTs graph.Timestamp, edges []graph.Edge) {
	s.t.Helper()
	v := s.store.View(*clock, nil)
	defer v.Close()
	d := posting.NewDeriver(v, len(edges))
	d.Site, d.SeenTs, d.DefinedTs = s.id, seenTs, 1
	if err := d.Add(s.ps[0], 1, edges); err != nil {
		s.t.Fatal(err)
	}
	s.nowTs = *clock
	s.commit(d.Derived().Pending)
	*clock++
}

// sendTo merges the new writes of s at the other site, if both have the same definition.
func (s *changingSite) sendTo(other *changingSite, clock *graph.Timestamp) {
	s.t.Helper()
	p := s.ps[0]
	if !p.SameDefinition(other.ps[0]) {
		return
	}
	newest, upto := map[uint64]graph.Edge{}, *clock
	err := s.store.Writes(s.t.Context(), 1, s.sent, &upto, func(w posting.ElementChange) error {
		if w.Stamp == (graph.Stamp{}) {
			w.Stamp = graph.Stamp{Ts: w.CommitTs, Site: s.id}
		}
		edges, err := w.Edges(p)
		for _, e := range edges {
			if id := posting.MergedElement(p, &e); !e.Stamp.Before(newest[id].Stamp) {
				newest[id] = e
			}
		}
		return err
	})
	if err != nil {
		s.t.Fatal(err)
	}
	var edges []graph.Edge
	for _, e := range newest {
		if e.Stamp.Site == s.id && e.Stamp.Ts > s.sent {
			edges = append(edges, e)
		}
	}
	other.write(clock, other.sent, edges)
	s.sent = upto
}

// content returns the values or edges of graph node 1 as queries return them, sorted.
func (s *changingSite) content() (out []string) {
	s.t.Helper()
	v := s.store.View(s.nowTs, nil)
	defer v.Close()
	l, err := v.List(keys.AppendData(nil, 1, 1))
	if err != nil {
		s.t.Fatal(err)
	}
	for id := range l.UIDs().All() {
		if s.ps[0].IsUID() {
			out = append(out, fmt.Sprint(uint64(id)))
			continue
		}
		stored, _, err := l.Get(uint64(id))
		if err == nil {
			stored.Value, err = types.Convert(stored.Value, s.ps[0].Type)
		}
		if err != nil {
			s.t.Fatal(err)
		}
		out = append(out, stored.Value.Text())
	}
	slices.Sort(out)
	return out
}

// Two sites write, exchange their writes and go through the same definitions, each at its own pace. A write has exactly its effect at its
// site, a change of the definition has none, and the sites are equal in the end.
func TestChangingDefinitions(t *testing.T) {
	for round := range uint64(seed.Rounds(600, 5000)) {
		rng := rand.New(rand.NewPCG(seed.Of(t), round))
		var definitions []*schema.Predicate
		for _, text := range [][]string{
			{"string", "[string]", "[int]", "[float]"},
			{"int", "float", "[float]", "[string]"},
			{"string", "[int]", "[string]"},
			{"uid", "[uid]"},
			{"string", "[string]", "[int]"},
			{"int", "[int]", "[string]"},
		}[round%6] {
			definitions = append(definitions, newTestStore(t, "p: "+text+" .").ps[0])
		}
		runDefinitions(t, rng, definitions)
	}
}

func changesTypeTwice(definitions []*schema.Predicate) bool {
	return len(slices.CompactFunc(slices.Clone(definitions), func(a, b *schema.Predicate) bool { return a.Type == b.Type })) > 2
}

func runDefinitions(t *testing.T, rng *rand.Rand, definitions []*schema.Predicate) {
	t.Helper()
	var sites [2]*changingSite
	for i := range sites {
		sites[i] = &changingSite{testStore: newTestStore(t, "p: string ."), id: graph.SiteID(i + 1)}
		sites[i].ps[0] = definitions[0]
	}
	clock := graph.Timestamp(1)
	var script []string
	for range 14 {
		i := rng.IntN(2)
		s, value := sites[i], fmt.Sprint(2+rng.IntN(3))
		want := s.content()
		op := []string{"set", "set", "set", "del", "star", "send", "send", "define", "define"}[rng.IntN(9)]
		if op == "del" && changesTypeTwice(definitions) && !slices.Contains(want, value) {
			continue // sites may decide this conflict differently; see TestListsOfChangingTypesBecomeEqual in systest/sitesim
		}
		script = append(script, fmt.Sprintf("site %d (%s): %s %s", s.id, s.ps[0].AppendText(nil), op, value))
		switch op {
		case "send":
			s.sendTo(sites[1-i], &clock)
		case "define":
			s.ps[0] = definitions[min(slices.Index(definitions, s.ps[0])+1, len(definitions)-1)]
		default:
			s.write(&clock, 0, s.edges(s.ps[0], op+" 1 "+value))
			want = slices.DeleteFunc(want, func(v string) bool { return v == value || op == "star" || op == "set" && !s.ps[0].List })
			if op == "set" {
				want = slices.Sorted(slices.Values(append(want, value)))
			}
		}
		if got := s.content(); !slices.Equal(got, want) {
			t.Fatalf("the site has %v, want %v, after %q", got, want, script)
		}
	}
	for _, s := range sites {
		s.ps[0] = definitions[len(definitions)-1]
	}
	sites[0].sendTo(sites[1], &clock)
	sites[1].sendTo(sites[0], &clock)
	if a, b := sites[0].content(), sites[1].content(); !slices.Equal(a, b) {
		t.Fatalf("the sites have %v and %v after %q", a, b, script)
	}
}

// A long list that had no values of an earlier definition has some after the next change.
func TestLongListChangesType(t *testing.T) {
	s, clock := &changingSite{testStore: newTestStore(t, "p: [string] .")}, graph.Timestamp(1)
	const n = 300
	var all []graph.Edge
	for i := range n {
		all = append(all, s.edges(s.ps[0], fmt.Sprint("set 1 ", i))...)
	}
	s.write(&clock, 0, all)
	for _, text := range []string{"p: [string] .", "p: [int] .", "p: [float] ."} {
		s.ps[0] = newTestStore(t, text).ps[0]
		for _, mutation := range []string{"set 1 7", "del 1 8", "set 1 8", "set 1 9"} {
			s.write(&clock, 0, s.edges(s.ps[0], mutation))
		}
		if got := s.content(); len(got) != n || len(slices.Compact(got)) != n {
			t.Fatalf("%s: the list has %v", text, got)
		}
	}
}
