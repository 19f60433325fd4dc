package lookup

import (
	"context"
	"fmt"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema/tok"
)

// topInSpan is like within, for a task that needs only the first N graph nodes in the order of their values. It reads the index
// in that order until it has N nodes. All omitted nodes come after the returned ones. The predicate must have no language tags.
func (b *builder) topInSpan(ctx context.Context, k tok.Tokenizer, s span) (candidates, error) {
	prefix, from, to := b.keyBounds(k, "", s)
	var matches, unverified []uidset.Set
	n := 0
	err := b.listsInOrder(ctx, k, from, to, func(key []byte, l posting.List) bool {
		if token := string(key[len(prefix):]); s.testEnds && (token == s.lo || !s.unbounded && token == s.hi) {
			unverified = append(unverified, l.UIDs())
			return true
		}
		pg := b.firstEqual(k, n)
		set := page(neededFor(pg, l), pg)
		matches = append(matches, set)
		n += set.Len()
		return n < b.topN.N
	})
	return candidates{matches: merge(matches), unverified: merge(unverified)}, err
}

// firstEqual returns the page with those graph nodes of a token that may be among the first N, if n others precede them. All of them may
// be, unless they have the same value, and equal values are ordered by uid.
func (b *builder) firstEqual(k tok.Tokenizer, n int) graph.Page {
	if b.topN.ByUID && !k.Lossy() && k.Type() != types.Any {
		return graph.Page{First: b.topN.N - n}
	}
	return graph.Page{}
}

// Conditions for searching an index for the first graph nodes of a frontier, instead of reading the values of all of them.
const (
	minTopNFrontier      = 256 // minimum size of the frontier
	minTopNRatio         = 8   // minimum ratio of the frontier to the number of requested graph nodes
	topNCostDivisor      = 4   // the search stops if it would cost more than 1/topNCostDivisor of reading all values
	intersectionsPerList = 16  // graph nodes that can be looked up in an index list at the cost of reading one list
)

// topCandidates uses an index to find a subset of the frontier that contains the first graph nodes in the requested order. It
// returns false if all values have to be read.
func (r *runner) topCandidates(ctx context.Context, t *task.Task, p Tablet) (first []graph.UID, ok bool, err error) {
	if t.TopN.N <= 0 || len(t.Frontier) < minTopNFrontier || t.TopN.N > len(t.Frontier)/minTopNRatio ||
		p.Lang || p.List || len(t.Langs) > 0 || t.Facets != nil || t.Page != (graph.Page{}) {
		return nil, false, nil
	}
	k := p.index(tok.Tokenizer.Sortable)
	if k == nil {
		return nil, false, nil
	}
	b := builder{r: r, p: p, topN: t.TopN}
	prefix, from, to := b.keyBounds(k, "", span{unbounded: true})
	nodes := uidset.FromSorted(t.Frontier)
	cost, most := 0, len(t.Frontier)/topNCostDivisor
	var sets []uidset.Set
	n, lastPart := 0, ""
	err = b.listsInOrder(ctx, k, from, to, func(key []byte, l posting.List) bool {
		if p.Type == types.Any { // the order among the tokens with one part says nothing, so all of them are needed
			part, _ := tok.OrderedPart(string(key[len(prefix):]))
			if n >= b.topN.N && part != lastPart {
				return false
			}
			lastPart = part
		}
		set := uidset.And(l.UIDs(), nodes)
		cost += 1 + min(l.Len(), len(t.Frontier))/intersectionsPerList
		if !set.IsEmpty() {
			set = page(set, b.firstEqual(k, n))
			sets = append(sets, set)
			n += set.Len()
		}
		if n >= b.topN.N {
			return p.Type == types.Any
		}
		return cost < most
	})
	if err != nil || n < b.topN.N && cost >= most {
		return nil, false, err
	}
	return merge(sets).Slice(), true, nil
}

// listsInOrder calls visit for the lists of an index in the order that the task requests, until visit returns false.
func (b *builder) listsInOrder(
	ctx context.Context, k tok.Tokenizer, from, to []byte, visit func(key []byte, l posting.List) (continues bool),
) error {
	if err := b.r.view.EachList(ctx, from, to, b.topN.Desc, visit); err != nil {
		return fmt.Errorf("scan index %s of %s: %w", k.Name(), b.p.Name, err)
	}
	return nil
}
