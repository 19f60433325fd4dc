package workload

import (
	"context"
	"fmt"
	"strconv"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// Merge is Upsert in Cypher. Its clients run equal statements with MERGE. If the key has a uniqueness constraint, they also run CREATE,
// and MERGE with different patterns.
type Merge struct {
	Upsert
	name, label, key    string
	isIndexed, isUnique bool
}

// Name implements Workload.
func (m *Merge) Name() string { return m.name }

// Schema implements Workload.
func (m *Merge) Schema() []string { return nil }

func (m *Merge) statements() []string {
	switch {
	case m.isUnique:
		return []string{m.text("CREATE CONSTRAINT IF NOT EXISTS FOR (n:%s) REQUIRE n.%s IS UNIQUE")}
	case m.isIndexed:
		return []string{m.text("CREATE INDEX IF NOT EXISTS FOR (n:%s) ON (n.%s)")}
	}
	return nil
}

// text inserts the label and the key into a statement.
func (m *Merge) text(format string) string { return fmt.Sprintf(format, m.label, m.key) }

// Step implements Workload.
func (m *Merge) Step(ctx context.Context, c *Client) history.Outcome {
	now := int(m.rec.Now() / upsertTime)
	if c.RNG.IntN(3) == 0 {
		n := max(0, now-c.RNG.IntN(4))
		return m.record(c, func(t *depgraph.Txn) error {
			r, err := c.read(ctx, m.text("MATCH (n:%s {%s: $n}) RETURN collect(id(n))"), parameters{"n": n})
			if err == nil {
				t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Read, Key: strconv.Itoa(n), List: r.integers(0)})
			}
			return err
		})
	}
	return m.record(c, func(t *depgraph.Txn) error { return m.merge(ctx, c, t, now) })
}

func (m *Merge) merge(ctx context.Context, c *Client, t *depgraph.Txn, n int) error {
	clauses := []string{"MERGE (n:%s {%s: $n})"}
	if m.isUnique {
		clauses = append(clauses, "CREATE (n:%s {%s: $n})", "MERGE (n:%s {%s: $n, unique_writer: $process})",
			"CREATE (n {%[2]s: $n}) SET n:%[1]s")
	}
	p := parameters{"n": n, "process": c.Process}
	if c.RNG.IntN(2) == 0 {
		p["n"] = float64(n) // an equal value
	}
	k := c.RNG.IntN(len(clauses))
	t.Ops = append(t.Ops, depgraph.Op{Does: makeNode, Key: strconv.Itoa(n), Value: 1})
	r, err := c.write(ctx, m.text(clauses[k])+" RETURN collect(id(n))", p)
	switch {
	case err == nil:
		t.Ops[0].Value = int64(r.counters.NodesCreated())
		t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Read, Key: strconv.Itoa(n), List: r.integers(0)})
	case k > 0:
		return declinedIfViolation(err)
	}
	return err
}

// Final reads all graph nodes, without the index.
func (m *Merge) Final(ctx context.Context, c *Client) (err error) {
	m.record(c, func(t *depgraph.Txn) error {
		var r result
		if r, err = c.read(ctx, m.text("MATCH (n:%s) RETURN collect(toInteger(n.%s)), collect(id(n))"), nil); err != nil {
			return err
		}
		nodes, ids := map[int64][]int64{}, r.integers(1)
		for i, n := range r.integers(0) {
			nodes[n] = append(nodes[n], ids[i])
		}
		for n := range int64(m.rec.Now()/upsertTime) + 1 {
			t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Read, Key: strconv.FormatInt(n, 10), List: nodes[n]})
		}
		return nil
	})
	return err
}
