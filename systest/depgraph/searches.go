package depgraph

import (
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"

	"dragg/systest/history"
)

// row is the sequence of the committed versions of a register in a table.
type row struct {
	name     string
	versions []version // the first one is the initial version
	indexOf  map[int64]int
	// open contains the states that transactions with an unknown outcome may have written after the last version.
	open []int
	// isBroken is set if the writes form no single sequence. The checks of registers report the reason.
	isBroken bool
}

// version is a version of a row.
type version struct {
	writer int32
	state  int
	// earliest and latest limit the time of its commit. Neither decreases from one version to the next.
	earliest, latest time.Duration
}

const never = time.Duration(1<<63 - 1)

// rowUse is the first read and the last write of a row in some steps of a transaction. Either can be nil.
type rowUse struct{ read, write *Op }

// useOf summarizes the steps on a row. It ignores reads of the transaction's own writes.
func useOf(ops []Op, name string) (u rowUse) {
	for i := range ops {
		switch op := &ops[i]; {
		case op.Key != name:
		case op.Does == Write:
			u.write = op
		case op.Does == Read && u.read == nil && u.write == nil:
			u.read = op
		}
	}
	return u
}

// inferSearchEdges adds the dependencies of all searches to the graph.
func (c *checker) inferSearchEdges() error {
	tables := map[string][]*row{}
	for i, t := range c.txns {
		for o := range t.Ops {
			op := &t.Ops[o]
			if op.Does != Search || !c.isOrdered[i] {
				continue
			}
			rows, ok := tables[op.Key]
			if !ok {
				var err error
				if rows, err = c.rowsOf(op.Key); err != nil {
					return err
				}
				tables[op.Key] = rows
			}
			for n, name := range op.Found {
				if !slices.ContainsFunc(rows, func(r *row) bool { return r.name == name }) {
					c.report.Add(UnwrittenRead, []int{i}, "%v: no transaction wrote the row %s", *op, name)
				} else if slices.Contains(op.Found[:n], name) {
					c.report.Add(DuplicateElements, []int{i}, "%v: duplicate row %s", *op, name)
				}
			}
			for _, r := range rows {
				c.inferRowEdges(r, int32(i), o)
			}
		}
	}
	return nil
}

// rowsOf returns the rows of a table.
func (c *checker) rowsOf(table string) (rows []*row, err error) {
	for i := range c.keys {
		if k := &c.keys[i]; strings.HasPrefix(k.name, table+"/") {
			r, err := c.newRow(k)
			if err != nil {
				return nil, err
			}
			rows = append(rows, r)
		}
	}
	return rows, nil
}

// newRow orders the versions of a register: each one follows the version that its writer has read.
func (c *checker) newRow(k *key) (*row, error) {
	r := &row{name: k.name, versions: []version{{writer: noTxn, earliest: -never, latest: -never}}, indexOf: map[int64]int{0: 0}}
	next, writers := map[int64]int32{}, 0 // next is the overwriter of each value
	for i := range k.uses {
		if u := &k.uses[i]; len(u.written) > 0 {
			if u.read == noTxn {
				return nil, fmt.Errorf("transaction %d: it must read the row %s before it writes it", u.txn, k.name)
			}
			next[u.value()] = u.txn
			writers++
		}
	}
	last := int64(0)
	for by, ok := next[last]; ok; by, ok = next[last] {
		t := c.txns[by]
		write := useOf(t.Ops, k.name).write
		v := version{writer: by, state: write.State, earliest: max(t.Invoke, r.versions[len(r.versions)-1].earliest), latest: never}
		if t.Outcome == history.OK {
			v.latest = t.Return
		}
		last = write.Value
		r.indexOf[last] = len(r.versions)
		r.versions = append(r.versions, v)
	}
	for i := len(r.versions) - 2; i > 0; i-- {
		r.versions[i].latest = min(r.versions[i].latest, r.versions[i+1].latest)
	}
	r.isBroken = writers != len(r.versions)-1
	for _, w := range k.writes {
		if t := c.txns[w.txn]; w.final && t.Outcome == history.Unknown && !c.isOrdered[w.txn] {
			u := useOf(t.Ops, k.name)
			if u.read == nil || u.read.Value == last || !r.has(u.read.Value) {
				r.open = append(r.open, u.write.State)
			}
		}
	}
	return r, nil
}

func (r *row) has(value int64) bool {
	_, ok := r.indexOf[value]
	return ok
}

// visibleTo returns the first and the last version that real time permits in the snapshot of a transaction.
func (r *row) visibleTo(t *Txn) (first, last int) {
	first = sort.Search(len(r.versions), func(i int) bool { return r.versions[i].latest >= t.Invoke }) - 1
	last = sort.Search(len(r.versions), func(i int) bool { return t.Outcome == history.OK && r.versions[i].earliest > t.Return }) - 1
	return first, last
}

// inferRowEdges adds the dependencies that follow from the presence or absence of a row in the result of a search, which is step o of
// transaction i. If several versions explain the result, it adds only the edges that hold for all of them.
func (c *checker) inferRowEdges(r *row, i int32, o int) {
	t := c.txns[i]
	op := &t.Ops[o]
	isFound := slices.Contains(op.Found, r.name)
	explains := func(state int) bool { return op.matches(state) == isFound }
	if own := useOf(t.Ops[:o], r.name).write; own != nil {
		if !explains(own.State) {
			c.report.Add(Internal, []int{int(i)}, "%v, although the transaction had written %v", *op, *own)
		}
		return
	}
	if r.isBroken {
		return
	}
	if read := useOf(t.Ops, r.name).read; read != nil { // the edges of this read imply those of the search
		if at, ok := r.indexOf[read.Value]; ok && !explains(r.versions[at].state) {
			c.report.Add(Internal, []int{int(i)}, "%v, although the transaction read %v in state %d", *op, *read, r.versions[at].state)
		}
		return
	}
	from, to := r.visibleTo(t)
	maybeLater := to == len(r.versions)-1 && slices.ContainsFunc(r.open, explains)
	for from <= to && !explains(r.versions[from].state) {
		from++
	}
	if from > to {
		if !maybeLater {
			c.report.Add(WrongMatch, []int{int(i)}, "%v at [%v-%v]: no version of %s at that time agrees", *op, t.Invoke, t.Return, r.name)
		}
		return
	}
	for !explains(r.versions[to].state) {
		to--
	}
	for from > 0 && explains(r.versions[from-1].state) {
		from--
	}
	for to < len(r.versions) && explains(r.versions[to].state) {
		to++
	}
	c.graph.depend(wr, r.versions[from].writer, i)
	if to < len(r.versions) && !maybeLater {
		c.graph.miss(i, r.versions[to].writer)
	}
}
