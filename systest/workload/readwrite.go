package workload

import (
	"context"
	"fmt"
	"sync"

	"github.com/dgraph-io/dgo/v250"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// ReadWrite runs transactions with two to four reads and writes of registers, which clients find by an indexed key. Every
// written value is unique.
type ReadWrite struct {
	log
	isolation
	keyPool
}

func newReadWrite(l log, i isolation) *ReadWrite {
	return &ReadWrite{log: l, isolation: i, keyPool: keyPool{alive: 4, writes: 16}}
}

// keyPool provides the current keys. It replaces a key after a fixed number of writes.
type keyPool struct {
	alive, writes int

	mu     sync.Mutex
	next   int         // guarded by mu; the next new key
	keys   []int       // guarded by mu; the current keys
	counts map[int]int // guarded by mu; number of writes by key
	value  int64       // guarded by mu; the last written value
}

// pick returns a random current key. It returns the first key with an additional probability of hot percent.
func (p *keyPool) pick(c *Client, hot int) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(p.keys) < p.alive {
		p.keys = append(p.keys, p.next)
		p.next++
	}
	if c.RNG.IntN(100) < hot {
		return p.keys[0]
	}
	return p.keys[c.RNG.IntN(len(p.keys))]
}

// write returns a new unique value for a key. It replaces the key if this is its last write.
func (p *keyPool) write(key int) int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.counts == nil {
		p.counts = map[int]int{}
	}
	if p.counts[key]++; p.counts[key] == p.writes {
		for i, k := range p.keys {
			if k == key {
				p.keys[i] = p.next
				p.next++
			}
		}
	}
	p.value++
	return p.value
}

// current returns the current keys.
func (p *keyPool) current() []int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return append([]int(nil), p.keys...)
}

// Name implements Workload.
func (r *ReadWrite) Name() string { return r.name("wr") }

// Schema implements Workload.
func (r *ReadWrite) Schema() []string { return keyed(r.prefix("wr")) }

// Step implements Workload.
func (r *ReadWrite) Step(ctx context.Context, c *Client) history.Outcome {
	return r.record(c, func(t *depgraph.Txn) error {
		x := r.begin(c)
		defer discard(ctx, x.Txn)
		for left := 1 + c.RNG.IntN(3); left >= 0; left-- {
			key := r.pick(c, 0)
			if c.RNG.IntN(2) == 0 {
				if err := r.read(ctx, x.Txn, t, key); err != nil {
					return err
				}
				continue
			}
			if err := r.put(ctx, x.Txn, x.setter(left == 0), t, key); err != nil {
				return err
			}
		}
		return x.end(ctx)
	})
}

// predicates returns the predicates that contain a key and its value.
func (r *ReadWrite) predicates(key int) (keys, values string) {
	return r.prefix(fmt.Sprint("wr_key", key%forkPredicates)), r.prefix(fmt.Sprint("wr_value", key%forkPredicates))
}

// find returns the graph nodes with a key.
func (r *ReadWrite) find(ctx context.Context, x *dgo.Txn, key int) ([]row, error) {
	keys, values := r.predicates(key)
	var found rows
	err := query(ctx, x, fmt.Sprintf(`{ q(func: eq(%s, %d)) { uid v: %s } }`, keys, key, values), &found)
	return found.Q, err
}

func (r *ReadWrite) read(ctx context.Context, x *dgo.Txn, t *depgraph.Txn, key int) error {
	found, err := r.find(ctx, x, key)
	if err != nil {
		return err
	}
	op := depgraph.Op{Does: depgraph.Read, Key: fmt.Sprint(key)}
	if len(found) == 1 && found[0].Val != nil {
		op.Value = *found[0].Val
	} else if len(found) > 0 {
		op.Value = -1 // never written, so the checker reports it
	}
	t.Ops = append(t.Ops, op)
	return nil
}

// put writes a register without reading its value.
func (r *ReadWrite) put(ctx context.Context, x *dgo.Txn, set setter, t *depgraph.Txn, key int) error {
	found, err := r.find(ctx, x, key)
	if err != nil {
		return err
	}
	value := r.write(key)
	keys, values := r.predicates(key)
	t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Write, Key: fmt.Sprint(key), Value: value})
	if len(found) == 0 {
		return set(ctx, "_:n <%s> \"%d\" .\n_:n <%s> \"%d\" .", keys, key, values, value)
	}
	return set(ctx, "<%s> <%s> \"%d\" .", found[0].UID, values, value)
}

// Final implements Workload.
func (r *ReadWrite) Final(ctx context.Context, c *Client) (err error) {
	r.record(c, func(t *depgraph.Txn) error {
		x := c.alpha().NewReadOnlyTxn()
		for _, key := range r.current() {
			if err = r.read(ctx, x, t, key); err != nil {
				return err
			}
		}
		return nil
	})
	return err
}

// Check implements Workload.
func (r *ReadWrite) Check() (violations []string, summary string) {
	return r.check(r.Txns(), depgraph.CheckRegister)
}
