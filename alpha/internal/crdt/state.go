package crdt

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/query/task"
	"dragg/schema"
)

// state is the content of a merge predicate for a graph node, including the earlier steps of the request.
type state struct {
	shares    map[string]types.Value // share of each site in a counter: the sum of the site's additions; the key for site 3 is s3
	additions map[string][]addition  // additions to a set, by the text of the value or edge
}

// addition is an element of the merge predicate of a set.
type addition struct {
	text   string // id, space, text of the added value or edge
	facets []graph.Facet
}

// readStates reads the merge predicate of p for the given graph nodes.
func readStates(
	ctx context.Context, now schema.Snapshot, r task.Runner, ts graph.Timestamp, p *schema.Predicate, uids []graph.UID,
) (map[graph.UID]*state, error) {
	out := map[graph.UID]*state{}
	for _, uid := range uids {
		out[uid] = &state{shares: map[string]types.Value{}, additions: map[string][]addition{}}
	}
	m := p.MergePredicate()
	if !now.Has(m.Name) {
		return out, nil
	}
	t := task.Task{Kind: task.Values, Predicate: m.Name, Frontier: uids, Facets: &task.Facets{All: true}}
	if m.Lang {
		t.Langs = []string{"*"}
	}
	res, err := r.Run(ctx, ts, []task.Task{t})
	if err != nil || len(res[0].Offsets) == 0 {
		return out, err
	}
	found := &res[0]
	for i, uid := range uids {
		s := out[uid]
		for j := found.Offsets[i]; j < found.Offsets[i+1]; j++ {
			if m.Lang {
				s.shares[strings.Clone(found.Langs[j])] = found.Values[j]
				continue
			}
			a := addition{text: strings.Clone(found.Values[j].Str())}
			if found.Facets != nil {
				a.facets = found.Facets[j]
			}
			_, value, _ := strings.Cut(a.text, " ")
			s.additions[value] = append(s.additions[value], a)
		}
	}
	return out, nil
}

// checkGrows returns an error if e decreases or deletes a growing counter.
func (s *state) checkGrows(p *schema.Predicate, e *graph.Edge, mayRead func(predicate string) bool) error {
	now, exists := s.total(p)
	if p.CRDT != schema.GrowingCounter || !exists || e.Op == graph.Set && number(e.Value) >= number(now) {
		return nil
	}
	reason := fmt.Sprintf("%s is @crdt(gcounter), which only grows", p.Name)
	if mayRead(p.Name.Name) {
		reason += ": its value is " + now.Text()
	}
	if e.Op != graph.Set {
		return fault.New(fault.Invalid, "%s. It can only be deleted with its graph node, by <%s> * * or together with <%[2]s> <%s> *",
			reason, e.Subject, schema.TypePredicate)
	}
	return fault.New(fault.Invalid, "%s", reason)
}

// writeCounter appends the edges that change this site's share of a counter. The edge e is the client's change of the counter. A
// deletion deletes the shares of all sites.
func (s *state) writeCounter(out []graph.Edge, p *schema.Predicate, e *graph.Edge, site graph.SiteID) []graph.Edge {
	now, exists := s.total(p)
	m := p.MergePredicate().Name
	if e.Op != graph.Set {
		if e.Op == graph.DeleteAll || exists && types.Equal(now, e.Value) {
			for _, tag := range sortedTags(s.shares) {
				out = append(out, graph.Edge{Subject: e.Subject, Predicate: m, Op: graph.DeleteAll, Lang: tag})
			}
			clear(s.shares)
		}
		return out
	}
	own := fmt.Sprintf("s%d", site)
	s.shares[own] = add(p, s.shares[own], e.Value, now)
	return append(out, graph.Edge{Subject: e.Subject, Predicate: m, Value: s.shares[own], Lang: own})
}

// total returns the value of a counter, and reports whether it exists.
func (s *state) total(p *schema.Predicate) (types.Value, bool) {
	sum := zero(p)
	for _, tag := range sortedTags(s.shares) { // always in the same order, because sums of floats depend on it
		sum = add(p, sum, s.shares[tag], zero(p))
	}
	return sum, len(s.shares) > 0
}

func sortedTags(m map[string]types.Value) []string {
	tags := make([]string, 0, len(m))
	for tag := range m {
		tags = append(tags, tag)
	}
	slices.Sort(tags)
	return tags
}

func zero(p *schema.Predicate) types.Value {
	if p.Type == types.Int {
		return types.OfInt(0)
	}
	return types.OfFloat(0)
}

// add returns a + b − c in the type of the counter p. A zero Value counts as 0.
func add(p *schema.Predicate, a, b, c types.Value) types.Value {
	if p.Type == types.Int {
		return types.OfInt(integer(a) + integer(b) - integer(c))
	}
	return types.OfFloat(number(a) + number(b) - number(c))
}

func integer(v types.Value) int64 {
	if v.Type() == types.Int {
		return v.Int()
	}
	return int64(number(v))
}

func number(v types.Value) float64 {
	switch v.Type() {
	case types.Int:
		return float64(v.Int())
	case types.Float:
		return v.Float()
	}
	return 0
}

// writeSet appends the edges that change the additions to a set. The edge e is the client's change of the set.
func (s *state) writeSet(out []graph.Edge, p *schema.Predicate, e *graph.Edge) []graph.Edge {
	m := p.MergePredicate().Name
	remove := func(text string) {
		for _, a := range s.additions[text] {
			out = append(out, graph.Edge{Subject: e.Subject, Predicate: m, Op: graph.Delete, Value: types.OfString(a.text)})
		}
		delete(s.additions, text)
	}
	if e.Op == graph.DeleteAll {
		for text := range s.additions {
			remove(text)
		}
		return out
	}
	text := elementText(p, e)
	remove(text)
	if e.Op == graph.Set {
		a := addition{text: fmt.Sprintf("%016x %s", rand.Uint64(), text), facets: e.Facets}
		s.additions[text] = []addition{a}
		out = append(out, graph.Edge{Subject: e.Subject, Predicate: m, Value: types.OfString(a.text), Facets: e.Facets})
	}
	return out
}

// elementText returns a value or edge of a set as text.
func elementText(p *schema.Predicate, e *graph.Edge) string {
	if p.IsUID() {
		return e.Object.String()
	}
	return e.Value.Text()
}

// elements returns the elements of a set as edges of a graph node, by their text. An element that was added several times has the
// facets of the addition with the largest id, so that they are the same at every site.
func (s *state) elements(p *schema.Predicate, subject graph.UID) map[string]graph.Edge {
	out := map[string]graph.Edge{}
	for text, list := range s.additions {
		last := slices.MaxFunc(list, func(a, b addition) int { return cmp.Compare(a.text, b.text) })
		e := graph.Edge{Subject: subject, Predicate: p.Name, Facets: last.facets, Accepted: true}
		v, err := types.Convert(types.OfString(text), p.Type)
		if err != nil {
			continue // it was added under another type, and removed before the type changed; the removal has not arrived yet
		}
		if p.IsUID() {
			e.Object = graph.UID(v.UID())
		} else {
			e.Value = v
		}
		out[text] = e
	}
	return out
}
