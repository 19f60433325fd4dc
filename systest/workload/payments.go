package workload

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// Payments creates and deletes parallel relationships between two accounts. Each payment has an id, which only one operation writes. So a
// payment that exists twice shows that the server or the driver has repeated a commit.
type Payments struct {
	log
	lastID atomic.Int64
}

// Name implements Workload.
func (p *Payments) Name() string { return "payments" }

// Schema implements Workload.
func (p *Payments) Schema() []string { return nil }

func (p *Payments) statements() []string {
	return []string{"MERGE (:Payer {payer: 0}) MERGE (:Payer {payer: 1})"}
}

// refund deletes the payments in its list. If it has succeeded, the list has only those that it has found.
const refund depgraph.Act = "refund"

// Step implements Workload.
func (p *Payments) Step(ctx context.Context, c *Client) history.Outcome {
	switch k := c.RNG.IntN(10); {
	case k < 5:
		return p.record(c, func(t *depgraph.Txn) error { return p.pay(ctx, c, t) })
	case k < 6:
		return p.record(c, func(t *depgraph.Txn) error { return readStored(ctx, c, t, "PAID") })
	}
	var ids []int64
	o := p.record(c, func(t *depgraph.Txn) (err error) { ids, err = p.read(ctx, c, t); return err })
	ids = slices.DeleteFunc(slices.Clone(ids), func(int64) bool { return c.RNG.IntN(3) == 0 }) // pairs often lose their last payment
	if len(ids) == 0 || c.RNG.IntN(2) == 0 {
		return o
	}
	return p.record(c, func(t *depgraph.Txn) error {
		t.Ops = append(t.Ops, depgraph.Op{Does: refund, List: ids})
		r, err := c.write(ctx, "MATCH (:Payer)-[r:PAID]->() WHERE r.id IN $ids WITH r, r.id AS id DELETE r RETURN collect(id)",
			parameters{"ids": ids})
		if err == nil {
			t.Ops[0].List = r.integers(0)
		}
		return err
	})
}

func (p *Payments) pay(ctx context.Context, c *Client, t *depgraph.Txn) error {
	id := p.lastID.Add(1)
	t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Append, Value: id})
	_, err := c.write(ctx, "MATCH (a:Payer {payer: $a}), (b:Payer {payer: $b}) CREATE (a)-[:PAID {id: $id, at: datetime()}]->(b)",
		parameters{"a": c.RNG.IntN(2), "b": c.RNG.IntN(2), "id": id})
	return err
}

func (p *Payments) read(ctx context.Context, c *Client, t *depgraph.Txn) ([]int64, error) {
	r, err := c.read(ctx, `RETURN
		COLLECT { MATCH (a:Payer) CALL (a) { MATCH (a)-[r:PAID]->() RETURN r } RETURN r.id ORDER BY r.id },
		COLLECT { MATCH (b:Payer) CALL (b) { MATCH (b)<-[r:PAID]-() RETURN r } RETURN r.id ORDER BY r.id }`, nil)
	if err != nil {
		return nil, err
	}
	for i, key := range []string{fromStarts, fromEnds} {
		t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Read, Key: key, List: r.integers(i)})
	}
	return t.Ops[0].List, nil
}

// Final implements Workload.
func (p *Payments) Final(ctx context.Context, c *Client) (err error) {
	p.record(c, func(t *depgraph.Txn) error { _, err = p.read(ctx, c, t); return err })
	if err == nil {
		p.record(c, func(t *depgraph.Txn) error { err = readStored(ctx, c, t, "PAID"); return err })
	}
	return err
}

const never = time.Duration(math.MaxInt64)

// payment is what the history says about one payment.
type payment struct {
	creation *depgraph.Txn
	// threatened is the first start of a refund that has not failed. refunded is the end of an acknowledged one.
	threatened, refunded time.Duration
}

// payments returns the payments whose creation has not failed, by id.
func (p *Payments) payments() (all map[int64]*payment, violations []string) {
	all = map[int64]*payment{}
	txns := slices.DeleteFunc(p.Txns(), func(t *depgraph.Txn) bool { return len(t.Ops) == 0 || t.Outcome == history.Fail })
	for _, t := range txns {
		if t.Ops[0].Does == depgraph.Append {
			all[t.Ops[0].Value] = &payment{t, never, never}
		}
	}
	for _, t := range txns {
		for _, id := range t.Ops[0].List {
			f := all[id]
			if f == nil || t.Ops[0].Does != refund {
				continue
			}
			f.threatened = min(f.threatened, t.Invoke)
			if t.Outcome != history.OK {
				continue
			}
			if f.refunded != never {
				violations = append(violations, fmt.Sprintf("payment %d was deleted twice, at %v and at %v", id, f.refunded, t.Return))
			}
			f.refunded = t.Return
		}
	}
	return all, violations
}

// Check implements Workload.
func (p *Payments) Check() (violations []string, summary string) {
	all, violations := p.payments()
	reads := slices.DeleteFunc(p.Txns(), func(t *depgraph.Txn) bool { return len(t.Ops) == 0 || t.Ops[0].Key != fromStarts })
	slices.SortFunc(reads, func(a, b *depgraph.Txn) int { return cmp.Compare(a.Invoke, b.Invoke) })
	survivors := map[int64]bool{} // payments with an unknown outcome that exist
	for _, t := range reads {
		violations = append(violations, compareDirections(t, t.Ops[0].List, t.Ops[1].List)...)
		for _, id := range t.Ops[0].List {
			switch f := all[id]; {
			case f == nil:
				violations = append(violations, fmt.Sprintf("at %v payment %d existed, although no transaction created it", t.Return, id))
			case f.refunded < t.Invoke:
				violations = append(violations, fmt.Sprintf("at %v payment %d existed, although it was deleted at %v", t.Invoke, id, f.refunded))
			case f.creation.Outcome == history.Unknown:
				survivors[id] = true
			}
		}
	}
	for id, f := range all {
		first, _ := slices.BinarySearchFunc(reads, f.creation.Return+1,
			func(t *depgraph.Txn, at time.Duration) int { return cmp.Compare(t.Invoke, at) })
		for i := first; f.creation.Outcome == history.OK && i < len(reads) && reads[i].Invoke < f.threatened; i++ {
			if t := reads[i]; t.Return < f.threatened && !slices.Contains(t.Ops[0].List, id) {
				violations = append(violations, fmt.Sprintf("at %v payment %d was missing, although it was acknowledged", t.Invoke, id))
				break
			}
		}
	}
	return append(violations, storedViolations(p.Txns())...),
		fmt.Sprintf("%d payments, %d committed with an unknown outcome, %d reads", len(all), len(survivors), len(reads))
}
