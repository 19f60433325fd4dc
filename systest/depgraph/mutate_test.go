package depgraph

import (
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/internal/seed"
	"dragg/systest/history"
)

// clone returns a deep copy of a history.
func clone(txns []*Txn) []*Txn {
	var out []*Txn
	for _, t := range txns {
		u := *t
		u.Ops = slices.Clone(t.Ops)
		for i := range u.Ops {
			u.Ops[i].List = slices.Clone(u.Ops[i].List)
		}
		out = append(out, &u)
	}
	return out
}

// pick returns a random step that satisfies the function match, from any committed transaction except the last. It returns nil if
// none exists.
func pick(rng *rand.Rand, txns []*Txn, match func(t *Txn, op *Op) bool) *Op {
	var found []*Op
	for _, t := range txns[:len(txns)-1] {
		for i := range t.Ops {
			if t.Outcome == history.OK && match(t, &t.Ops[i]) {
				found = append(found, &t.Ops[i])
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return found[rng.IntN(len(found))]
}

// mutation introduces a violation into a history. It returns false if the history has no suitable place.
type mutation func(rng *rand.Rand, txns []*Txn) bool

// abortSeen changes the outcome of a transaction to aborted, although the last transaction read its write.
func abortSeen(_ *rand.Rand, txns []*Txn) bool {
	for _, op := range txns[len(txns)-1].Ops {
		for _, t := range txns {
			for _, w := range t.Ops {
				if w.Does != Read && w.Key == op.Key && (slices.Contains(op.List, w.Value) || op.Value == w.Value) {
					t.Outcome = history.Fail
					return true
				}
			}
		}
	}
	return false
}

// onList returns a mutation that changes one read of a list with at least n values.
func onList(n int, change func(rng *rand.Rand, list []int64) []int64) mutation {
	return func(rng *rand.Rand, txns []*Txn) bool {
		op := pick(rng, txns, func(_ *Txn, op *Op) bool { return op.Does == Read && len(op.List) >= n })
		if op == nil {
			return false
		}
		op.List = change(rng, op.List)
		return true
	}
}

func mutations() map[Act]map[string]mutation {
	return map[Act]map[string]mutation{
		Append: {
			"aborted writer of a value that was read": abortSeen,
			"duplicate value": onList(1, func(rng *rand.Rand, l []int64) []int64 {
				return append(l, l[rng.IntN(len(l))])
			}),
			"swapped values": onList(2, func(rng *rand.Rand, l []int64) []int64 {
				i := rng.IntN(len(l) - 1)
				l[i], l[i+1] = l[i+1], l[i]
				return l
			}),
			"missing value": onList(2, func(rng *rand.Rand, l []int64) []int64 {
				i := rng.IntN(len(l) - 1)
				return slices.Delete(l, i, i+1)
			}),
			"unwritten value": onList(0, func(_ *rand.Rand, l []int64) []int64 { return append(l, 1<<40) }),
			"last read lacks the last value": func(_ *rand.Rand, txns []*Txn) bool {
				for i := range txns[len(txns)-1].Ops {
					if op := &txns[len(txns)-1].Ops[i]; len(op.List) > 0 && acked(txns, op.Key, op.List[len(op.List)-1]) {
						op.List = op.List[:len(op.List)-1]
						return true
					}
				}
				return false
			},
		},
		Write: {
			"aborted writer of a value that was read": abortSeen,
			"unwritten value": func(rng *rand.Rand, txns []*Txn) bool {
				op := pick(rng, txns, func(_ *Txn, op *Op) bool { return op.Does == Read })
				if op != nil {
					op.Value = 1 << 40
				}
				return op != nil
			},
			"last read is empty": func(_ *rand.Rand, txns []*Txn) bool {
				for i := range txns[len(txns)-1].Ops {
					if op := &txns[len(txns)-1].Ops[i]; acked(txns, op.Key, op.Value) {
						op.Value = 0
						return true
					}
				}
				return false
			},
		},
	}
}

// acked reports whether the write of a value was acknowledged.
func acked(txns []*Txn, key string, value int64) bool {
	return slices.ContainsFunc(txns, func(t *Txn) bool {
		return t.Outcome == history.OK && slices.ContainsFunc(t.Ops, func(op Op) bool {
			return op.Does != Read && op.Key == key && op.Value == value
		})
	})
}

// Long histories of a correct database pass, and fail after every kind of mutation.
func TestMutations(t *testing.T) {
	for act, changes := range mutations() {
		made := map[string]int{}
		first := seed.Of(t)
		for seed := first; seed < first+60; seed++ {
			rng := rand.New(rand.NewPCG(seed, 1))
			d := &faultyDatabase{rng: rng, writes: act}
			good := d.run(20 + rng.IntN(200))
			check := func(txns []*Txn) *Report {
				c := named{data: map[Act]string{Append: "append", Write: "register"}[act], txns: txns}
				r, err := c.check(Snapshot)
				if err != nil {
					t.Fatal(err)
				}
				return r
			}
			if r := check(good); len(r.Violations) > 0 {
				t.Fatalf("seed %d: violation in a valid history: %v\n%s", seed, r, render(good))
			}
			for name, change := range changes {
				bad := clone(good)
				if !change(rng, bad) {
					continue
				}
				made[name]++
				if r := check(bad); len(r.Violations) == 0 {
					t.Errorf("seed %d: %s: no violation found\n%s", seed, name, render(bad))
				}
			}
		}
		for name := range changes {
			if made[name] < 40 {
				t.Errorf("%s: only %d mutations", name, made[name])
			}
		}
	}
}
