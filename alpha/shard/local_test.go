package shard

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/storage/memkv"
)

// twoReplicas is a group of two replicas. The leader applies proposals immediately, the follower when catchUp is called.
type twoReplicas struct {
	*testShard            // leader
	follower   *testShard // may be behind the leader
}

func newPair(t testing.TB, schemaText string) *twoReplicas {
	p := &twoReplicas{testShard: newRig(t, crashable(), schemaText), follower: replica(t, crashable())}
	p.catchUp()
	return p
}

func (p *twoReplicas) catchUp() { p.follower.follow(p.log) }

// build runs one index build on a replica. The leader reports it to Zero. build returns false if no build is pending.
func (p *twoReplicas) build(t testing.TB, r *testShard) bool {
	t.Helper()
	x := r.s.indexBuilder.nextUnbuilt()
	if x == nil {
		return false
	}
	if r == p.testShard {
		if err := buildTablet(t.Context(), r.s, x, r.built); err != nil {
			t.Fatal(err)
		}
	} else if err := r.s.indexBuilder.buildNext(t.Context(), x); err != nil {
		t.Fatal(err)
	}
	return true
}

// TestReplicasBuildAtTheirOwnPace interleaves random commits with the index builds of two replicas, with restarts of the
// follower and with its replacement by a restored replica. After each step, every index that can be read must match the data.
// In the end both replicas must equal a shard that had the indexes from the start.
func TestReplicasBuildAtTheirOwnPace(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	refused, answered, late, restored := 0, 0, 0, 0
	for _, seed := range seed.Series(t, seed.Rounds(30, 300)) {
		rng := rand.New(rand.NewPCG(seed, 6))
		p, other := newPair(t, bareSchema), newRig(t, memkv.New(memkv.Config{}), fullSchema)
		commits := func(n int) {
			for range n {
				var text []string
				for range 1 + rng.IntN(3) {
					text = append(text, randomEdge(rng))
				}
				p.do(strings.Join(text, ";"))
				other.do(strings.Join(text, ";"))
			}
		}
		ask := func(r *testShard) {
			t.Helper()
			ts := r.s.Watermark()
			for value := range 4 {
				got, err := r.eq(ts, "name", fmt.Sprintf("v%d", value))
				if err != nil {
					refused++
					continue
				}
				answered++
				want, err := other.eq(ts, "name", fmt.Sprintf("v%d", value))
				if err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
					t.Fatalf("seed %d: at %d the index returns %v, want %v (error %v)", seed, ts, got, want, err)
				}
			}
		}
		now := time.Unix(0, 0)
		commits(30)
		p.catchUp()
		p.addIndexes(t)
		for {
			more := p.testShard.s.indexBuilder.nextUnbuilt() != nil || p.follower.s.indexBuilder.nextUnbuilt() != nil
			if n := rng.IntN(3); n > 0 || more {
				commits(n)
			}
			switch rng.IntN(8) {
			case 0, 1, 2:
				p.build(t, p.testShard)
			case 3:
				p.build(t, p.follower)
			case 4:
				if _, err := p.follower.s.Snapshot(); err != nil {
					t.Fatal(err)
				}
			case 5:
				loss := memkv.Loss(rng.IntN(4))
				p.follower = replica(t, p.follower.engine.(*memkv.Engine).Crash(loss, seed))
				late++
			case 6:
				if rng.IntN(3) == 0 {
					from, to := p.testShard, replica(t, crashable())
					if rng.IntN(2) == 0 {
						from = p.follower
					}
					to.restore(from.snapshot(nil))
					p.follower = to
					restored++
				}
			}
			if r := []*testShard{p.testShard, p.follower}[rng.IntN(2)]; rng.IntN(2) == 0 { // discard versions that are no longer in use
				for range 5 {
					r.age(&now)
				}
				if _, err := r.s.Snapshot(); err != nil {
					t.Fatal(err)
				}
				r.rollup()
			}
			if rng.IntN(2) == 0 {
				p.catchUp()
			}
			ask(p.follower)
			ask(p.testShard)
			if !more {
				p.catchUp()
				if p.testShard.s.indexBuilder.nextUnbuilt() == nil && p.follower.s.indexBuilder.nextUnbuilt() == nil {
					break
				}
			}
		}
		for what, r := range map[string]*testShard{"leader": p.testShard, "follower": p.follower} {
			for range 2 {
				if got, want := r.show(p.ts), other.show(other.ts); got != want {
					t.Fatalf("seed %d, %s: index built later\n%s\nindex from the start\n%s", seed, what, got, want)
				}
				commits(5)
				p.catchUp()
			}
		}
	}
	if refused < 100 || answered < 100 || late < 20 || restored < 5 {
		t.Errorf("test too weak: %d reads refused, %d reads served, %d crashes, %d restores", refused, answered, late, restored)
	}
}

// A replica that applies a new @count and the writes around it in one batch has the same counts as the others.
func TestCountAddedWithinABatch(t *testing.T) {
	p := newPair(t, "friend: [uid] .")
	p.do("1 friend 2")
	p.alter("friend: [uid] @count .", schema.BuildingCount)
	p.do("1 friend 3")
	var batch []fsm.Command
	for i := int(p.follower.s.log.applied); i < len(p.log); i++ {
		batch = append(batch, fsm.Command{Index: uint64(i + 1), Data: p.log[i]})
	}
	if _, err := p.follower.s.Apply(batch); err != nil {
		t.Fatal(err)
	}
	for _, r := range []*testShard{p.testShard, p.follower} {
		for p.build(t, r) {
		}
	}
	if got, want := p.follower.show(p.ts), p.show(p.ts); got != want {
		t.Errorf("in one batch:\n%s\none by one:\n%s", got, want)
	}
}

// TestIndexBuiltOnOtherReplicas checks that a replica refuses reads of an index until it has built the index itself, even if the
// index is complete according to Zero, and also after a restart.
func TestIndexBuiltOnOtherReplicas(t *testing.T) {
	p := newPair(t, "name: string .")
	p.do("1 name ada")
	p.alter("name: string @index(exact) .", "exact")
	p.build(t, p.testShard)
	p.catchUp()
	reopen := func() {
		t.Helper()
		p.follower = replica(t, p.follower.engine.(*memkv.Engine).Crash(memkv.LoseAll, 1))
		p.catchUp()
	}
	def, _ := p.follower.s.State().Schema().Predicate(graph.Pred("name"))
	if len(def.Building) > 0 {
		t.Fatal("the index is not published")
	}
	for range 2 {
		if got, err := p.follower.eq(p.ts, "name", "ada"); err == nil {
			t.Errorf("an index that is not built on this replica returned %v", got)
		}
		if _, err := p.testShard.eq(p.ts, "name", "ada"); err != nil {
			t.Errorf("read on the leader: %v", err)
		}
		reopen()
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := p.follower.s.WaitBuilt(ctx, graph.Pred("name")); fault.ClassOf(err) != fault.Unavailable {
		t.Errorf("WaitBuilt with a canceled context: error %v, want class Unavailable", err)
	}
	p.build(t, p.follower)
	for range 2 {
		if got, err := p.follower.eq(p.ts, "name", "ada"); err != nil || len(got) != 1 {
			t.Errorf("read of the complete index: %v, error %v", got, err)
		}
		reopen()
		if p.follower.s.indexBuilder.nextUnbuilt() != nil {
			t.Error("the complete index is pending again after a restart")
		}
	}
}

// TestSnapshotCarriesBuilds checks that a restored replica has the same pending builds as the source of the snapshot.
func TestSnapshotCarriesBuilds(t *testing.T) {
	for _, built := range []bool{false, true} {
		p := newPair(t, "name: string .")
		p.do("1 name ada")
		p.alter("name: string @index(exact) .", "exact")
		p.build(t, p.testShard)
		p.catchUp()
		if built {
			p.build(t, p.follower)
		}
		third := replica(t, crashable())
		third.restore(p.follower.snapshot(nil))
		if owes := third.s.indexBuilder.nextUnbuilt() != nil; owes == built {
			t.Errorf("index complete on the source: %v; pending on the receiver: %v", built, owes)
		}
		if !built {
			if err := third.s.indexBuilder.buildNext(t.Context(), third.s.indexBuilder.nextUnbuilt()); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := third.eq(p.ts, "name", "ada"); err != nil || len(got) != 1 {
			t.Errorf("index complete on the source: %v; read returned %v, error %v", built, got, err)
		}
	}
}

// TestOnlyTheLeaderReportsBuilds checks that a replica reports builds only while it leads the group. Then it also reports builds
// that completed earlier, and repeats failed reports. Zero must ignore an outdated report.
func TestOnlyTheLeaderReportsBuilds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t, "knows: [uid] .")
		p.do("1 knows 2")
		u, err := schema.Parse("knows: [uid] @reverse @count .")
		if err != nil {
			t.Fatal(err)
		}
		def := u.Predicates[0]
		def.Building = []string{schema.BuildingReverse, schema.BuildingCount}
		p.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "knows", Schema: def.AppendBinary(nil), Force: true}}})
		ctx, stop := context.WithCancel(t.Context())
		leads, told, ended := make(chan bool), make(chan *pb.Tablet), make(chan error, 1)
		leading, calls := false, 0
		go func() {
			ended <- p.testShard.s.Maintain(ctx, func() bool {
				select {
				case leading = <-leads:
				default:
				}
				return leading
			}, func(ctx context.Context, x *pb.Tablet, def *schema.Predicate) error {
				if calls++; calls%2 == 1 {
					return fault.New(fault.Unavailable, "Zero is unavailable")
				}
				if err := p.built(ctx, x, def); err != nil {
					return err
				}
				told <- x
				return nil
			})
		}()
		await.Until(t, "the build", func() bool {
			v := p.testShard.s.State().tablets[graph.Pred("knows")]
			return v.built()
		})
		leads <- true
		first := <-told
		<-told
		if err := p.testShard.s.WaitBuilt(t.Context(), graph.Pred("knows")); err != nil {
			t.Fatal(err)
		}
		stop()
		if err := <-ended; err != nil {
			t.Fatal(err)
		}
		reply := p.entry(&pb.ZeroEntry{Alter: &pb.AlterRequest{Predicates: []*pb.PredicateChange{{
			Predicate: "knows", Schema: first.Schema, IfEpoch: first.Epoch, IfSchema: first.Schema, KeepEpoch: true,
		}}}}).(*pb.AlterReply)
		if !reply.Stale {
			t.Error("an outdated report changed the published definition")
		}
	})
}

// TestRecordOfVersion1 checks that builds in progress according to Zero are pending after a record of version 1 is read.
func TestRecordOfVersion1(t *testing.T) {
	r := newRig(t, crashable(), "name: string .\nage: int .")
	r.do("1 name ada")
	r.alter("name: string @index(exact) .", "exact")
	meta := recordOf(t, r.s)
	meta.Version, meta.Builds = 1, nil
	old := memkv.New(memkv.Config{})
	batch, err := encodeMeta(meta, 0)
	if err != nil {
		t.Fatal(err)
	}
	if err := old.Write(t.Context(), batch); err != nil {
		t.Fatal(err)
	}
	s, err := Open(Config{Group: 1}, old)
	if err != nil {
		t.Fatal(err)
	}
	if x := s.indexBuilder.nextUnbuilt(); x == nil || x.def.Name.Name != "name" {
		t.Errorf("the index build in progress is not pending: %v", x)
	}
	meta.Version = metaVersion + 1
	if batch, err = encodeMeta(meta, 0); err != nil {
		t.Fatal(err)
	}
	if err := old.Write(t.Context(), batch); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(Config{Group: 1}, old); err == nil || errors.Is(err, errDies) {
		t.Error("a record of an unknown version was accepted")
	}
}

// Older programs keep reading the record of a replica until it has a stored form of Cypher.
func TestOnlyCypherFormsRaiseTheRecordVersion(t *testing.T) {
	for text, want := range map[string]uint32{"name: string .\nknows: [uid] .": openMetaVersion, "name: any .": metaVersion} {
		if got := recordOf(t, newRig(t, crashable(), text).s).Version; got != want {
			t.Errorf("%s: got version %d, want %d", text, got, want)
		}
	}
}
