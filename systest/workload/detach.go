package workload

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// Detach creates relationships among a few graph nodes, many of them parallel, while other clients delete these nodes and create them
// again. A relationship must exist exactly as long as both of its nodes.
type Detach struct {
	log
	lastID atomic.Int64
}

// Name implements Workload.
func (d *Detach) Name() string { return "detach" }

// Schema implements Workload.
func (d *Detach) Schema() []string { return nil }

// stops is the number of graph nodes that Detach has at a time.
const stops = 4

// The keys of the reads of Detach. An Append has the id of a relationship as its value, and its graph nodes as its list.
const (
	allStops   = "stops"
	endsOfLink = "ends"
	fromStarts = "from the starts"
	fromEnds   = "from the ends"
)

// Step implements Workload.
func (d *Detach) Step(ctx context.Context, c *Client) history.Outcome {
	p := parameters{"a": c.RNG.IntN(stops), "b": c.RNG.IntN(stops)}
	return d.record(c, func(t *depgraph.Txn) (err error) {
		switch k := c.RNG.IntN(20); {
		case k < 3:
			_, err = c.write(ctx, "MERGE (:Stop {stop: $a})", p)
		case k < 5:
			_, err = c.write(ctx, "MATCH (n:Stop {stop: $a}) DETACH DELETE n", p)
		case k < 6:
			_, err = c.write(ctx, "MATCH (n:Stop {stop: $a}) DELETE n", p)
			err = declinedIfViolation(err)
		case k < 7:
			err = readStored(ctx, c, t, "LINK")
		case k < 11:
			err = d.read(ctx, c, t)
		default:
			err = d.link(ctx, c, t, p)
		}
		return err
	})
}

func (d *Detach) link(ctx context.Context, c *Client, t *depgraph.Txn, p parameters) error {
	id := d.lastID.Add(1)
	p["id"] = id
	r, err := c.write(ctx, "MATCH (a:Stop {stop: $a}), (b:Stop {stop: $b}) CREATE (a)-[:LINK {id: $id}]->(b) RETURN [id(a), id(b)]", p)
	if len(r.rows) > 0 && err == nil {
		t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Append, Value: id, List: r.integers(0)})
	}
	return err
}

func (d *Detach) read(ctx context.Context, c *Client, t *depgraph.Txn) error {
	r, err := c.read(ctx, `RETURN COLLECT { MATCH (n:Stop) RETURN id(n) },
		COLLECT { MATCH (a)-[:LINK]->(b) UNWIND [a, b] AS n RETURN DISTINCT id(n) },
		COLLECT { MATCH (a:Stop) CALL (a) { MATCH (a)-[r:LINK]->() RETURN r } RETURN r.id ORDER BY r.id },
		COLLECT { MATCH (b:Stop) CALL (b) { MATCH (b)<-[r:LINK]-() RETURN r } RETURN r.id ORDER BY r.id }`, nil)
	if err != nil {
		return err
	}
	for i, key := range []string{allStops, endsOfLink, fromStarts, fromEnds} {
		t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Read, Key: key, List: r.integers(i)})
	}
	return nil
}

// Final implements Workload.
func (d *Detach) Final(ctx context.Context, c *Client) (err error) {
	d.record(c, func(t *depgraph.Txn) error { err = d.read(ctx, c, t); return err })
	if err == nil {
		d.record(c, func(t *depgraph.Txn) error { err = readStored(ctx, c, t, "LINK"); return err })
	}
	return err
}

// Check implements Workload.
func (d *Detach) Check() (violations []string, summary string) {
	links, nodes := map[int64][]*depgraph.Txn{}, map[int64]bool{} // links has the acknowledged ones, by their starts
	linked, reads := 0, 0
	for _, t := range d.Txns() { // in the order of their ends, so links has all that have ended before t began
		if len(t.Ops) == 1 && t.Ops[0].Does == depgraph.Append {
			linked++
			links[t.Ops[0].List[0]] = append(links[t.Ops[0].List[0]], t)
		}
		if len(t.Ops) == 0 || t.Ops[0].Key != allStops {
			continue
		}
		reads++
		present, ends, ids := t.Ops[0].List, t.Ops[1].List, t.Ops[2].List
		violations = append(violations, compareDirections(t, ids, t.Ops[3].List)...)
		for _, n := range ends {
			if !slices.Contains(present, n) {
				violations = append(violations, fmt.Sprintf("at %v the deleted graph node %#x had a relationship", t.Return, n))
			}
		}
		for _, n := range present {
			nodes[n] = true
			for _, l := range links[n] {
				if op := l.Ops[0]; l.Return < t.Invoke && slices.Contains(present, op.List[1]) && !slices.Contains(ids, op.Value) {
					violations = append(violations, fmt.Sprintf("at %v relationship %d was missing, although its nodes existed", t.Invoke, op.Value))
				}
			}
		}
	}
	return append(violations, storedViolations(d.Txns())...),
		fmt.Sprintf("%d graph nodes, %d relationships, %d reads", len(nodes), linked, reads)
}
