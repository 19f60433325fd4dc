package workload

import (
	"context"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/schema"
	"dragg/systest/depgraph"
)

// This file has the checks that all workloads with parallel relationships share.

// compareDirections checks the ascending ids of the relationships that one read has found from their starts, and from their ends.
func compareDirections(t *depgraph.Txn, outgoing, incoming []int64) (violations []string) {
	if !slices.Equal(outgoing, incoming) {
		violations = append(violations, fmt.Sprintf("at %v the starts had the relationships %v, and the ends %v", t.Return, outgoing, incoming))
	}
	for i := 1; i < len(outgoing); i++ {
		if outgoing[i] == outgoing[i-1] {
			violations = append(violations, fmt.Sprintf("at %v relationship %d existed twice", t.Return, outgoing[i]))
		}
	}
	return violations
}

// damaged reports stored edges that do not fit together. Its key is the description.
const damaged depgraph.Act = "damaged"

// readStored reads the edges and companions of a type with DQL. A further relationship needs both of its edges and the edge of its pair,
// and a stand-in needs a further relationship (decision 29).
func readStored(ctx context.Context, c *Client, t *depgraph.Txn, typ string) error {
	var r struct {
		Edges, From, To []struct {
			UID     string
			Targets []struct {
				UID       string
				IsStandIn bool
				Other     uint64
			}
		}
	}
	err := query(ctx, c.alpha().NewReadOnlyTxn(), fmt.Sprintf(`{
		edges(func: has(%[1]s)) { uid targets: %[1]s @facets(isStandIn: dgraph.standin) { uid } }
		from(func: has(%[2]s)) { uid targets: %[2]s @facets(other: dgraph.end) { uid } }
		to(func: has(%[3]s)) { uid targets: %[3]s @facets(other: dgraph.start) { uid } } }`, typ, schema.FromName(typ), schema.ToName(typ)), &r)
	if err != nil {
		return err
	}
	report := func(format string, args ...any) {
		t.Ops = append(t.Ops, depgraph.Op{Does: damaged, Key: fmt.Sprintf(format, args...)})
	}
	type pair struct{ start, end string }
	further, halves := map[pair]bool{}, map[pair]map[string]int{}
	for side, nodes := range slices.Concat(r.From, r.To) {
		for _, e := range nodes.Targets {
			p := pair{nodes.UID, graph.UID(e.Other).String()}
			if side >= len(r.From) {
				p = pair{p.end, p.start}
			}
			if !further[p] {
				further[p], halves[p] = true, map[string]int{}
			}
			halves[p][e.UID]++
		}
	}
	for _, n := range r.Edges {
		for _, e := range n.Targets {
			p := pair{n.UID, e.UID}
			if e.IsStandIn && !further[p] {
				report("the pair %v had only a stand-in", p)
			}
			delete(further, p)
		}
	}
	for p, ids := range halves {
		if further[p] {
			report("the pair %v had further relationships, but no edge", p)
		}
		for id, n := range ids {
			if n != 2 {
				report("relationship %s of the pair %v was in only one companion", id, p)
			}
		}
	}
	return nil
}

func storedViolations(txns []*depgraph.Txn) (violations []string) {
	for _, t := range txns {
		for _, op := range t.Ops {
			if op.Does == damaged {
				violations = append(violations, fmt.Sprintf("at %v %s", t.Return, op.Key))
			}
		}
	}
	return violations
}
