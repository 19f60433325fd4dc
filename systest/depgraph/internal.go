package depgraph

import (
	"slices"

	"dragg/systest/history"
)

// summarize summarizes the operations of a transaction by key. It reports reads that contradict the transaction itself or return
// impossible values.
func (c *checker) summarize(i int32, t *Txn) {
	indexOf := map[int32]int{} // by key: the index of the use for this key
	for o := range t.Ops {
		op := &t.Ops[o]
		if op.Does == Search {
			continue
		}
		id := c.ids[op.Key]
		k := &c.keys[id]
		at, ok := indexOf[id]
		if !ok {
			at = len(k.uses)
			indexOf[id] = at
			k.uses = append(k.uses, keyUse{txn: i, read: noTxn})
		}
		u := &k.uses[at]
		if op.Does != Read {
			u.written = append(u.written, op.Value)
			continue
		}
		c.addRead(k, u, t, int32(o))
	}
}

// addRead adds the read in step o of transaction t to u, which summarizes the transaction's operations on key k.
func (c *checker) addRead(k *key, u *keyUse, t *Txn, o int32) {
	op := &t.Ops[o]
	values := c.values(op)
	c.checkValues(k, u, op, values)
	if c.writes == Write && len(u.written) > 0 {
		if own := u.written[len(u.written)-1]; op.Value != own {
			c.report.Add(Internal, []int{int(u.txn)}, "%v, although the transaction had written %d", *op, own)
		}
		return
	}
	others := values
	if own := len(u.written); own > 0 {
		if len(values) < own || !slices.Equal(values[len(values)-own:], u.written) {
			c.report.Add(Internal, []int{int(u.txn)}, "%v, although the transaction had appended %v", *op, u.written)
			return
		}
		others = values[:len(values)-own]
	}
	if u.read == noTxn {
		u.read, u.seen = o, others
		return
	}
	if !slices.Equal(u.seen, others) {
		c.report.Add(Internal, []int{int(u.txn)}, "%v, although the transaction had read %v before", *op, u.seen)
	}
}

// checkValues checks every value of a read: a transaction that did not abort wrote it, and it occurs only once.
func (c *checker) checkValues(k *key, u *keyUse, op *Op, values []int64) {
	for n, v := range values {
		w, ok := k.writes[v]
		switch {
		case !ok:
			c.report.Add(UnwrittenRead, []int{int(u.txn)}, "%v: no transaction wrote %d", *op, v)
		case c.txns[w.txn].Outcome == history.Fail:
			c.report.Add(G1a, []int{int(u.txn), int(w.txn)}, "%v: the writer of %d was aborted", *op, v)
		case w.txn == u.txn && !slices.Contains(u.written, v):
			c.report.Add(FutureRead, []int{int(u.txn)}, "%v: the transaction wrote %d only later", *op, v)
		case w.txn != u.txn && !w.final && c.cutShort(k, w.txn, values[n+1:]):
			c.report.Add(G1b, []int{int(u.txn), int(w.txn)}, "%v: the writer of %d replaced it before the commit", *op, v)
		}
	}
	if len(values) > 1 {
		if v, twice := duplicate(values); twice {
			c.report.Add(DuplicateElements, []int{int(u.txn)}, "%v: duplicate value %d", *op, v)
		}
	}
}

// cutShort reports whether a read returned only some of the values that writer wrote to the key. The caller has found a value in
// the read that is not the last one of writer. rest contains the values after it in the read.
func (c *checker) cutShort(k *key, writer int32, rest []int64) bool {
	return !slices.ContainsFunc(rest, func(v int64) bool { w := k.writes[v]; return w.txn == writer })
}

// duplicate returns a value that occurs twice. It searches short lists without a map, which is faster.
func duplicate(values []int64) (int64, bool) {
	if len(values) <= 32 {
		for i, v := range values {
			if slices.Contains(values[:i], v) {
				return v, true
			}
		}
		return 0, false
	}
	there := make(map[int64]struct{}, len(values))
	for _, v := range values {
		if _, twice := there[v]; twice {
			return v, true
		}
		there[v] = struct{}{}
	}
	return 0, false
}

// lostUpdates reports pairs of transactions that read the same version of a key and both replaced it.
func (c *checker) lostUpdates(k *key) {
	first := map[int64]int32{}
	for i := range k.uses {
		u := &k.uses[i]
		if u.read == noTxn || len(u.written) == 0 {
			continue
		}
		v := u.value()
		if by, twice := first[v]; twice {
			c.report.Add(LostUpdate, []int{int(u.txn), int(by)}, "%s: both read %d and wrote", k.name, v)
			continue
		}
		first[v] = u.txn
	}
}
