package depgraph

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"dragg/internal/seed"
	"dragg/systest/history"
)

// schedule searches for an order of begins and commits in which every committed transaction reads what it read in the history.
// It tries all orders, and serves as the reference for the checker.
type schedule struct {
	txns          []*Txn
	state         []int // by transaction: 0 pending, 1 begun, 2 committed
	commitsBefore []int // by transaction: the number of commits at its begin
	log           []commit
	level         Isolation
}

// commit is the effect of one transaction.
type commit struct {
	keys map[string]bool
	data map[string][]int64 // data after the commit
}

func (s *schedule) data() map[string][]int64 {
	if len(s.log) == 0 {
		return nil
	}
	return s.log[len(s.log)-1].data
}

// possible reports whether a level of isolation allows the history. Any subset of the transactions with unknown outcomes may have
// committed.
func possible(txns []*Txn, level Isolation) bool {
	var known, open []*Txn
	for _, t := range txns {
		switch t.Outcome {
		case history.OK:
			known = append(known, t)
		case history.Unknown:
			open = append(open, t)
		}
	}
	for some := range 1 << len(open) {
		chosen := slices.Clone(known)
		for i, t := range open {
			if some>>i&1 == 1 {
				chosen = append(chosen, t)
			}
		}
		s := &schedule{txns: chosen, state: make([]int, len(chosen)), commitsBefore: make([]int, len(chosen)), level: level}
		if s.try() {
			return true
		}
	}
	return false
}

func (s *schedule) try() bool {
	done := true
	for i, t := range s.txns {
		switch s.state[i] {
		case 0:
			done = false
			if !s.mayBegin(t) || !agrees(t, s.data()) {
				continue
			}
			s.state[i], s.commitsBefore[i] = 1, len(s.log)
			if s.try() {
				return true
			}
			s.state[i] = 0
		case 1:
			done = false
			c, ok := s.commit(i)
			if !ok {
				continue
			}
			s.state[i] = 2
			s.log = append(s.log, c)
			if s.try() {
				return true
			}
			s.log = s.log[:len(s.log)-1]
			s.state[i] = 1
		}
	}
	return done
}

// mayBegin reports whether all transactions that were acknowledged before t began are committed. A serial schedule also has no
// other open transaction.
func (s *schedule) mayBegin(t *Txn) bool {
	if s.level == Serializable && slices.Contains(s.state, 1) {
		return false
	}
	for i, u := range s.txns {
		if u != t && u.Outcome == history.OK && s.state[i] != 2 && (u.Return < t.Invoke || u.Process == t.Process && u.Return == t.Invoke) {
			return false
		}
	}
	return true
}

// agrees reports whether the reads of t match data and the earlier writes of t.
func agrees(t *Txn, data map[string][]int64) bool {
	own := map[string][]int64{}
	at := func(k string) []int64 {
		if v, ok := own[k]; ok {
			return v
		}
		return data[k]
	}
	for _, op := range t.Ops {
		switch op.Does {
		case Append:
			own[op.Key] = append(slices.Clone(at(op.Key)), op.Value)
		case Write:
			own[op.Key] = []int64{op.Value}
		case Search:
			if !slices.Equal(op.Found, search(op, at).Found) {
				return false
			}
		default:
			want := op.List
			if op.List == nil && op.Value != 0 {
				want = []int64{op.Value}
			}
			if !slices.Equal(at(op.Key), want) {
				return false
			}
		}
	}
	return true
}

// rowKeys are the keys of the generated histories. They are the rows of the table t.
func rowKeys() []string { return []string{"t/x", "t/y", "t/z"} }

// stateOf returns the state that the generated histories write with a value.
func stateOf(value int64) int { return int(value % 3) }

// search returns op with its result. at returns the value of a row.
func search(op Op, at func(key string) []int64) Op {
	op.Found = nil
	for _, k := range rowKeys() {
		if v := at(k); len(v) > 0 && op.Min <= stateOf(v[0]) && stateOf(v[0]) <= op.Max {
			op.Found = append(op.Found, k)
		}
	}
	return op
}

// commit returns the effect of transaction i. It reports false if a transaction that committed since i began wrote to one of
// the same keys.
func (s *schedule) commit(i int) (commit, bool) {
	c := commit{keys: map[string]bool{}, data: map[string][]int64{}}
	for k, v := range s.data() {
		c.data[k] = v
	}
	for _, op := range s.txns[i].Ops {
		switch op.Does {
		case Append:
			c.data[op.Key] = append(slices.Clone(c.data[op.Key]), op.Value)
			c.keys[op.Key] = true
		case Write:
			c.data[op.Key] = []int64{op.Value}
			c.keys[op.Key] = true
		}
	}
	for _, past := range s.log[s.commitsBefore[i]:] {
		for k := range past.keys {
			if c.keys[k] {
				return c, false
			}
		}
	}
	return c, true
}

// faultyDatabase generates small histories of a database that sometimes violates snapshot isolation: it reads old snapshots and misses
// conflicts.
type faultyDatabase struct {
	rng      *rand.Rand
	writes   Act
	searches bool // whether registers are rows that transactions also search
	flawRate int  // each step has a flaw with probability 1/flawRate; 0 means none
	log      []commit
	value    int64
	now      time.Duration
}

func (d *faultyDatabase) flaw() bool { return d.flawRate > 0 && d.rng.IntN(d.flawRate) == 0 }

func (d *faultyDatabase) at(snapshot int, key string) []int64 {
	if snapshot == 0 {
		return nil
	}
	return d.log[snapshot-1].data[key]
}

// run generates a history of n transactions: n-1 by three clients, then a read of all keys.
func (d *faultyDatabase) run(n int) []*Txn {
	keys := rowKeys()[:1+d.rng.IntN(3)]
	var out []*Txn
	type client struct {
		t        *Txn
		snapshot int
		own      map[string][]int64
	}
	open := make([]*client, 3)
	for len(out) < n-1 {
		p := d.rng.IntN(len(open))
		c := open[p]
		if c == nil {
			d.now += time.Duration(d.rng.IntN(2))
			c = &client{t: &Txn{Process: p + 1, Invoke: d.now}, snapshot: len(d.log), own: map[string][]int64{}}
			open[p] = c
		}
		key := keys[d.rng.IntN(len(keys))]
		see := func(key string) []int64 {
			if v, ok := c.own[key]; ok && !d.flaw() {
				return v
			}
			if d.flaw() {
				return d.at(d.rng.IntN(len(d.log)+1), key)
			}
			return d.at(c.snapshot, key)
		}
		switch d.rng.IntN(5) {
		case 0, 1:
			if low := 1 + d.rng.IntN(2); d.searches && d.rng.IntN(4) > 0 {
				c.t.Ops = append(c.t.Ops, search(Op{Does: Search, Key: "t", Min: low, Max: low + d.rng.IntN(2)}, see))
				continue
			}
			c.t.Ops = append(c.t.Ops, d.read(key, see(key)))
		case 2, 3:
			if d.searches || d.writes == Write && d.rng.IntN(3) > 0 {
				c.t.Ops = append(c.t.Ops, d.read(key, see(key)))
			}
			d.value++
			c.t.Ops = append(c.t.Ops, Op{Does: d.writes, Key: key, Value: d.value})
			if d.searches {
				c.t.Ops[len(c.t.Ops)-1].State = stateOf(d.value)
			}
			if d.writes == Append {
				c.own[key] = append(slices.Clone(see(key)), d.value)
			} else {
				c.own[key] = []int64{d.value}
			}
		default:
			if len(c.t.Ops) == 0 {
				continue
			}
			d.end(c.t, c.snapshot, c.own)
			out = append(out, c.t)
			open[p] = nil
		}
	}
	last := &Txn{Process: 9, Invoke: d.now + 10, Return: d.now + 11, Outcome: history.OK}
	for _, k := range keys {
		last.Ops = append(last.Ops, d.read(k, d.at(len(d.log), k)))
	}
	return append(out, last)
}

func (d *faultyDatabase) read(key string, values []int64) Op {
	op := Op{Does: Read, Key: key}
	if d.writes == Append {
		op.List = append([]int64{}, values...)
	} else if len(values) > 0 {
		op.Value = values[0]
	}
	return op
}

// end commits or aborts a transaction, and sometimes loses the response.
func (d *faultyDatabase) end(t *Txn, snapshot int, own map[string][]int64) {
	conflict := d.rng.IntN(10) == 0 && len(own) > 0
	for _, past := range d.log[snapshot:] {
		for k := range own {
			conflict = conflict || past.keys[k] && !d.flaw()
		}
	}
	answered := d.rng.IntN(6) > 0
	d.now++
	t.Return, t.Outcome = d.now, history.OK
	if conflict {
		t.Outcome = history.Fail
	}
	if !answered && len(own) > 0 {
		t.Outcome = history.Unknown
	}
	if conflict && !d.flaw() || len(own) == 0 {
		return
	}
	c := commit{keys: map[string]bool{}, data: map[string][]int64{}}
	if n := len(d.log); n > 0 {
		for k, v := range d.log[n-1].data {
			c.data[k] = v
		}
	}
	for k, v := range own {
		c.keys[k], c.data[k] = true, v
		if d.writes == Append && d.flaw() { // appends after the values that others appended in the meantime
			c.data[k] = append(slices.Clone(d.at(len(d.log), k)), v[len(v)-1])
		}
	}
	d.log = append(d.log, c)
}

// ordered reports whether the order of all versions of every register can be inferred: every transaction read a register before
// it wrote to it.
func ordered(txns []*Txn) bool {
	for _, t := range txns {
		read := map[string]bool{}
		for _, op := range t.Ops {
			if op.Does == Write && !read[op.Key] && t.Outcome != history.Fail {
				return false
			}
			read[op.Key] = true
		}
	}
	return true
}

// isAmbiguous reports whether the result of a search can have several explanations: a row has two writers that may have committed, or one
// with an unknown outcome.
func isAmbiguous(txns []*Txn) bool {
	for _, k := range rowKeys() {
		writers := 0
		for _, t := range txns {
			if slices.ContainsFunc(t.Ops, func(op Op) bool { return op.Does == Write && op.Key == k }) {
				writers += map[history.Outcome]int{history.OK: 1, history.Unknown: 2}[t.Outcome]
			}
		}
		if writers > 1 {
			return true
		}
	}
	return false
}

// The checker must agree with an exhaustive search for a schedule, on thousands of small histories of a faulty database, at both levels of
// isolation. It may accept an invalid history only if the reads do not determine the order of the versions, or the versions that a search
// has seen.
func TestAgainstAllSchedules(t *testing.T) {
	for i, data := range []string{"append", "register", "rows"} {
		rng := seed.Stream(t, uint64(i))
		counts := map[Isolation]map[string]int{Snapshot: {}, Serializable: {}}
		for n := range 6000 {
			d := &faultyDatabase{rng: rng, writes: []Act{Append, Write, Write}[i], searches: data == "rows", flawRate: []int{0, 6, 20}[n%3]}
			c := named{data: data, txns: d.run(3 + rng.IntN(5))}
			for level, count := range counts {
				r, err := c.check(level)
				if err != nil {
					t.Fatal(err)
				}
				clean, can := len(r.Violations) == 0, possible(c.txns, level)
				switch {
				case can && clean:
					count["good"]++
				case !can && !clean:
					count["bad"]++
				case clean && (data == "register" && !ordered(c.txns) || data == "rows" && isAmbiguous(c.txns)):
					count["vague"]++
				default:
					t.Fatalf("history %d of %s, %s: a schedule exists: %v; checker: %v\n%s", n, data, level, can, r, render(c.txns))
				}
			}
		}
		t.Logf("%s: %v", data, counts)
		for level, count := range counts {
			if count["good"] < 1000 || count["bad"] < 1000 || count["vague"] > count["bad"]/3 {
				t.Errorf("%s, %s: %v: the histories cover too little", data, level, count)
			}
		}
	}
}

// withoutSearches returns a copy of a history that lacks its searches.
func withoutSearches(txns []*Txn) []*Txn {
	txns = clone(txns)
	for _, t := range txns {
		t.Ops = slices.DeleteFunc(t.Ops, func(op Op) bool { return op.Does == Search })
	}
	return txns
}

// In the histories of a database with correct snapshot isolation, the checker finds only write skew and phantoms. No serial schedule exists
// for such a history. If it has only phantoms, one exists without the searches.
func TestSkewsAndPhantomsAgainstAllSchedules(t *testing.T) {
	rng := seed.Rand(t)
	skews, phantoms, missed := 0, 0, 0
	for n := range 10000 {
		txns := (&faultyDatabase{rng: rng, writes: Write, searches: true}).run(4 + rng.IntN(4))
		r, err := CheckRegister(txns, Serializable)
		if err != nil {
			t.Fatal(err)
		}
		skews, phantoms = skews+r.Skews, phantoms+r.Phantoms
		found, can := len(r.Violations) > 0, possible(txns, Serializable)
		if !found && !can {
			missed++
		}
		if found && can || len(r.Violations) != r.Skews+r.Phantoms || r.Skews == 0 && !possible(withoutSearches(txns), Serializable) {
			t.Fatalf("history %d: a schedule exists: %v; checker: %v\n%s", n, can, r, render(txns))
		}
	}
	t.Logf("%d write skews, %d phantoms, %d missed", skews, phantoms, missed)
	if skews < 5 || phantoms < 50 || missed > phantoms/3 {
		t.Error("the histories cover too little, or the checker misses too much")
	}
}
