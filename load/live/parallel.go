package live

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// With Config.ParallelEdges, the first edge of a pair of graph nodes is loaded as usual, and each other one as a further relationship
// (decision 29). The choice for a statement is stored with the external ids, so that a resumed load repeats it instead of adding an edge.

// pairs contains the starts and ends of the edges of a predicate, in the database and in the files so far.
type pairs map[[2]graph.UID]struct{}

// add adds a pair, and reports whether it already had an edge.
func (p pairs) add(start, end graph.UID) (isRepeated bool) {
	_, isRepeated = p[[2]graph.UID{start, end}]
	p[[2]graph.UID{start, end}] = struct{}{}
	return isRepeated
}

// findPairs reads the stored edges of the predicates whose repeated edges the load keeps.
func (l *loader) findPairs(ctx context.Context, p *part) error {
	if !l.cfg.ParallelEdges {
		return nil
	}
	p.pairs = map[string]pairs{}
	_, isNewDatabase := l.client.(QuadWriter)
	for _, def := range slices.Concat(p.result.New.Predicates, p.result.Existing) {
		name := def.Name.Name
		if !def.IsUID() || !def.List || schema.IsReserved(name) {
			continue
		}
		p.pairs[name] = pairs{}
		if isNewDatabase {
			continue
		}
		if err := l.readPairs(ctx, name, p.pairs[name]); err != nil {
			return fmt.Errorf("cannot read the stored edges of %s, which --parallel-edges keeps: %w", name, err)
		}
	}
	return nil
}

// Sizes of the pages of readPairs.
const (
	startsPerPage = 500
	endsPerPage   = 1000
)

// readPairs adds the stored edges of a predicate.
func (l *loader) readPairs(ctx context.Context, name string, all pairs) error {
	type node struct{ UID string }
	read := func(root, afterEnd string) (starts, full []node, err error) {
		var found struct {
			Q []struct {
				UID  string
				Ends []node
			}
		}
		err = l.query(ctx, fmt.Sprintf("{ q(func: %s) { uid ends: <%s> (first: %d, after: %s) { uid } } }", root, name, endsPerPage, afterEnd),
			&found)
		for _, start := range found.Q {
			for _, end := range start.Ends {
				all[[2]graph.UID{parseUID(start.UID), parseUID(end.UID)}] = struct{}{}
			}
			starts = append(starts, node{start.UID})
			if len(start.Ends) == endsPerPage {
				full = append(full, node{start.UID}, start.Ends[endsPerPage-1])
			}
		}
		return starts, full, err
	}
	for after := "0x0"; ; {
		starts, full, err := read(fmt.Sprintf("has(<%s>), first: %d, after: %s", name, startsPerPage, after), "0x0")
		for len(full) > 0 && err == nil { // pairs of a start with more edges, and its last end so far
			var more []node
			_, more, err = read("uid("+full[0].UID+")", full[1].UID)
			full = append(full[2:], more...)
		}
		if err != nil || len(starts) < startsPerPage {
			return err
		}
		after = starts[len(starts)-1].UID
	}
}

// parseUID returns the uid in a response or in a resolved statement.
func parseUID(text string) graph.UID {
	u, _ := strconv.ParseUint(text, 0, 64)
	return graph.UID(u)
}

// statementID returns the external id of a statement, which is the same in a repeated load of its file.
func (l *loader) statementID(of *pendingRecord) []byte {
	of.edges++
	hash := sha256.Sum256(fmt.Appendf(nil, "%s%d", record.AnonymousPrefix(of.key, of.number, of.text), of.edges))
	return append([]byte{0}, hash[:16]...) // no name of a node begins with this byte
}

// keepEdge returns the statements that store a resolved edge without replacing another one, or nil if it is the first of its pair.
func (l *loader) keepEdge(ctx context.Context, known pairs, q *nquad.Quad, of *pendingRecord) ([]nquad.Quad, error) {
	start, end := parseUID(q.Subject.Name), parseUID(q.Object.Name)
	isRepeated := known.add(start, end)
	if !isRepeated && l.cfg.XIDDir == "" {
		return nil, nil
	}
	// The id of a first edge has the uid of its start.
	id := strconv.AppendUint(strconv.AppendUint(l.statementID(of), uint64(start), 16), uint64(end), 16)
	earlier := graph.UID(l.xids.ids.get(id))
	if earlier == 0 && !isRepeated {
		l.xids.set(id, uint64(start))
	}
	if earlier == start || earlier == 0 && !isRepeated {
		return nil, nil
	}
	u, err := l.xids.uid(ctx, id)
	if err != nil {
		return nil, err
	}
	if earlier == 0 {
		l.xids.made.Add(-1) // a relationship is no graph node
	}
	relationship := nquad.Node{Kind: nquad.Named, Name: graph.UID(u).String()}
	return []nquad.Quad{
		{Subject: q.Subject, Predicate: schema.FromName(q.Predicate), Object: relationship, Facets: withUID(q.Facets, schema.EndFacet, end)},
		{Subject: q.Object, Predicate: schema.ToName(q.Predicate), Object: relationship, Facets: withUID(nil, schema.StartFacet, start)},
	}, nil
}

// withUID returns a sorted copy of facets in which a key has a uid.
func withUID(facets []graph.Facet, key string, u graph.UID) []graph.Facet {
	facets = slices.DeleteFunc(slices.Clone(facets), func(f graph.Facet) bool { return f.Key == key })
	facets = append(facets, schema.UIDFacet(key, u))
	slices.SortFunc(facets, func(a, b graph.Facet) int { return strings.Compare(a.Key, b.Key) })
	return facets
}

// renumber returns the facets of an edge of a companion whose subject gets a new uid. The other graph node gets its new uid too.
func (l *loader) renumber(ctx context.Context, p *part, q *nquad.Quad) ([]graph.Facet, error) {
	other, ok := record.OtherNode(q)
	if !ok {
		return q.Facets, nil
	}
	resolved, err := l.resolve(ctx, p, other)
	return withUID(q.Facets, schema.OtherEndFacet(q.Predicate), parseUID(resolved.Name)), err
}
