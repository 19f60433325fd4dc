package alpha

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/storage"
	"dragg/systest/history"
)

// Each of the following types adds a bug to a correct Zero or storage engine. The history check must then find the bug.

// editsEvents is a Zero that applies edit to a copy of its events.
type editsEvents struct {
	cluster.Zero
	edit func(e *pb.Event)
}

func (z editsEvents) Stream(ctx context.Context, g graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error {
	return z.Zero.Stream(ctx, g, seq, func(b *pb.StreamBatch) error {
		b = proto.CloneOf(b)
		for _, e := range b.Events {
			z.edit(e)
		}
		return send(b)
	})
}

// lateDecisions is a Zero that delays its event stream, which contains the decisions.
type lateDecisions struct{ cluster.Zero }

func (z lateDecisions) Stream(ctx context.Context, g graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error {
	return z.Zero.Stream(ctx, g, seq, func(b *pb.StreamBatch) error {
		time.Sleep(3 * time.Millisecond)
		return send(b)
	})
}

// noWait is a Zero that reports maxCommitTs as 0, so that readers wait for no commit.
type noWait struct{ cluster.Zero }

func (z noWait) Timestamps(ctx context.Context, n uint32) (first, maxCommitTs graph.Timestamp, err error) {
	first, _, err = z.Zero.Timestamps(ctx, n)
	return first, 0, err
}

// noConflicts is a Zero that ignores conflict keys.
type noConflicts struct{ cluster.Zero }

func (z noConflicts) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	r = proto.CloneOf(r)
	r.Keys = nil
	return z.Zero.Commit(ctx, r)
}

// commitsAborted is a Zero that commits transactions when it is requested to abort them, but reports them as aborted.
type commitsAborted struct{ cluster.Zero }

func (z commitsAborted) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if !r.Abort {
		return z.Zero.Commit(ctx, r)
	}
	r = proto.CloneOf(r)
	r.Abort = false
	_, err := z.Zero.Commit(ctx, r)
	return &pb.CommitReply{Reason: pb.AbortReason_DISCARDED}, err
}

// missesConflicts is a Zero that misses most conflicts. It changes each conflict key by a number that depends on the start
// timestamp.
type missesConflicts struct{ cluster.Zero }

func (z missesConflicts) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	r = proto.CloneOf(r)
	for i := range r.Keys {
		r.Keys[i] ^= r.StartTs >> 4
	}
	return z.Zero.Commit(ctx, r)
}

// repeatsTimestamps is a Zero that returns every tenth timestamp twice.
type repeatsTimestamps struct {
	cluster.Zero
	mu                 sync.Mutex
	calls              int             // guarded by mu
	first, maxCommitTs graph.Timestamp // the last response that was not a repetition; guarded by mu
}

func (z *repeatsTimestamps) Timestamps(ctx context.Context, n uint32) (first, maxCommitTs graph.Timestamp, err error) {
	z.mu.Lock()
	defer z.mu.Unlock()
	if z.calls++; z.calls%10 == 0 && n == 1 && z.first != 0 {
		return z.first, z.maxCommitTs, nil
	}
	z.first, z.maxCommitTs, err = z.Zero.Timestamps(ctx, n)
	return z.first, z.maxCommitTs, err
}

// allocatesEarly is a Zero that allocates start timestamps before they are requested. So a transaction may miss commits that were
// acknowledged before it began.
type allocatesEarly struct {
	cluster.Zero
	mu          sync.Mutex
	next        graph.Timestamp // guarded by mu
	remaining   int             // guarded by mu
	maxCommitTs graph.Timestamp // guarded by mu
}

func (z *allocatesEarly) Timestamps(ctx context.Context, n uint32) (first, maxCommitTs graph.Timestamp, err error) {
	z.mu.Lock()
	defer z.mu.Unlock()
	if n > 1 {
		return z.Zero.Timestamps(ctx, n)
	}
	if z.remaining == 0 {
		if z.next, z.maxCommitTs, err = z.Zero.Timestamps(ctx, 20); err != nil {
			return 0, 0, err
		}
		z.remaining = 20
	}
	z.next, z.remaining = z.next+1, z.remaining-1
	return z.next - 1, z.maxCommitTs, nil
}

// noIndex is an engine that drops writes to index keys.
type noIndex struct{ storage.Engine }

func (e noIndex) Write(ctx context.Context, b *storage.Batch) error {
	kept := &storage.Batch{}
	for _, op := range b.Ops {
		if k, err := keys.Parse(op.Key); err != nil || k.Kind != keys.KindIndex {
			kept.Ops = append(kept.Ops, op)
		}
	}
	return e.Engine.Write(ctx, kept)
}

// halfCommits is an engine that drops every seventh write to a data key.
type halfCommits struct {
	storage.Engine
	writes *atomic.Uint64
}

func (e halfCommits) Write(ctx context.Context, b *storage.Batch) error {
	kept := &storage.Batch{}
	for _, op := range b.Ops {
		if k, err := keys.Parse(op.Key); err != nil || k.Kind != keys.KindData || e.writes.Add(1)%7 != 0 {
			kept.Ops = append(kept.Ops, op)
		}
	}
	return e.Engine.Write(ctx, kept)
}

// plantedRuns is the maximum number of runs of the workload in which the check must find a planted bug.
const plantedRuns = 50

// The history check must find each planted bug and report the right kind of violation.
func TestPlantedBugsAreFound(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	for name, c := range map[string]struct {
		testConfig
		want []history.Kind // at least one of these kinds must be reported
	}{
		"reads do not wait for verdicts": {
			testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return lateDecisions{noWait{z}} }},
			[]history.Kind{history.StaleRead},
		},
		"conflict keys are ignored": {
			testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return noConflicts{z} }},
			[]history.Kind{history.LostUpdate},
		},
		"conflicts are forgotten too early": {
			testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return missesConflicts{z} }},
			[]history.Kind{history.LostUpdate},
		},
		"commits are stored too early": {
			testConfig{wrapZero: func(z cluster.Zero) cluster.Zero {
				last := uint64(0)
				return editsEvents{z, func(e *pb.Event) {
					if v := e.Decision; v.GetCommitTs() != 0 {
						last, v.CommitTs = v.CommitTs, last+1
					}
				}}
			}},
			[]history.Kind{history.FutureRead},
		},
		"discarded transactions commit": {
			testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return commitsAborted{z} }},
			[]history.Kind{history.DirtyRead},
		},
		"a verdict is lost on its way": {
			testConfig{wrapZero: func(z cluster.Zero) cluster.Zero {
				return editsEvents{z, func(e *pb.Event) {
					if v := e.Decision; v != nil && e.Seq%10 == 0 {
						v.CommitTs = 0
					}
				}}
			}},
			[]history.Kind{history.StaleRead},
		},
		"start timestamps are given out twice": {
			testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return &repeatsTimestamps{Zero: z} }},
			[]history.Kind{history.DuplicateTimestamp},
		},
		"start timestamps are drawn ahead": {
			testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return &allocatesEarly{Zero: z} }},
			[]history.Kind{history.StaleStart},
		},
		"index entries are not stored": {
			testConfig{withoutCache: true, wrapEngine: func(e storage.Engine) storage.Engine { return noIndex{e} }},
			[]history.Kind{history.StaleRead},
		},
		"a part of a commit is not stored": {
			testConfig{withoutCache: true, wrapEngine: func(e storage.Engine) storage.Engine { return halfCommits{e, new(atomic.Uint64)} }},
			[]history.Kind{history.StaleRead},
		},
	} {
		t.Run(name, func(t *testing.T) {
			simtime.Test(t, func(t *testing.T) {
				for run := range uint64(plantedRuns) {
					w := &workload{nodes: 4, round: run, allowFailures: true}
					w.n = c.start(t)
					found := w.run(t, 6, 25).Kinds()
					w.n.kill()
					t.Log(found)
					if slices.ContainsFunc(c.want, func(k history.Kind) bool { return found[k] > 0 }) {
						return
					}
				}
				t.Errorf("none of the violations %q was found", c.want)
			})
		})
	}
}

// ignoresEpochs is a Zero that ignores the epochs of tablets, and therefore commits changes that were made under an old schema.
type ignoresEpochs struct{ cluster.Zero }

func (z ignoresEpochs) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	r = proto.CloneOf(r)
	r.Epochs = nil
	return z.Zero.Commit(ctx, r)
}

// A change that was written before an index was added must not commit afterwards, because its index entry would be missing. If
// Zero ignores epochs, this happens, and the history check must find the missing entry.
func TestWriteBeforeNewIndex(t *testing.T) {
	for name, c := range map[string]struct {
		zero          func(cluster.Zero) cluster.Zero
		wantViolation bool
	}{
		"honest":             {nil, false},
		"epochs are ignored": {func(z cluster.Zero) cluster.Zero { return ignoresEpochs{z} }, true},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, rec := context.Background(), history.NewRecorder()
			n := testConfig{wrapZero: c.zero}.start(t)
			n.alter(t, `p: string .`)
			n.leaseUIDs(t, 10)
			writer := rec.Begin(1)
			resp, err := n.txns.Execute(ctx, access.System(0), setting(0, `<0x1> <p> "v" .`, false), txn.Options{})
			if err != nil {
				t.Fatal(err)
			}
			writer.Start = graph.Timestamp(resp.Txn.StartTs)
			writer.Write("p/1", "v")
			n.alter(t, `p: string @index(exact) .`)
			out, err := n.txns.CommitOrAbort(ctx, access.System(0), resp.Txn)
			switch {
			case fault.ClassOf(err) == fault.Aborted:
				rec.End(writer, history.Fail, 0)
			case err != nil:
				t.Fatal(err)
			default:
				rec.End(writer, history.OK, graph.Timestamp(out.CommitTs))
			}
			for _, q := range []string{`{q(func: eq(p, "v")) {uid}}`, `{q(func: uid(0x1)) @filter(has(p)) {uid}}`} {
				reader := rec.Begin(2)
				resp, err := n.txns.Execute(ctx, access.System(0), &api.Request{Query: q, ReadOnly: true}, txn.Options{})
				if err != nil {
					t.Fatal(err)
				}
				var response struct{ Q []resultNode }
				unmarshal(t, resp.Json, &response)
				reader.Start = graph.Timestamp(resp.Txn.StartTs)
				reader.Match([]string{"p/1"}, []string{"v"}, len(response.Q))
				rec.End(reader, history.OK, 0)
			}
			r := history.Check(rec.History())
			if bad := r.Kinds()[history.StaleRead] > 0; bad != c.wantViolation || bad != (r.Committed > 0) {
				t.Errorf("%v", r)
			}
		})
	}
}

// losesReplies is a Zero that loses some responses to commits. It returns outcomes only while outcomeKnown is true.
type losesReplies struct {
	cluster.Zero
	calls        *atomic.Uint64
	outcomeKnown *atomic.Bool
}

func (z losesReplies) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	reply, err := z.Zero.Commit(ctx, r)
	if err == nil && z.calls.Add(1)%4 == 0 {
		return nil, fault.New(fault.Unknown, "the reply was lost")
	}
	return reply, err
}

func (z losesReplies) Outcome(ctx context.Context, startTs graph.Timestamp) (graph.Timestamp, bool, error) {
	if !z.outcomeKnown.Load() {
		return 0, false, fmt.Errorf("the reply was lost")
	}
	return z.Zero.Outcome(ctx, startTs)
}

// If the response to a commit is lost, the node requests the outcome. It reports an unknown outcome only if this fails, too. In
// both cases, the results must be possible under snapshot isolation.
func TestHistoryWithLostReplies(t *testing.T) {
	for name, outcomeKnown := range map[string]bool{"asked again": true, "unknown": false} {
		t.Run(name, func(t *testing.T) {
			simtime.Test(t, func(t *testing.T) {
				lost := losesReplies{calls: new(atomic.Uint64), outcomeKnown: new(atomic.Bool)}
				lost.outcomeKnown.Store(outcomeKnown)
				w := &workload{nodes: 5}
				w.n = testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { lost.Zero = z; return lost }}.start(t)
				r := w.run(t, 6, 25)
				if len(r.Violations) > 0 {
					t.Error(r)
				}
				if heard := w.actionCounts[string(history.Unknown)]; (heard == 0) != outcomeKnown {
					t.Errorf("%d transactions have an unknown outcome", heard)
				}
			})
		})
	}
}
