package shard

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
	"dragg/storage/memkv"
)

// TestDigestAt compares the digests of two replicas at every readable timestamp. One keeps every version; the other rolls up lists
// and discards old versions. A change on only one of them must change the digest.
func TestDigestAt(t *testing.T) {
	for _, seed := range seed.Series(t, 3) {
		rng := rand.New(rand.NewPCG(seed, 9))
		r := newRig(t, memkv.New(memkv.Config{}), fullSchema)
		now := time.Unix(0, 0)
		for range 60 {
			r.do(randomEdge(rng))
			switch rng.IntN(4) {
			case 0:
				r.age(&now)
			case 1:
				r.rollup()
			}
		}
		other := replica(t, memkv.New(memkv.Config{}))
		other.follow(r.log)
		compared := 0
		for ts := max(1, r.s.horizon.oldestReadable()); ts <= r.s.Watermark(); ts++ {
			for _, c := range r.s.State().Copies() {
				name := c.Predicate.Name
				a, err1 := r.s.DigestAt(t.Context(), name, ts)
				b, err2 := other.s.DigestAt(t.Context(), name, ts)
				if err1 != nil || err2 != nil || a != b {
					t.Fatalf("seed %d: digests of %s at %d differ: %v (error %v) and %v (error %v)", seed, name, ts, a, err1, b, err2)
				}
				compared++
			}
		}
		before, err := other.s.DigestAt(t.Context(), graph.Pred("name"), other.s.Watermark())
		if err != nil {
			t.Fatal(err)
		}
		r.do(fmt.Sprintf("9 name only%d", seed))
		if after, err := r.s.DigestAt(t.Context(), graph.Pred("name"), r.s.Watermark()); err != nil || after == before || compared == 0 {
			t.Errorf("seed %d: digest after a change is %v, error %v; %d digests compared", seed, after, err, compared)
		}
		if _, err := r.s.DigestAt(t.Context(), graph.Pred("nobody"), r.s.Watermark()); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("digest of an unknown predicate: error %v, want class Unavailable", err)
		}
	}
}

// TestSnapshotBelowTheBaseOfACopyIsRefused checks that a read of a moved tablet fails if its snapshot is older than the copy.
// The copy lacks older versions, so the result would be empty.
func TestSnapshotBelowTheBaseOfACopyIsRefused(t *testing.T) {
	r := newRig(t, memkv.New(memkv.Config{}), "")
	def := schema.Predicate{Name: graph.Pred("p")}
	here := &pb.Tablet{Predicate: "p", Group: 1, Incarnation: 10, Epoch: 11, Schema: def.AppendBinary(nil), Base: 100}
	moved := &pb.Tablet{
		Predicate: "p", Group: 2, Incarnation: 20, Epoch: 21, Schema: here.Schema, Base: 150,
		PreviousCopies: []*pb.PreviousCopy{{Group: 1, Incarnation: 10, CutoverTs: 200}}, // no copy from before timestamp 100 is listed
	}
	for _, tablet := range []*pb.Tablet{here, moved} {
		event := &pb.Event{Seq: r.s.State().Seq() + 1, TabletSet: &pb.TabletSet{Tablet: tablet, Ts: 200}}
		if err := r.s.ProposeEvents(t.Context(), &pb.StreamBatch{Events: []*pb.Event{event}, Watermark: 200}); err != nil {
			t.Fatal(err)
		}
	}
	values := task.Task{Kind: task.Values, Predicate: graph.Pred("p"), Frontier: []graph.UID{1}}
	for ts, want := range map[graph.Timestamp]fault.Class{50: fault.Aborted, 99: fault.Aborted, 100: 0, 150: 0} {
		if _, err := r.runTask(ts, values); err != nil && want == 0 || want != 0 && fault.ClassOf(err) != want {
			t.Errorf("read at %d of a copy made at 100: unexpected result %v", ts, err)
		}
	}
}

func TestCopyOfATabletThatDoesNotMove(t *testing.T) {
	r := newRig(t, memkv.New(memkv.Config{}), "p: string .")
	err := r.s.Copy(t.Context(), CopyRange{Predicate: graph.Pred("p")}, func(*pb.CopyChunk) error { return nil })
	if fault.ClassOf(err) != fault.Aborted {
		t.Error(err)
	}
}

// An index that only one replica built before it was removed from the schema leaves keys on that replica. These keys do not count
// as a difference.
func TestDigestAtIgnoresRemovedIndexes(t *testing.T) {
	p := newPair(t, "name: string .")
	for i := range 5 {
		p.do(fmt.Sprintf("%d name v%d", i+1, i))
	}
	p.alter("name: string @index(exact) .", "exact")
	p.catchUp()
	if !p.build(t, p.testShard) {
		t.Fatal("there is no index to build")
	}
	p.alter("name: string .")
	p.catchUp()
	ts := p.s.Watermark()
	a, err1 := p.s.DigestAt(t.Context(), graph.Pred("name"), ts)
	b, err2 := p.follower.s.DigestAt(t.Context(), graph.Pred("name"), ts)
	if err1 != nil || err2 != nil || a != b {
		t.Errorf("digests %v and %v, errors %v and %v", a, b, err1, err2)
	}
}
