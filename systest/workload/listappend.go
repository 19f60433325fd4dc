package workload

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/dgraph-io/dgo/v250"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// ListAppend runs transactions that read and append to lists. A list is stored as a string, which a client reads, extends and
// writes back, because lists in the database are unordered sets. Clients prefer one of the lists to create conflicts.
type ListAppend struct {
	log
	isolation
	keyPool
	base uint64
}

// listPredicates is the number of predicates that contain the lists. It should exceed the number of groups.
const listPredicates = 6

func newListAppend(l log, i isolation, base uint64) *ListAppend {
	return &ListAppend{log: l, isolation: i, keyPool: keyPool{alive: 11, writes: 64}, base: base}
}

// Name implements Workload.
func (l *ListAppend) Name() string { return l.name("list-append") }

// Schema implements Workload.
func (l *ListAppend) Schema() (out []string) {
	for i := range listPredicates {
		out = append(out, l.predicate(i)+": string .")
	}
	return out
}

func (l *ListAppend) predicate(key int) string {
	return l.prefix(fmt.Sprint("list_", key%listPredicates))
}

func (l *ListAppend) uid(key int) string { return fmt.Sprintf("%#x", l.base+uint64(key)) }

// Step implements Workload.
func (l *ListAppend) Step(ctx context.Context, c *Client) history.Outcome {
	if c.RNG.IntN(4) == 0 {
		return l.record(c, func(t *depgraph.Txn) error { return l.readSeveral(ctx, c, t) })
	}
	return l.record(c, func(t *depgraph.Txn) error {
		x := l.begin(c)
		defer discard(ctx, x.Txn)
		for left := c.RNG.IntN(4); left >= 0; left-- {
			key := l.pick(c, 10)
			list, err := l.read(ctx, x.Txn, key)
			if err != nil {
				return err
			}
			if c.RNG.IntN(2) == 0 {
				t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Read, Key: fmt.Sprint(key), List: list})
				continue
			}
			if err := l.append(ctx, x.setter(left == 0), t, key, list); err != nil {
				return err
			}
		}
		return x.end(ctx)
	})
}

// append writes a list back with one more value. It does not record the preceding read, because later reads reveal it.
func (l *ListAppend) append(ctx context.Context, set setter, t *depgraph.Txn, key int, list []int64) error {
	value := l.write(key)
	t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Append, Key: fmt.Sprint(key), Value: value})
	return set(ctx, "<%s> <%s> %q .", l.uid(key), l.predicate(key), encodeList(append(list, value)))
}

func (l *ListAppend) read(ctx context.Context, x *dgo.Txn, key int) ([]int64, error) {
	var r struct{ Q []struct{ V string } }
	if err := query(ctx, x, fmt.Sprintf(`{ q(func: uid(%s)) { v: %s } }`, l.uid(key), l.predicate(key)), &r); err != nil {
		return nil, err
	}
	if len(r.Q) == 0 {
		return []int64{}, nil
	}
	list, err := decodeList(r.Q[0].V)
	return list, notCommitted(err)
}

// readSeveral reads several lists in one request.
func (l *ListAppend) readSeveral(ctx context.Context, c *Client, t *depgraph.Txn) error {
	keys := map[int]bool{}
	for range 4 {
		keys[l.pick(c, 20)] = true
	}
	var text strings.Builder
	text.WriteString("{")
	for key := range keys {
		fmt.Fprintf(&text, " k%d(func: uid(%s)) { v: %s }", key, l.uid(key), l.predicate(key))
	}
	var r map[string][]struct{ V string }
	if err := query(ctx, c.alpha().NewReadOnlyTxn(), text.String()+" }", &r); err != nil {
		return err
	}
	for key := range keys {
		list := []int64{}
		if at := r[fmt.Sprintf("k%d", key)]; len(at) > 0 {
			var err error
			if list, err = decodeList(at[0].V); err != nil {
				return notCommitted(err)
			}
		}
		t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Read, Key: fmt.Sprint(key), List: list})
	}
	return nil
}

func encodeList(list []int64) string {
	var b strings.Builder
	for i, v := range list {
		if i > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(strconv.FormatInt(v, 10))
	}
	return b.String()
}

func decodeList(text string) ([]int64, error) {
	list := []int64{}
	for _, f := range strings.Fields(text) {
		v, err := strconv.ParseInt(f, 10, 64)
		if err != nil {
			return nil, fmt.Errorf("invalid list: %q", text)
		}
		list = append(list, v)
	}
	return list, nil
}

// Final implements Workload.
func (l *ListAppend) Final(ctx context.Context, c *Client) (err error) {
	l.record(c, func(t *depgraph.Txn) error {
		x := c.alpha().NewReadOnlyTxn()
		for _, key := range l.current() {
			var list []int64
			if list, err = l.read(ctx, x, key); err != nil {
				return err
			}
			t.Ops = append(t.Ops, depgraph.Op{Does: depgraph.Read, Key: fmt.Sprint(key), List: list})
		}
		return nil
	})
	return err
}

// Check implements Workload.
func (l *ListAppend) Check() (violations []string, summary string) {
	return l.check(l.Txns(), depgraph.CheckAppend)
}
