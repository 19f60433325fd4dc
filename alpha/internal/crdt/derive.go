package crdt

import (
	"context"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/task"
	"dragg/schema"
)

// Derive returns the edges that update the predicates with a CRDT after a merge. merged contains the merged edges of their
// merge predicates, which r must already see.
func Derive(ctx context.Context, now schema.Snapshot, r task.Runner, ts graph.Timestamp, merged []graph.Edge) ([]graph.Edge, error) {
	subjects := map[*schema.Predicate][]graph.UID{}
	type element struct {
		node
		text string
	}
	added := map[element]bool{}
	for i := range merged {
		p := MergedPredicate(now, merged[i].Predicate)
		if p == nil {
			continue
		}
		subjects[p] = append(subjects[p], merged[i].Subject)
		if p.CRDT == schema.ObservedSet && merged[i].Op == graph.Set {
			_, text, _ := strings.Cut(merged[i].Value.Str(), " ")
			added[element{node{p.Name, merged[i].Subject}, text}] = true
		}
	}
	var out []graph.Edge
	for p, uids := range subjects {
		slices.Sort(uids)
		uids = slices.Compact(uids)
		states, err := readStates(ctx, now, r, ts, p, uids)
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
				if old, ok := stored[i][text]; !ok || !sameFacets(old.Facets, e.Facets) || added[element{node{p.Name, uid}, text}] {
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

// MergedPredicate returns the predicate whose merge predicate is called name, or nil if there is none.
func MergedPredicate(now schema.Snapshot, name graph.Predicate) *schema.Predicate {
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
func (s *state) edges(p *schema.Predicate, subject graph.UID) map[string]graph.Edge {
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
