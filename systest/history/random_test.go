package history

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"dragg/graph"
	"dragg/internal/seed"
)

// database is a correct, single-threaded store with snapshot isolation. It generates valid histories.
type database struct {
	clock   graph.Timestamp
	now     time.Duration
	commits []map[string]string // written values of each commit, by timestamp
	done    []*Txn
}

func (d *database) tick() graph.Timestamp {
	d.clock++
	d.commits = append(d.commits, nil)
	return d.clock
}

func (d *database) later() time.Duration { d.now++; return d.now }

func (d *database) at(key string, ts graph.Timestamp) string {
	for ; ts > 0; ts-- {
		if v, ok := d.commits[ts-1][key]; ok {
			return v
		}
	}
	return ""
}

// run generates a history of n transactions by four clients whose steps interleave.
func run(rng *rand.Rand, n int) []*Txn {
	d := &database{}
	keys := []string{"a", "b", "c", "d", "e"}
	open := map[int]*Txn{}
	for step := 0; len(d.done) < n; step++ {
		p := rng.IntN(4)
		t := open[p]
		if t == nil {
			t = &Txn{Process: p, Invoke: d.later()}
			t.Start = d.tick()
			open[p] = t
		}
		own := t.final()
		see := func(key string) string {
			if v, ok := own[key]; ok {
				return v
			}
			return d.at(key, t.Start)
		}
		key := keys[rng.IntN(len(keys))]
		switch rng.IntN(6) {
		case 0, 1:
			t.Read(key, see(key))
		case 2:
			among, count := []string{fmt.Sprint(rng.IntN(step + 1)), see(key)}, 0
			for _, k := range keys {
				if slices.Contains(among, see(k)) {
					count++
				}
			}
			t.Match(keys, among, count)
		case 3:
			t.Write(key, fmt.Sprint(step))
		case 4:
			if rng.IntN(4) == 0 {
				t.Write(key, "")
			}
		default:
			d.end(t, rng)
			delete(open, p)
		}
	}
	return d.done
}

func (d *database) end(t *Txn, rng *rand.Rand) {
	final := t.final()
	ts := d.tick()
	conflict := false
	for past := t.Start + 1; past < ts; past++ {
		for key := range final {
			_, hit := d.commits[past-1][key]
			conflict = conflict || hit
		}
	}
	answered := rng.IntN(10) > 0
	switch {
	case len(final) == 0:
		t.Outcome = OK
	case conflict || rng.IntN(8) == 0:
		t.Outcome = Fail
		if !answered {
			t.Outcome = Unknown
		}
	default:
		d.commits[ts-1] = final
		t.Outcome, t.Commit = OK, ts
		if !answered {
			t.Outcome = Unknown
			if rng.IntN(2) == 0 {
				t.Commit = 0
			}
		}
	}
	t.Return = d.later()
	t.ID = len(d.done) + 1
	d.done = append(d.done, t)
}

// Histories of a correct database have no violations, even if some outcomes are unknown.
func TestGoodHistoriesPass(t *testing.T) {
	first := seed.Of(t)
	for seed := first; seed < first+400; seed++ {
		txns := run(rand.New(rand.NewPCG(seed, 1)), 40)
		if r := Check(txns); len(r.Violations) > 0 {
			t.Fatalf("seed %d: %v", seed, r)
		}
	}
}

// naive reports whether a history without unknown outcomes satisfies snapshot isolation. It implements the definition directly.
func naive(txns []*Txn) bool {
	newest := func(key string, ts graph.Timestamp) string {
		value, at := "", graph.Timestamp(0)
		for _, t := range txns {
			if v, ok := t.final()[key]; ok && t.committed() && t.Commit <= ts && t.Commit > at {
				value, at = v, t.Commit
			}
		}
		return value
	}
	uses := map[graph.Timestamp]int{}
	for _, t := range txns {
		if uses[t.Start]++; t.committed() {
			uses[t.Commit]++
		}
		own := map[string]string{}
		for _, op := range t.Ops {
			if op.Write != nil {
				own[op.Write.Key] = op.Write.Value
				continue
			}
			n := 0
			for _, key := range op.Read.Keys {
				v, ok := own[key]
				if !ok {
					v = newest(key, t.Start)
				}
				if op.Read.counts(v) {
					n++
				}
			}
			if n != op.Read.Count {
				return false
			}
		}
		for _, o := range txns {
			if o == t || !o.committed() {
				continue
			}
			if o.Outcome == OK && o.Return < t.Invoke && t.Start < o.Commit {
				return false
			}
			both := maps.Clone(t.final())
			maps.DeleteFunc(both, func(k, _ string) bool { _, ok := o.final()[k]; return !ok })
			if t.committed() && len(both) > 0 && t.Start < o.Commit && o.Start < t.Commit {
				return false
			}
		}
		if t.committed() && t.Commit <= t.Start {
			return false
		}
	}
	for _, n := range uses {
		if n > 1 {
			return false
		}
	}
	return true
}

// corrupt changes one random detail of a history.
func corrupt(rng *rand.Rand, txns []*Txn) {
	t, o := txns[rng.IntN(len(txns))], txns[rng.IntN(len(txns))]
	switch rng.IntN(7) {
	case 0:
		t.Start, o.Start = o.Start, t.Start
	case 1:
		if t.committed() && o.committed() {
			t.Commit, o.Commit = o.Commit, t.Commit
		}
	case 2:
		if t.Outcome == Fail && len(t.final()) > 0 {
			t.Outcome, t.Commit = OK, t.Start+graph.Timestamp(rng.IntN(3))
		}
	case 3:
		if t.committed() {
			t.Outcome, t.Commit = Fail, 0
		}
	default:
		if len(t.Ops) == 0 {
			return
		}
		switch op := t.Ops[rng.IntN(len(t.Ops))]; {
		case op.Write != nil:
			op.Write.Value += "'"
		case rng.IntN(2) == 0:
			op.Read.Count += 1 - 2*rng.IntN(2)
		default:
			op.Read.Among = []string{fmt.Sprint(rng.IntN(50))}
		}
	}
}

// Check must agree with the naive check on valid histories with one to three random changes.
func TestCorruptedHistoriesAgreeWithTheDefinition(t *testing.T) {
	bad, kinds := 0, map[Kind]int{}
	first := seed.Of(t)
	for seed := first; seed < first+3000; seed++ {
		rng := rand.New(rand.NewPCG(seed, 2))
		txns := run(rng, 12)
		for _, x := range txns { // the naive check does not support unknown outcomes
			if x.Outcome == Unknown && x.Commit == 0 {
				x.Outcome = Fail
			}
		}
		for range 1 + rng.IntN(3) {
			corrupt(rng, txns)
		}
		good, r := naive(txns), Check(txns)
		if good != (len(r.Violations) == 0) {
			var b bytes.Buffer
			if err := Save(&b, txns); err != nil {
				t.Fatal(err)
			}
			t.Fatalf("seed %d: naive check passes: %v; Check: %v\n%s", seed, good, r, b.String())
		}
		if !good {
			bad++
			for k := range r.Kinds() {
				kinds[k]++
			}
		}
	}
	if bad < 1000 || len(kinds) < 8 {
		t.Errorf("only %d of 3000 histories have violations, of these kinds: %v", bad, kinds)
	}
}

// A history is unchanged after Save and Load, and Load rejects invalid files.
func TestSaveAndLoad(t *testing.T) {
	txns := run(rand.New(rand.NewPCG(7, 3)), 100)
	var b bytes.Buffer
	if err := Save(&b, txns); err != nil {
		t.Fatal(err)
	}
	first := b.String()
	again, err := Load(&b)
	if err != nil {
		t.Fatal(err)
	}
	var c bytes.Buffer
	if err := Save(&c, again); err != nil {
		t.Fatal(err)
	}
	if c.String() != first {
		t.Error("history changed after Save and Load")
	}
	for _, bad := range []string{"{", `{"outcome":"maybe"}`, `{"outcome":"ok","ops":[{}]}`} {
		if _, err := Load(bytes.NewBufferString("# a history\n\n" + bad)); err == nil {
			t.Errorf("no error for the invalid history %s", bad)
		}
	}
}

// The recorder numbers transactions, records real time and resolves unknown outcomes.
func TestRecorder(t *testing.T) {
	r := NewRecorder()
	var ends []Outcome
	for i, o := range []Outcome{OK, Unknown, Unknown, Unknown, Fail} {
		x := r.Begin(i)
		x.Start = graph.Timestamp(10 * (i + 1))
		r.End(x, o, 0)
	}
	err := r.Resolve(func(startTs graph.Timestamp) (graph.Timestamp, bool, error) {
		switch startTs {
		case 20:
			return 25, true, nil
		case 30:
			return 0, true, nil
		}
		return 0, false, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	h := r.History()
	for i, x := range h {
		ends = append(ends, x.Outcome)
		if x.ID != i+1 || x.Process != i || x.Return < x.Invoke || i > 0 && x.Invoke < h[i-1].Return {
			t.Errorf("transaction %d: %+v", i, x)
		}
	}
	if want := []Outcome{OK, Unknown, Fail, Unknown, Fail}; !slices.Equal(ends, want) || h[1].Commit != 25 {
		t.Errorf("outcomes %v, commit %d", ends, h[1].Commit)
	}
}

func TestReportIsBounded(t *testing.T) {
	var txns []*Txn
	for i := range 3 * MaxViolations {
		x := &Txn{ID: i + 1, Start: graph.Timestamp(i + 1), Outcome: OK}
		x.Read("x", "never")
		txns = append(txns, x)
	}
	r := Check(txns)
	if len(r.Violations) != MaxViolations || r.More != 2*MaxViolations {
		t.Errorf("%d violations listed and %d more", len(r.Violations), r.More)
	}
}

// BenchmarkCheck measures the time per transaction for short and long histories. It must stay nearly constant.
func BenchmarkCheck(b *testing.B) {
	for _, n := range []int{1_000, 100_000} {
		rng := rand.New(rand.NewPCG(1, 1))
		var txns []*Txn
		for i := range n {
			x := &Txn{ID: i + 1, Start: graph.Timestamp(2*i + 1), Commit: graph.Timestamp(2*i + 2), Outcome: OK}
			x.Invoke, x.Return = time.Duration(2*i+1), time.Duration(2*i+2)
			key := fmt.Sprint(rng.IntN(100))
			x.Write(key, fmt.Sprint(i))
			x.Read(key, fmt.Sprint(i))
			txns = append(txns, x)
		}
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if r := Check(txns); len(r.Violations) > 0 {
					b.Fatal(r)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*n), "ns/txn")
		})
	}
}
