package shard

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/raftgroup/fsm/fsmtest"
	"dragg/storage"
	"dragg/storage/memkv"
)

const randomSchema = `
	name: string @index(exact, term) .
	nick: [string] @index(exact) .
	age: int @index(int) .
	knows: [uid] @reverse @count .
	boss: uid @reverse .
`

// randomEdge returns a random change of one graph node.
func randomEdge(rng *rand.Rand) string {
	s, o := 1+rng.IntN(6), 1+rng.IntN(6)
	switch rng.IntN(9) {
	case 0, 1:
		return fmt.Sprintf("%d name v%d", s, rng.IntN(4))
	case 2:
		return fmt.Sprintf("clear %d name", s)
	case 3:
		return fmt.Sprintf("%d nick v%d", s, rng.IntN(4))
	case 4:
		return fmt.Sprintf("del %d nick v%d", s, rng.IntN(4))
	case 5:
		return fmt.Sprintf("%d age %d", s, rng.IntN(4))
	case 6:
		return fmt.Sprintf("%d knows %d", s, o)
	case 7:
		return fmt.Sprintf("del %d knows %d", s, o)
	default:
		return fmt.Sprintf("%d boss %d", s, o)
	}
}

// randomLog runs random operations on a shard: prewrites, decisions, schema changes, drops, and entries that are refused. The
// returned testShard contains the log.
func randomLog(t *testing.T, seed uint64, n int) *testShard {
	r := newRig(t, memkv.New(memkv.Config{}), randomSchema+"type P { name }")
	rng := rand.New(rand.NewPCG(seed, 1))
	var open []graph.Timestamp
	for len(r.log) < n {
		switch rng.IntN(20) {
		case 0:
			building := []string{"exact", "term"}[:rng.IntN(3)]
			r.alter([]string{"name: string .", "name: string @index(exact, term) .", "extra: int .", "type P { age }"}[rng.IntN(4)], building...)
		case 1:
			if rng.IntN(4) == 0 {
				r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "age", Force: true}}})
				r.alter("age: int @index(int) .")
			}
		case 2:
			if rng.IntN(6) == 0 {
				r.change(&pb.AlterRequest{DropData: true})
			}
		case 3: // deliver events again
			b, _, err := r.zero.EventsAfter(1, 0)
			if err != nil {
				t.Fatal(err)
			}
			if err := r.s.ProposeEvents(t.Context(), b); err != nil {
				t.Fatal(err)
			}
		case 4: // deliver events with a gap
			gap := &pb.StreamBatch{Events: []*pb.Event{{Seq: r.s.State().Seq() + 2, Decision: &pb.Decision{StartTs: 1}}}, Watermark: 1 << 50}
			if err := r.s.ProposeEvents(t.Context(), gap); err == nil {
				t.Fatal("a gap in the event stream was accepted")
			}
		case 5, 6, 7, 8:
			open = append(open, r.begin())
			fallthrough
		case 9, 10, 11, 12:
			if len(open) == 0 {
				continue
			}
			startTs := open[rng.IntN(len(open))]
			var text []string
			for range 1 + rng.IntN(3) {
				text = append(text, randomEdge(rng))
			}
			if err := r.write(startTs, strings.Join(text, ";")); err != nil && fault.ClassOf(err) != fault.Aborted {
				t.Fatal(err)
			}
		case 13:
			r.deliver()
		default:
			if len(open) == 0 {
				continue
			}
			i := rng.IntN(len(open))
			r.end(open[i], rng.IntN(5) == 0)
			if rng.IntN(6) > 0 { // otherwise, the test later tries to write in the ended transaction
				open = append(open[:i], open[i+1:]...)
			}
			if rng.IntN(3) > 0 {
				r.deliver()
			}
		}
	}
	return r
}

// smallSizes puts several resume points even into a small snapshot.
var smallSizes = Sizes{ResumePointBytes: 60, PersistBytes: 60}

func TestConformance(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	for i, loss := range []memkv.Loss{memkv.LoseNothing, memkv.LoseSuffix, memkv.LoseAny, memkv.LoseAll} {
		t.Run(fmt.Sprintf("loss %d", loss), func(t *testing.T) {
			r, engines := randomLog(t, seed.Series(t, 4)[i], 150), map[string]*memkv.Engine{}
			fsmtest.Run(t, fsmtest.Subject{
				Result: func(result any) string {
					if w, ok := result.(WriteSet); ok { // compares the pending changes instead of their address
						return fmt.Sprint(w.Epochs, w.Keys, w.KnownGroups, w.changes.AppendBinary(nil))
					}
					return fmt.Sprint(result)
				},
				Open: func(t *testing.T, dir string) fsm.Machine {
					e := engines[dir]
					if e == nil {
						e = memkv.New(memkv.Config{Crashable: true})
					} else {
						e = e.Crash(loss, uint64(len(engines)))
					}
					engines[dir] = e
					s, err := Open(Config{Group: 1, Sizes: smallSizes}, e)
					if err != nil {
						t.Fatal(err)
					}
					return s
				},
				Log:      r.log,
				Describe: func(t *testing.T, m fsm.Machine) []byte { return dump(t, m.(*Shard)) },
				Cuts:     12,
			})
		})
	}
}

// failingEngine simulates a process that dies: every Write and Sync fails after the given number of calls.
type failingEngine struct {
	storage.Engine
	remaining *int
}

var errDies = errors.New("simulated crash")

func (e failingEngine) Write(ctx context.Context, b *storage.Batch) error {
	if *e.remaining--; *e.remaining < 0 {
		return errDies
	}
	for _, op := range b.Ops { // a power failure can keep a part of a batch
		if err := e.Engine.Write(ctx, &storage.Batch{Ops: []storage.Op{op}}); err != nil {
			return err
		}
	}
	return nil
}

func (e failingEngine) Sync(ctx context.Context) error {
	if *e.remaining--; *e.remaining < 0 {
		return errDies
	}
	return e.Engine.Sync(ctx)
}

// TestCrashWithinACheckpoint crashes at each step of a checkpoint and loses any part of the data that was not synced. The
// replica must recover the complete state from the old or the new record and the log.
func TestCrashWithinACheckpoint(t *testing.T) {
	log := randomLog(t, 9, 80).log
	apply := func(s *Shard, from, to int) {
		t.Helper()
		for i := from; i < to; i++ {
			if _, err := s.Apply([]fsm.Command{{Index: uint64(i + 1), Data: log[i]}}); err != nil {
				t.Fatal(err)
			}
		}
	}
	open := func(e storage.Engine) *Shard {
		t.Helper()
		s, err := Open(Config{Group: 1, Sizes: smallSizes}, e)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	straight := open(memkv.New(memkv.Config{}))
	apply(straight, 0, len(log))
	want := dump(t, straight)
	const steps = 4
	for step := range steps + 1 {
		for _, seed := range seed.Series(t, 20) {
			engine, left := memkv.New(memkv.Config{Crashable: true}), 1<<30
			s := open(failingEngine{engine, &left})
			apply(s, 0, len(log)/2)
			if _, err := s.Snapshot(); err != nil {
				t.Fatal(err)
			}
			apply(s, len(log)/2, len(log))
			left = step
			if _, err := s.Snapshot(); (err == nil) != (step == steps) || err != nil && !errors.Is(err, errDies) {
				t.Fatalf("step %d: unexpected result of the checkpoint: %v", step, err)
			}
			s = open(engine.Crash(memkv.LoseAny, seed))
			apply(s, int(s.Durable()), len(log))
			if got := dump(t, s); !bytes.Equal(got, want) {
				t.Fatalf("step %d, seed %d: state after the crash\n%s\nwant\n%s", step, seed, got, want)
			}
		}
	}
}

// FuzzEntry checks that Apply does not panic, whatever a log entry contains.
func FuzzEntry(f *testing.F) {
	r := newRig(f, memkv.New(memkv.Config{}), randomSchema)
	r.do("1 name ada; 1 knows 2")
	if err := r.write(r.begin(), "2 nick x"); err != nil {
		f.Fatal(err)
	}
	prefix := r.log
	for _, data := range r.log {
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		s, err := Open(Config{Group: 1}, memkv.New(memkv.Config{}))
		if err != nil {
			t.Fatal(err)
		}
		for i, data := range append(prefix[:len(prefix):len(prefix)], data) {
			if _, err := s.Apply([]fsm.Command{{Index: uint64(i + 1), Data: data}}); err != nil {
				return
			}
		}
		if _, err := s.Snapshot(); err != nil {
			t.Fatalf("checkpoint after a successful Apply: %v", err)
		}
	})
}
