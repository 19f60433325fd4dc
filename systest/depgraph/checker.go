package depgraph

import (
	"fmt"

	"dragg/systest/history"
)

// Isolation is the level of isolation that a history must satisfy.
type Isolation string

// The levels of isolation. Both include the order of real time.
const (
	Snapshot     Isolation = "snapshot"
	Serializable Isolation = "serializable"
)

// CheckAppend checks a history of reads and appends. It returns an error if the history is invalid.
func CheckAppend(txns []*Txn, level Isolation) (*Report, error) {
	c, err := newChecker(txns, Append)
	if err != nil {
		return nil, err
	}
	for i := range c.keys {
		c.inferListEdges(&c.keys[i])
	}
	return c.finish(level), nil
}

// CheckRegister checks a history of reads, writes and searches of registers. It returns an error if the history is invalid.
func CheckRegister(txns []*Txn, level Isolation) (*Report, error) {
	c, err := newChecker(txns, Write)
	if err != nil {
		return nil, err
	}
	for i := range c.keys {
		c.inferRegisterEdges(&c.keys[i])
	}
	if err := c.inferSearchEdges(); err != nil {
		return nil, err
	}
	return c.finish(level), nil
}

// noTxn stands for the writer of the initial version, and for writers that are not known to have committed.
const noTxn = -1

// keyUse summarizes the operations of one committed transaction on one key.
type keyUse struct {
	txn int32
	// read is the index of the first step that reads a version of another transaction, or -1.
	read int32
	// seen contains the values that this step read, without the transaction's own values.
	seen []int64
	// written contains the written or appended values in order.
	written []int64
}

// value returns the last value in seen, or 0 if seen is empty.
func (u *keyUse) value() int64 {
	if len(u.seen) == 0 {
		return 0
	}
	return u.seen[len(u.seen)-1]
}

// writeRef identifies the writer of a value.
type writeRef struct {
	txn   int32
	final bool // the last value that the transaction wrote to the key
}

// key contains all operations on one list or register.
type key struct {
	name   string
	writes map[int64]writeRef
	uses   []keyUse
}

// checker is the state of one check.
type checker struct {
	txns      []*Txn
	writes    Act
	ids       map[string]int32
	keys      []key
	isOrdered []bool // by transaction: whether it is known to have committed
	graph     *graph
	report    Report
}

func newChecker(txns []*Txn, writes Act) (*checker, error) {
	c := &checker{txns: txns, writes: writes, ids: map[string]int32{}, isOrdered: make([]bool, len(txns)), graph: newGraph(len(txns))}
	for i, t := range txns {
		if err := c.index(i, t); err != nil {
			return nil, fmt.Errorf("transaction %d: %w", i, err)
		}
	}
	c.findCommitted()
	for i, t := range txns {
		if c.isOrdered[i] {
			c.report.Committed++
			if t.Outcome == history.Unknown {
				c.report.Seen++
			}
			c.summarize(int32(i), t)
		}
	}
	c.order()
	return c, nil
}

// index records the writer of each value.
func (c *checker) index(i int, t *Txn) error {
	last := map[string]int64{}
	for _, op := range t.Ops {
		if op.Does == Search && c.writes == Write {
			if op.Min < 1 {
				return fmt.Errorf("%v: the range must start at 1 or above, because rows in state 0 do not exist", op)
			}
			continue
		}
		id, ok := c.ids[op.Key]
		if !ok {
			id = int32(len(c.keys))
			c.ids[op.Key] = id
			c.keys = append(c.keys, key{name: op.Key, writes: map[int64]writeRef{}})
		}
		switch op.Does {
		case Read:
		case c.writes:
			writes := c.keys[id].writes
			if by, twice := writes[op.Value]; twice || op.Value == 0 {
				return fmt.Errorf("%v: values must be unique and not 0; transaction %d also wrote it", op, by.txn)
			}
			if before, again := last[op.Key]; again {
				writes[before] = writeRef{txn: int32(i)}
			}
			writes[op.Value] = writeRef{txn: int32(i), final: true}
			last[op.Key] = op.Value
		default:
			return fmt.Errorf("%v: unsupported operation in a history of %q and %q", op, Read, c.writes)
		}
	}
	return nil
}

// values returns the values that a read returned.
func (c *checker) values(op *Op) []int64 {
	switch {
	case c.writes == Append:
		return op.List
	case op.Value == 0:
		return nil
	}
	return []int64{op.Value}
}

// findCommitted determines the committed transactions: the ones acknowledged to their clients, and the ones whose writes a
// committed transaction read.
func (c *checker) findCommitted() {
	var todo []int32
	for i, t := range c.txns {
		if t.Outcome == history.OK {
			c.isOrdered[i] = true
			todo = append(todo, int32(i))
		}
	}
	for len(todo) > 0 {
		t := c.txns[todo[len(todo)-1]]
		todo = todo[:len(todo)-1]
		for o := range t.Ops {
			op := &t.Ops[o]
			if op.Does != Read {
				continue
			}
			writes := c.keys[c.ids[op.Key]].writes
			for _, v := range c.values(op) {
				w, ok := writes[v]
				if ok && !c.isOrdered[w.txn] && c.txns[w.txn].Outcome == history.Unknown {
					c.isOrdered[w.txn] = true
					todo = append(todo, w.txn)
				}
			}
		}
	}
}

// writer returns the transaction that wrote a value, or noTxn if it is not known to have committed.
func (c *checker) writer(k *key, value int64) int32 {
	if w, ok := k.writes[value]; ok && c.isOrdered[w.txn] {
		return w.txn
	}
	return noTxn
}

// finish searches the graph for cycles and returns the report.
func (c *checker) finish(level Isolation) *Report {
	c.report.Edges = c.graph.dependencies()
	p := c.graph.pack()
	c.findSkews(c.graph.serial(p), c.violations(p), level)
	return &c.report
}
