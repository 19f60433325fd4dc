package workload

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// Careless runs transactions as real clients do, instead of as the standard client does; see carelessTxn. Each mutation increments a
// counter in one or two predicates, and stores its own number there as a receipt.
//
// A transaction must have the receipts of all its acknowledged mutations, or none. The counters must add up to the number of receipts,
// which fails if a commit has lost a conflict key, or if parallel mutations have read the same value.
type Careless struct {
	log
	uid  uint64 // of the first counter
	next atomic.Int64
}

// NewCareless returns the workload. It can share a cluster and base with the workloads of All. It is not among them, because releases up to
// 08dd9995 fail it.
func NewCareless(base uint64) *Careless {
	return &Careless{log: log{depgraph.NewRecorder()}, uid: base + 10}
}

const (
	carelessPredicates = 4
	carelessCounters   = 4 // in each predicate
)

// The operations of the workload. Key is a predicate, and Value the number of a mutation. A Read has the receipts of a predicate in List,
// and the sum of its counters in Value.
const (
	acknowledged   depgraph.Act = "acknowledged"
	unacknowledged depgraph.Act = "unacknowledged"
)

func carelessPredicate(i int) string { return fmt.Sprint("careless_", i) }

// Name implements Workload.
func (w *Careless) Name() string { return "careless" }

// Schema implements Workload.
func (w *Careless) Schema() (lines []string) {
	for i := range carelessPredicates {
		lines = append(lines, carelessPredicate(i)+": int .")
	}
	return lines
}

// Step implements Workload.
func (w *Careless) Step(ctx context.Context, c *Client) history.Outcome {
	t, x := w.rec.Begin(c.Process), &carelessTxn{client: c}
	mutations := make([]*increment, 2+c.RNG.IntN(3))
	counter := w.uid + c.RNG.Uint64N(carelessCounters)
	for i := range mutations {
		mutations[i] = &increment{number: w.next.Add(1), counter: counter}
		for _, p := range c.RNG.Perm(carelessPredicates)[:1+c.RNG.IntN(4)/3] {
			mutations[i].predicates = append(mutations[i].predicates, carelessPredicate(p))
		}
	}
	outcome := x.run(ctx, mutations)
	for _, m := range mutations {
		act := unacknowledged
		if m.isAcknowledged {
			act = acknowledged
		}
		for _, p := range m.predicates {
			t.Ops = append(t.Ops, depgraph.Op{Does: act, Key: p, Value: m.number})
		}
	}
	w.rec.End(t, outcome)
	return outcome
}

// Final implements Workload.
func (w *Careless) Final(ctx context.Context, c *Client) (err error) {
	w.record(c, func(t *depgraph.Txn) error {
		t.Ops, err = w.readAll(c.Web.withLogin(ctx), c)
		return err
	})
	return err
}

func (w *Careless) readAll(ctx context.Context, c *Client) (reads []depgraph.Op, err error) {
	x := c.alpha().NewReadOnlyTxn()
	for i := range carelessPredicates {
		var r rows
		read := depgraph.Op{Does: depgraph.Read, Key: carelessPredicate(i), List: []int64{}}
		if err := query(ctx, x, fmt.Sprintf(`{ q(func: has(%s)) { uid v: %[1]s } }`, read.Key), &r); err != nil {
			return nil, err
		}
		for _, row := range r.Q {
			var uid uint64
			if _, err := fmt.Sscan(row.UID, &uid); err != nil || row.Val == nil {
				return nil, fmt.Errorf("%s has the row %+v", read.Key, row)
			}
			if uid >= w.uid && uid < w.uid+carelessCounters {
				read.Value += *row.Val
			} else {
				read.List = append(read.List, *row.Val)
			}
		}
		reads = append(reads, read)
	}
	return reads, nil
}

// Check implements Workload.
func (w *Careless) Check() (violations []string, summary string) { return checkCareless(w.Txns()) }

// receipt is the trace of a mutation in one predicate.
type receipt struct {
	predicate string
	number    int64
}

func checkCareless(txns []*depgraph.Txn) (violations []string, summary string) {
	reads := 0
	for _, reader := range txns {
		if len(reader.Ops) == 0 || reader.Ops[0].Does != depgraph.Read {
			continue
		}
		reads++
		stored := map[receipt]bool{}
		for _, op := range reader.Ops {
			if op.Value != int64(len(op.List)) {
				violations = append(violations, fmt.Sprintf("lost update: %s has %d receipts, but its counters add up to %d",
					op.Key, len(op.List), op.Value))
			}
			for _, number := range op.List {
				if stored[receipt{op.Key, number}] {
					violations = append(violations, fmt.Sprintf("mutation %d was applied twice to %s", number, op.Key))
				}
				stored[receipt{op.Key, number}] = true
			}
		}
		for _, t := range txns {
			if problem := checkWhole(t, stored, t.Return < reader.Invoke); problem != "" {
				violations = append(violations, fmt.Sprintf("%s: %v at %v", problem, t.Ops, t.Invoke))
			}
		}
	}
	if reads == 0 {
		violations = append(violations, "the receipts were never read")
	}
	return violations, fmt.Sprintf("%d transactions, %d reads", len(txns)-reads, reads)
}

// checkWhole returns what is wrong with the receipts of a transaction in a snapshot, or "". hasEnded reports whether the transaction ended
// before the snapshot was requested.
func checkWhole(t *depgraph.Txn, stored map[receipt]bool, hasEnded bool) string {
	isStored := func(op depgraph.Op) bool { return op.Does != depgraph.Read && stored[receipt{op.Key, op.Value}] }
	hasEffect := slices.ContainsFunc(t.Ops, isStored)
	if hasEffect && t.Outcome == history.Fail {
		return "an aborted transaction has an effect"
	}
	for _, op := range t.Ops {
		switch {
		case isStored(op):
		case op.Does == acknowledged && (hasEffect || hasEnded && t.Outcome == history.OK):
			return fmt.Sprintf("half of a transaction has committed, without the acknowledged mutation %d", op.Value)
		case slices.ContainsFunc(t.Ops, func(other depgraph.Op) bool { return other.Value == op.Value && isStored(other) }):
			return fmt.Sprintf("half of the mutation %d has committed", op.Value)
		}
	}
	return ""
}
