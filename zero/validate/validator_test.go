package validate

import (
	"fmt"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/seed"
	"dragg/protos/pb"
)

// commit validates and records requests that have no conflict keys, and returns the replies.
func commit(v *Validator, first graph.Timestamp, requests ...*pb.CommitRequest) (replies []*pb.CommitReply) {
	results := v.Check(requests)
	for i, r := range results {
		reply := &pb.CommitReply{CommitTs: uint64(first) + uint64(i)}
		if r.Refusal != pb.AbortReason_NOT_ABORTED {
			reply = &pb.CommitReply{Reason: pb.AbortReason_STALE_TABLET}
		}
		replies = append(replies, reply)
	}
	v.Record(requests, results, first, replies)
	return replies
}

func writing(startTs uint64, marks ...uint64) *pb.CommitRequest {
	return &pb.CommitRequest{StartTs: startTs, Epochs: []uint64{1}, Marks: marks, HasMarks: true}
}

func overlap(a, b mark.Set) bool {
	return slices.ContainsFunc(a, func(m uint64) bool {
		return slices.ContainsFunc(b, func(o uint64) bool { return mark.Mark(m).Overlaps(mark.Mark(o)) })
	})
}

// The validator agrees with a comparison of all pairs of transactions. With a table that is too small, it only refuses more.
func TestAgreesWithAllPairs(t *testing.T) {
	type txn struct {
		startTs, commitTs    uint64
		reads, writes, seals mark.Set
	}
	for _, bits := range []int{1, DefaultLimits.TableBits} {
		rng, v := seed.Rand(t), New(Limits{TableBits: bits, OpenBytes: 1 << 20})
		draw := func(n int) (s mark.Set) {
			for range n {
				p := mark.Of(graph.Predicate{Name: fmt.Sprint(rng.IntN(4))})
				switch k := rng.IntN(300); {
				case k == 0:
					s.Add(mark.Everything)
				case k < 10:
					s.Add(p)
				default:
					s.Add(p.Node(graph.UID(rng.IntN(12))))
				}
			}
			return s
		}
		var open, committed []*txn
		now, counts := uint64(1), map[string]int{}
		for range seed.Rounds(1000, 20_000) {
			for range 1 + rng.IntN(4) {
				x := &txn{startTs: now, reads: draw(rng.IntN(3)), writes: draw(1 + rng.IntN(2)), seals: draw(rng.IntN(8) / 7)}
				v.Keep(&pb.ReadSet{StartTs: now, Isolation: pb.Isolation_BEGINS_SERIALIZABLE, Reads: x.reads, Seals: x.seals})
				open, now = append(open, x), now+1
			}
			rng.Shuffle(len(open), func(i, j int) { open[i], open[j] = open[j], open[i] })
			ending := open[min(len(open), rng.IntN(4)):]
			open = slices.Clone(open[:len(open)-len(ending)])
			var requests []*pb.CommitRequest
			for _, x := range ending {
				r := writing(x.startTs, x.writes...)
				r.Reads = &pb.ReadSet{Reads: draw(rng.IntN(2)), Epochs: r.Epochs}
				x.reads, requests = slices.Concat(x.reads, r.Reads.Reads), append(requests, r)
			}
			for i, reply := range commit(v, graph.Timestamp(now), requests...) {
				x := ending[i]
				hasConflict := slices.ContainsFunc(committed[max(0, len(committed)-100):], func(o *txn) bool {
					return o.commitTs > x.startTs && (overlap(x.reads, o.writes) || overlap(x.seals, o.writes) || overlap(x.writes, o.seals))
				})
				if x.commitTs = reply.CommitTs; x.commitTs != 0 {
					committed = append(committed, x)
				}
				counts[fmt.Sprint(hasConflict, reply.Reason)]++
				if hasConflict && x.commitTs != 0 || bits > 1 && !hasConflict && x.commitTs == 0 {
					t.Fatalf("%d bits: %+v has the reply %v", bits, x, reply)
				}
			}
			now += uint64(len(ending))
		}
		if counts["true READ_CONFLICT"] == 0 || counts["true SEALED"] == 0 || (counts["false READ_CONFLICT"] > 0) != (bits == 1) {
			t.Errorf("%d bits: %v", bits, counts)
		}
	}
}

// The validator refuses a transaction whose reads it may have lost, or whose concurrent writes it does not know.
func TestMissingKnowledge(t *testing.T) {
	m := uint64(mark.Of(graph.Predicate{Name: "p"}).Node(1))
	reading := func(startTs uint64, level pb.Isolation) *pb.ReadSet {
		return &pb.ReadSet{StartTs: startTs, Isolation: level, Reads: []uint64{m}}
	}
	begin := reading(10, pb.Isolation_BEGINS_SERIALIZABLE)
	for name, c := range map[string]struct {
		before func(v *Validator)
		want   pb.AbortReason
	}{
		"nothing":                  {func(v *Validator) { v.Keep(begin) }, pb.AbortReason_NOT_ABORTED},
		"new term":                 {func(v *Validator) { v.Keep(begin); v.Reset(20, 11) }, pb.AbortReason_UNTRACKED},
		"new term without reads":   {func(v *Validator) { v.Reset(20, 10) }, pb.AbortReason_NOT_ABORTED},
		"reads after a new term":   {func(v *Validator) { v.Reset(20, 0); v.Keep(begin) }, pb.AbortReason_UNTRACKED},
		"bound above the new term": {func(v *Validator) { v.Reset(10, 50); v.Keep(begin) }, pb.AbortReason_NOT_ABORTED},
		"discarded":                {func(v *Validator) { v.Keep(begin); v.DiscardBelow(11) }, pb.AbortReason_UNTRACKED},
		"late request":             {func(v *Validator) { v.Keep(reading(10, pb.Isolation_SERIALIZABLE)) }, pb.AbortReason_NOT_SERIALIZABLE},
		"reads of another level": {func(v *Validator) {
			v.Keep(reading(10, pb.Isolation_UNSTATED))
			commit(v, 20, writing(5, m))
		}, pb.AbortReason_NOT_ABORTED},
		"writer without marks": {func(v *Validator) {
			v.Keep(begin)
			commit(v, 20, &pb.CommitRequest{StartTs: 5, Epochs: []uint64{1}})
		}, pb.AbortReason_READ_CONFLICT},
		"unknown decision": {func(v *Validator) {
			v.Keep(begin)
			requests := []*pb.CommitRequest{writing(5, m)}
			v.Record(requests, v.Check(requests), 20, nil)
		}, pb.AbortReason_READ_CONFLICT},
		"aborted writer": {func(v *Validator) {
			v.Keep(begin)
			requests := []*pb.CommitRequest{writing(5, m)}
			v.Record(requests, v.Check(requests), 20, []*pb.CommitReply{{Reason: pb.AbortReason_CONFLICT}})
		}, pb.AbortReason_NOT_ABORTED},
		"full memory": {func(v *Validator) {
			for i := range uint64(100) {
				if v.Keep(reading(10+i, pb.Isolation_BEGINS_SERIALIZABLE)); v.OpenBytes() > 10_000 {
					t.Fatalf("the read sets need %d bytes", v.OpenBytes())
				}
			}
		}, pb.AbortReason_UNTRACKED},
	} {
		v := New(Limits{TableBits: 4, OpenBytes: 10_000})
		c.before(v)
		if r := v.Check([]*pb.CommitRequest{{StartTs: 10}}); r[0].Refusal != pb.AbortReason_NOT_ABORTED {
			t.Errorf("%s: a transaction without writes is refused: %v", name, r[0].Refusal)
		}
		if got := commit(v, 200, writing(10))[0].Reason; got != c.want || name != "full memory" && v.OpenBytes() != 0 {
			t.Errorf("%s: got %v with %d bytes of reads, want %v", name, got, v.OpenBytes(), c.want)
		}
	}
}

// A seal does not stop the merge of another site's writes, in the same log entry or a later one.
func TestMergesIgnoreSeals(t *testing.T) {
	m := uint64(mark.NewEdges(0).Reverse(1))
	v, deletion, merge := New(DefaultLimits), writing(1), writing(2, m)
	deletion.Reads, merge.IgnoresSeals = &pb.ReadSet{Seals: []uint64{m}, Epochs: deletion.Epochs}, true
	replies := slices.Concat(commit(v, 10, deletion, merge), commit(v, 20, merge, writing(3, m)))
	for i, want := range []pb.AbortReason{0, 0, 0, pb.AbortReason_SEALED} {
		if replies[i].Reason != want {
			t.Errorf("request %d has the reply %v", i, replies[i])
		}
	}
}
