package shard

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/storage/memkv"
)

// TestWritesAreSeenByTheirTransactionOnly checks that only the writing transaction sees its changes before the decision, in the
// data and in indexes. Afterwards later snapshots see them.
func TestWritesAreSeenByTheirTransactionOnly(t *testing.T) {
	r := newRig(t, crashable(), "name: string @index(exact) .")
	r.do("1 name ada")
	a, b := r.begin(), r.begin()
	if err := r.write(a, "1 name bob; 2 name bob"); err != nil {
		t.Fatal(err)
	}
	for ts, want := range map[graph.Timestamp]string{a: "bob", b: "ada"} {
		if got := r.value(ts, "name", 1); got != want {
			t.Errorf("at %d the name is %q, want %q", ts, got, want)
		}
	}
	if uids, err := r.eq(a, "name", "bob"); err != nil || !slices.Equal(uids, []graph.UID{1, 2}) {
		t.Errorf("the writing transaction finds %v, error %v", uids, err)
	}
	if uids, err := r.eq(b, "name", "bob"); err != nil || len(uids) > 0 {
		t.Errorf("another transaction finds %v, error %v", uids, err)
	}
	reply := r.end(a, false)
	if got := r.value(b, "name", 1); got != "ada" {
		t.Errorf("an older snapshot has the value %q after the commit, want \"ada\"", got)
	}
	r.deliver()
	for ts, want := range map[graph.Timestamp]string{graph.Timestamp(reply.CommitTs): "bob", b: "ada"} {
		if got := r.value(ts, "name", 1); got != want {
			t.Errorf("at %d the name is %q, want %q", ts, got, want)
		}
	}
}

// TestPendingSurvivesACrash checks that pending changes, conflict keys and epochs survive a crash before and after a
// checkpoint.
func TestPendingSurvivesACrash(t *testing.T) {
	for name, checkpoint := range map[string]bool{"replayed": false, "from the checkpoint": true} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t, crashable(), "name: string @index(exact) .")
			startTs := r.begin()
			for _, text := range []string{"1 name ada", "2 name bob; 1 name eve"} {
				if err := r.write(startTs, text); err != nil {
					t.Fatal(err)
				}
			}
			before, ok := r.s.PendingWrites(startTs)
			_, bytes := r.s.PendingStats()
			if checkpoint {
				if _, err := r.s.Snapshot(); err != nil {
					t.Fatal(err)
				}
			}
			r.crash(memkv.LoseAll, 1)
			after, ok2 := r.s.PendingWrites(startTs)
			if !ok || !ok2 || !slices.Equal(before.Keys, after.Keys) || len(before.Keys) != 3 || len(after.Epochs) != 1 {
				t.Errorf("write set before the crash %v, after the crash %v", before, after)
			}
			if n, b := r.s.PendingStats(); n != 1 || b != bytes {
				t.Errorf("%d transactions pending with %d bytes, want 1 with %d bytes", n, b, bytes)
			}
			reply := r.end(startTs, false)
			r.deliver()
			if got := r.value(graph.Timestamp(reply.CommitTs), "name", 1); reply.CommitTs == 0 || got != "eve" {
				t.Errorf("commit %v: value is %q, want \"eve\"", reply, got)
			}
			if n, b := r.s.PendingStats(); n != 0 || b != 0 {
				t.Errorf("%d transactions pending with %d bytes after the decision, want 0", n, b)
			}
		})
	}
}

// TestLatePrewriteIsRefused checks that prewrites after the decision are refused, also after a repeated abort and after a
// restart.
func TestLatePrewriteIsRefused(t *testing.T) {
	r := newRig(t, crashable(), "name: string .")
	committed, discarded, never := r.begin(), r.begin(), r.begin()
	for _, ts := range []graph.Timestamp{committed, discarded} {
		if err := r.write(ts, "1 name x"); err != nil {
			t.Fatal(err)
		}
	}
	r.end(committed, false)
	r.end(discarded, true)
	r.deliver()
	decision := &pb.Event{Seq: r.s.State().Seq() + 1, Decision: &pb.Decision{StartTs: uint64(never)}}
	again := &pb.Event{Seq: r.s.State().Seq() + 2, Decision: &pb.Decision{StartTs: uint64(discarded)}}
	if err := r.s.ProposeEvents(t.Context(), &pb.StreamBatch{Events: []*pb.Event{decision, again}}); err != nil {
		t.Fatal(err)
	}
	for round := range 3 {
		for _, ts := range []graph.Timestamp{committed, discarded, never} {
			aborted(t, "a write after the decision", r.write(ts, "1 name late"))
		}
		if n, _ := r.s.PendingStats(); n != 0 {
			t.Errorf("%d transactions pending, want 0", n)
		}
		if round == 1 {
			if _, err := r.s.Snapshot(); err != nil {
				t.Fatal(err)
			}
		}
		r.crash(memkv.LoseAll, 1)
	}
}

// TestPrewriteUnderAnOldEpochIsRefused checks that Apply refuses changes that were derived under an older definition.
func TestPrewriteUnderAnOldEpochIsRefused(t *testing.T) {
	for name, change := range map[string]func(r *testShard){
		"changed": func(r *testShard) { r.alter("name: string @index(exact) .") },
		"dropped": func(r *testShard) {
			r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "name", Force: true}}})
		},
		"emptied": func(r *testShard) { r.change(&pb.AlterRequest{DropData: true}) },
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t, crashable(), "name: string .")
			startTs := r.begin()
			changes, w, err := r.s.derive(
				&PrewriteRequest{StartTs: startTs, Steps: [][]graph.Edge{r.edges("1 name x")}}, func() error { return nil })
			if err != nil {
				t.Fatal(err)
			}
			change(r)
			_, err = r.s.defaultWriter.proposePrewrite(t.Context(), &pb.GroupEntry{Prewrite: &pb.Prewrite{
				StartTs: uint64(startTs), Pending: changes.AppendBinary(nil), Epochs: w.Epochs, Keys: w.Keys,
			}}, nil)
			aborted(t, "the write", err)
			if _, ok := r.s.PendingWrites(startTs); ok {
				t.Error("changes of the refused prewrite are pending")
			}
		})
	}
}

// TestReadAfterAWriteUnderAnOldEpochIsRefused checks that a transaction that has written cannot read after a schema change. A new
// index lacks its pending changes.
func TestReadAfterAWriteUnderAnOldEpochIsRefused(t *testing.T) {
	r := newRig(t, crashable(), "name: string .")
	r.do("1 name x")
	startTs := r.begin()
	if err := r.write(startTs, "2 name x"); err != nil {
		t.Fatal(err)
	}
	r.alter("name: string @index(exact) .")
	names := []task.Task{{Kind: task.Values, Predicate: graph.Pred("name"), Frontier: []graph.UID{2}}}
	_, err := r.s.Reader(0, true, new(lookup.Scratch)).Run(t.Context(), startTs, names)
	aborted(t, "the read", err)
	aborted(t, "a further write", r.write(startTs, "3 name x"))
	if _, err := r.s.Reader(0, true, new(lookup.Scratch)).Run(t.Context(), r.begin(), names); err != nil {
		t.Error("read of a later transaction:", err)
	}
}

// TestClosedTransactionRefusesPrewrites checks that a closed transaction refuses writes, also after a restart. CloseTxn returns the
// same write set when it is called again.
func TestClosedTransactionRefusesPrewrites(t *testing.T) {
	for name, closing := range map[string]func(r *testShard, startTs graph.Timestamp) (WriteSet, error){
		"CloseTxn": func(r *testShard, startTs graph.Timestamp) (WriteSet, error) {
			w, ok, err := r.s.CloseTxn(t.Context(), startTs, 0)
			if !ok {
				t.Error("nothing is pending")
			}
			return w, err
		},
		"final prewrite": func(r *testShard, startTs graph.Timestamp) (WriteSet, error) {
			return r.s.Prewrite(t.Context(), PrewriteRequest{StartTs: startTs, Steps: [][]graph.Edge{r.edges("2 name x")}, Final: true})
		},
		"final prewrite without changes": func(r *testShard, startTs graph.Timestamp) (WriteSet, error) {
			return r.s.Prewrite(t.Context(), PrewriteRequest{StartTs: startTs, Steps: [][]graph.Edge{r.edges("del 9 friend 8")}, Final: true})
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t, crashable(), "name: string .\nfriend: [uid] @reverse .")
			startTs := r.begin()
			if err := r.write(startTs, "1 name x"); err != nil {
				t.Fatal(err)
			}
			w, err := closing(r, startTs)
			if err != nil || len(w.Epochs) == 0 || len(w.Keys) == 0 {
				t.Fatalf("write set %v, error %v", w, err)
			}
			aborted(t, "a write", r.write(startTs, "3 name x"))
			r.crash(memkv.LoseAll, 1)
			aborted(t, "a write after a restart", r.write(startTs, "3 name x"))
			if again, ok, err := r.s.CloseTxn(t.Context(), startTs, 0); err != nil || !ok || !slices.Equal(again.Keys, w.Keys) {
				t.Errorf("second CloseTxn returned %v, %v, error %v; the first returned %v", again, ok, err, w)
			}
			commitTs := graph.Timestamp(r.end(startTs, false).CommitTs)
			r.deliver()
			if got := r.value(commitTs, "name", 1); got != "x" {
				t.Errorf("committed value is %q, want \"x\"", got)
			}
			idle := r.begin()
			if _, ok, err := r.s.CloseTxn(t.Context(), idle, 0); ok || err != nil {
				t.Errorf("CloseTxn without pending changes returned %v, error %v", ok, err)
			}
			aborted(t, "the first write after CloseTxn", r.write(idle, "3 name x"))
		})
	}
}

func TestPendingBytesAreLimited(t *testing.T) {
	r := newRig(t, crashable(), "name: string .")
	r.s.pending.maxBytes = 1000
	var err error
	n := 0
	for ; err == nil && n < 100; n++ {
		err = r.write(r.begin(), "1 name "+strings.Repeat("x", 100))
	}
	if fault.ClassOf(err) != fault.Exhausted || n < 5 {
		t.Fatalf("after %d writes: error %v, want class Exhausted", n, err)
	}
	r.end(1, true)
	r.end(2, true)
	r.deliver()
	if err := r.write(r.begin(), "1 name x"); err != nil {
		t.Errorf("write after two aborts: %v", err)
	}
}

// A merge is not refused if it exceeds the limit of pending changes, and not aborted while it writes to other groups.
func TestMergeExceedsPendingBytes(t *testing.T) {
	r := newRig(t, crashable(), "name: string .")
	r.s.pending.maxBytes = 1000
	startTs := r.begin()
	for i := range 20 {
		edges := r.edges(fmt.Sprint(i+1, " name ", strings.Repeat("x", 100)))
		edges[0].Stamp = graph.Stamp{Ts: 1, Site: 2}
		if _, err := r.s.Prewrite(t.Context(), PrewriteRequest{StartTs: startTs, Steps: [][]graph.Edge{edges}}); err != nil {
			t.Fatal(err)
		}
	}
	if idle := r.s.IdleTxns(time.Now().Add(2*maxIdleUnderPressure), time.Hour); len(idle) > 0 {
		t.Errorf("%v are idle", idle)
	}
}

// A transaction that writes the same edges again and again has more and more conflict keys, which count toward the limit.
func TestConflictKeysAreLimited(t *testing.T) {
	r := newRig(t, crashable(), "friend: [uid] .")
	r.s.pending.maxBytes = 1000
	startTs := r.begin()
	var err error
	for range 1000 {
		if err = r.write(startTs, "1 friend 2"); err != nil {
			break
		}
	}
	if fault.ClassOf(err) != fault.Exhausted {
		t.Errorf("error %v, want class Exhausted", err)
	}
}

// TestLargePrewrite checks that a large prewrite uses several log entries and is committed as a whole.
func TestLargePrewrite(t *testing.T) {
	r := newRig(t, crashable(), "name: string @index(term) .")
	startTs := r.begin()
	big := strings.Repeat("a", r.s.cfg.Sizes.EntryBytes/2+1)
	before := len(r.log)
	edges := r.edges("1 name x; 2 name x; 3 name x")
	for i := range edges {
		edges[i].Value = r.edges("1 name " + big)[0].Value
	}
	r.alter("name: string .")
	if _, err := r.s.Prewrite(t.Context(), PrewriteRequest{StartTs: startTs, Steps: [][]graph.Edge{edges}}); err != nil {
		t.Fatal(err)
	}
	if n := len(r.log) - before - 1; n < 2 {
		t.Errorf("%d log entries, want at least 2", n)
	}
	if w, _ := r.s.PendingWrites(startTs); len(w.Keys) != 3 {
		t.Errorf("conflict keys %v, want 3", w.Keys)
	}
	commitTs := graph.Timestamp(r.end(startTs, false).CommitTs)
	r.deliver()
	if got := r.value(commitTs, "name", 3); got != big {
		t.Errorf("committed value has %d bytes", len(got))
	}
}

// TestIdle checks that IdleTxns returns the transactions without recent use, and that a restart resets the idle time.
func TestIdle(t *testing.T) {
	r := newRig(t, crashable(), "name: string .")
	a, b := r.begin(), r.begin()
	for _, ts := range []graph.Timestamp{a, b} {
		if err := r.write(ts, "1 name x"); err != nil {
			t.Fatal(err)
		}
	}
	now := time.Now()
	if got := r.s.IdleTxns(now, time.Minute); len(got) > 0 {
		t.Errorf("idle immediately after the writes: %v", got)
	}
	if got := r.s.IdleTxns(now.Add(2*time.Minute), time.Minute); !slices.Equal(got, []graph.Timestamp{a, b}) {
		t.Errorf("idle after two minutes: %v", got)
	}
	r.s.pending.useUntil(b, now.Add(90*time.Second))
	if got := r.s.IdleTxns(now.Add(2*time.Minute), time.Minute); !slices.Equal(got, []graph.Timestamp{a}) {
		t.Errorf("idle after recent use of one transaction: %v", got)
	}
	r.end(a, true)
	r.deliver()
	r.crash(memkv.LoseAll, 1)
	if got := r.s.IdleTxns(now.Add(time.Hour), time.Minute); len(got) > 0 {
		t.Errorf("idle right after a restart: %v", got)
	}
	if got := r.s.IdleTxns(now.Add(time.Hour+2*time.Minute), time.Minute); !slices.Equal(got, []graph.Timestamp{b}) {
		t.Errorf("idle some time after a restart: %v", got)
	}
}

// TestEdgesByTablet checks that byTablet orders the tablets by incarnation and keeps the order of the edges of each tablet.
func TestEdgesByTablet(t *testing.T) {
	var text strings.Builder
	const predicates = 3 * linearSearchParts
	for i := range predicates {
		fmt.Fprintf(&text, "p%d: int .\n", i)
	}
	r := newRig(t, memkv.New(memkv.Config{}), text.String())
	state := r.s.State()
	rng := seed.Rand(t)
	for _, used := range []int{1, 3, linearSearchParts, linearSearchParts + 1, predicates} {
		var edges []graph.Edge
		want := map[graph.Predicate][]graph.UID{}
		for uid := range graph.UID(500) {
			p := graph.Pred(fmt.Sprintf("p%d", rng.IntN(used)))
			edges = append(edges, graph.Edge{Subject: uid + 1, Predicate: p})
			want[p] = append(want[p], uid+1)
		}
		before := slices.Clone(edges)
		parts, err := state.byTablet(edges, r.s.State().watermark)
		if err != nil || len(parts) != len(want) {
			t.Fatalf("byTablet returned %d parts, want %d, error %v", len(parts), len(want), err)
		}
		for i, part := range parts {
			if i > 0 && parts[i-1].t.incarnation() >= part.t.incarnation() {
				t.Errorf("%d predicates: part %d is out of order", used, i)
			}
			var got []graph.UID
			for _, e := range part.edges {
				got = append(got, e.Subject)
			}
			if name := part.t.def.Name; !slices.Equal(got, want[name]) {
				t.Errorf("%d predicates: %s has %v, want %v", used, name, got, want[name])
			}
		}
		for i := range edges {
			if edges[i].Subject != before[i].Subject || edges[i].Predicate != before[i].Predicate {
				t.Fatal("byTablet changed its argument")
			}
		}
	}
	if _, err := state.byTablet([]graph.Edge{{Subject: 1, Predicate: graph.Pred("unknown")}}, 1<<30); fault.ClassOf(err) != fault.Aborted {
		t.Errorf("unknown predicate: error %v, want class Aborted", err)
	}
}
