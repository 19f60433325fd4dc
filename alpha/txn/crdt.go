package txn

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"dragg/alpha/alter"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/query/task"
	"dragg/schema"
)

// Other sites receive the writes of a predicate with a CRDT through its merge predicate (see schema.MergePredicate), which merges like any
// other data. A mutation writes to both. A merge writes to the merge predicate, and then derives the predicate from it.
//
//	counter   one value per site: the sum of the site's additions. The counter is the sum of all values.
//	orset     one element per addition: a random id and the added value. Removing a value deletes the additions that the
//	          transaction sees. A value is in the set as long as one addition is left.

// crdtWriter adds edges of merge predicates to the edges of a transaction.
type crdtWriter struct {
	startTs graph.Timestamp
	reader  task.Runner
	site    graph.SiteID
	schema  schema.Snapshot
	nodes   map[crdtNode]*crdtState
}

// crdtNode identifies the counter or set of a graph node.
type crdtNode struct {
	predicate graph.Predicate
	subject   graph.UID
}

// crdtState is the content of a merge predicate for a graph node, including the earlier steps of the request.
type crdtState struct {
	shares    map[string]types.Value // share of each site in a counter: the sum of the site's additions; the key for site 3 is s3
	additions map[string][]addition  // additions to a set, by the text of the value or edge
}

// addition is an element of the merge predicate of a set.
type addition struct {
	text   string // id, space, text of the added value or edge
	facets []graph.Facet
}

// addCRDTs adds the edges of merge predicates to the steps. It returns an error if a step decreases a growing counter.
func addCRDTs(
	ctx context.Context, st *shard.State, a *alter.Alterer, startTs graph.Timestamp, r task.Runner, steps [][]graph.Edge,
) ([][]graph.Edge, error) {
	if !st.Schema().HasCRDTs() {
		return steps, nil
	}
	w := crdtWriter{startTs: startTs, reader: r, site: graph.SiteID(st.Site().GetId()), schema: st.Schema(), nodes: map[crdtNode]*crdtState{}}
	touched, err := w.load(ctx, steps)
	if err != nil || len(touched) == 0 {
		return steps, err
	}
	if err := createMergePredicates(ctx, st, a, touched); err != nil {
		return nil, err
	}
	out := make([][]graph.Edge, len(steps))
	for i, edges := range steps {
		if out[i], err = w.step(edges); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// createMergePredicates creates the merge predicates that are missing.
func createMergePredicates(ctx context.Context, st *shard.State, a *alter.Alterer, defs []*schema.Predicate) error {
	var missing []*schema.Predicate
	for _, p := range defs {
		if m := p.MergePredicate(); !st.Schema().Has(m.Name) {
			missing = append(missing, m)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return a.CreatePredicates(ctx, missing)
}

// load reads the merge predicates of all graph nodes that the steps change. It returns the predicates of the steps that have a
// CRDT.
func (w *crdtWriter) load(ctx context.Context, steps [][]graph.Edge) (touched []*schema.Predicate, err error) {
	subjects := map[graph.Predicate][]graph.UID{}
	for _, edges := range steps {
		for i := range edges {
			name := edges[i].Predicate
			if subjects[name] != nil {
				subjects[name] = append(subjects[name], edges[i].Subject)
			} else if p, ok := w.schema.Predicate(name); ok && p.CRDT != schema.LastWriterWins {
				touched = append(touched, p)
				subjects[name] = []graph.UID{edges[i].Subject}
			}
		}
	}
	for _, p := range touched {
		uids := subjects[p.Name]
		slices.Sort(uids)
		states, err := readCRDTs(ctx, w.schema, w.reader, w.startTs, p, slices.Compact(uids))
		if err != nil {
			return nil, err
		}
		for uid, s := range states {
			w.nodes[crdtNode{p.Name, uid}] = s
		}
	}
	return touched, nil
}

// readCRDTs reads the merge predicate of p for the given graph nodes.
func readCRDTs(
	ctx context.Context, now schema.Snapshot, r task.Runner, ts graph.Timestamp, p *schema.Predicate, uids []graph.UID,
) (map[graph.UID]*crdtState, error) {
	out := map[graph.UID]*crdtState{}
	for _, uid := range uids {
		out[uid] = &crdtState{shares: map[string]types.Value{}, additions: map[string][]addition{}}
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

// step returns the edges of a step, followed by those that it causes in merge predicates.
func (w *crdtWriter) step(edges []graph.Edge) ([]graph.Edge, error) {
	out := slices.Clone(edges)
	deleted := map[graph.UID]bool{} // graph nodes that lose all their types, as by S * *
	for i := range edges {
		if e := &edges[i]; e.Op == graph.DeleteAll && e.Predicate.Name == schema.TypePredicate {
			deleted[e.Subject] = true
		}
	}
	for _, deletions := range []bool{true, false} { // within a step, deletions come first
		for i := range edges {
			e := &edges[i]
			s := w.nodes[crdtNode{e.Predicate, e.Subject}]
			if s == nil || (e.Op != graph.Set) != deletions {
				continue
			}
			p, _ := w.schema.Predicate(e.Predicate)
			if p.CRDT == schema.ObservedSet {
				out = s.writeSet(out, p, e)
				continue
			}
			if e.Op == graph.Set || !deleted[e.Subject] {
				if err := s.checkGrows(p, e); err != nil {
					return nil, err
				}
			}
			out = s.writeCounter(out, p, e, w.site)
			if e.Op == graph.Set {
				out[i].Value, _ = s.total(p) // a sum of floats may differ from the value that the client has set
			}
		}
	}
	return out, nil
}

// checkGrows returns an error if e decreases or deletes a growing counter.
func (s *crdtState) checkGrows(p *schema.Predicate, e *graph.Edge) error {
	now, exists := s.total(p)
	switch {
	case p.CRDT != schema.GrowingCounter || !exists:
	case e.Op != graph.Set:
		return fault.New(fault.Invalid, "%s is @crdt(gcounter), which only grows: its value is %s. It can only be deleted with its graph node, "+
			"by <%s> * * or together with <%[3]s> <%s> *", p.Name, now.Text(), e.Subject, schema.TypePredicate)
	case number(e.Value) < number(now):
		return fault.New(fault.Invalid, "%s is @crdt(gcounter), which only grows: its value is %s", p.Name, now.Text())
	}
	return nil
}

// writeCounter appends the edges that change this site's share of a counter. The edge e is the client's change of the counter. A
// deletion deletes the shares of all sites.
func (s *crdtState) writeCounter(out []graph.Edge, p *schema.Predicate, e *graph.Edge, site graph.SiteID) []graph.Edge {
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
func (s *crdtState) total(p *schema.Predicate) (types.Value, bool) {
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
func (s *crdtState) writeSet(out []graph.Edge, p *schema.Predicate, e *graph.Edge) []graph.Edge {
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
func (s *crdtState) elements(p *schema.Predicate, subject graph.UID) map[string]graph.Edge {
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

// deriveCRDTs returns the edges that update the predicates with a CRDT after a merge. merged contains the merged edges of their
// merge predicates, which r must already see.
func deriveCRDTs(ctx context.Context, now schema.Snapshot, r task.Runner, ts graph.Timestamp, merged []graph.Edge) ([]graph.Edge, error) {
	subjects := map[*schema.Predicate][]graph.UID{}
	type element struct {
		crdtNode
		text string
	}
	added := map[element]bool{}
	for i := range merged {
		p := mergedPredicate(now, merged[i].Predicate)
		if p == nil {
			continue
		}
		subjects[p] = append(subjects[p], merged[i].Subject)
		if p.CRDT == schema.ObservedSet && merged[i].Op == graph.Set {
			_, text, _ := strings.Cut(merged[i].Value.Str(), " ")
			added[element{crdtNode{p.Name, merged[i].Subject}, text}] = true
		}
	}
	var out []graph.Edge
	for p, uids := range subjects {
		slices.Sort(uids)
		uids = slices.Compact(uids)
		states, err := readCRDTs(ctx, now, r, ts, p, uids)
		if err != nil {
			return nil, err
		}
		stored, err := storedElements(ctx, r, ts, p, uids)
		if err != nil {
			return nil, err
		}
		for i, uid := range uids {
			wanted := states[uid].edges(p, uid)
			for text, e := range wanted {
				// An added element is written even if it is stored, so that this merge conflicts with a transaction that deletes the element.
				if old, ok := stored[i][text]; !ok || !sameFacets(old.Facets, e.Facets) || added[element{crdtNode{p.Name, uid}, text}] {
					out = append(out, e)
				}
			}
			for text, e := range stored[i] {
				if _, ok := wanted[text]; !ok && p.CRDT == schema.ObservedSet {
					e.Op = graph.Delete
					out = append(out, e)
				} else if len(wanted) == 0 {
					out = append(out, graph.Edge{Subject: uid, Predicate: p.Name, Op: graph.DeleteAll})
				}
			}
		}
	}
	return out, nil
}

// mergedPredicate returns the predicate whose merge predicate is called name, or nil if there is none.
func mergedPredicate(now schema.Snapshot, name graph.Predicate) *schema.Predicate {
	of, ok := schema.MergedPredicate(name.Name)
	if !ok {
		return nil
	}
	p, ok := now.Predicate(graph.Predicate{Namespace: name.Namespace, Name: of})
	if !ok || p.CRDT == schema.LastWriterWins {
		return nil
	}
	return p
}

// edges returns the value of a counter or the elements of a set as edges, by their text.
func (s *crdtState) edges(p *schema.Predicate, subject graph.UID) map[string]graph.Edge {
	if p.CRDT == schema.ObservedSet {
		return s.elements(p, subject)
	}
	v, ok := s.total(p)
	if !ok {
		return nil
	}
	return map[string]graph.Edge{v.Text(): {Subject: subject, Predicate: p.Name, Value: v, Accepted: true}}
}

// storedElements returns the values or edges of a predicate with a CRDT, by their text.
func storedElements(
	ctx context.Context, r task.Runner, ts graph.Timestamp, p *schema.Predicate, uids []graph.UID,
) ([]map[string]graph.Edge, error) {
	t := task.Task{Kind: task.Values, Predicate: p.Name, Frontier: uids, Facets: &task.Facets{All: true}}
	if p.IsUID() {
		t.Kind = task.Edges
	}
	res, err := r.Run(ctx, ts, []task.Task{t})
	out := make([]map[string]graph.Edge, len(uids))
	if err != nil || len(res[0].Offsets) == 0 {
		return out, err
	}
	found := &res[0]
	for i, uid := range uids {
		out[i] = map[string]graph.Edge{}
		for j := found.Offsets[i]; j < found.Offsets[i+1]; j++ {
			e := graph.Edge{Subject: uid, Predicate: p.Name}
			if p.IsUID() {
				e.Object = found.Targets[j]
			} else {
				e.Value = found.Values[j]
			}
			if found.Facets != nil {
				e.Facets = found.Facets[j]
			}
			out[i][elementText(p, &e)] = e
		}
	}
	return out, nil
}

func sameFacets(a, b []graph.Facet) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(f graph.Facet) bool {
		return !slices.ContainsFunc(b, func(g graph.Facet) bool { return f.Key == g.Key && types.Equal(f.Value, g.Value) })
	})
}
