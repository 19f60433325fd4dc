package systest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/protobuf/proto"

	"dragg/alpha"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// interruptedTarget is a cluster whose connection breaks at a request, before or after the cluster has executed it.
type interruptedTarget struct {
	backup.Client
	left       atomic.Int64 // number of requests before the interruption
	isExecuted bool
	err        error
	last       atomic.Pointer[pb.BackupPart] // the last request with data
}

func interruptAfter(c backup.Client, requests int, isExecuted bool, err error) *interruptedTarget {
	t := &interruptedTarget{Client: c, isExecuted: isExecuted, err: err}
	t.left.Store(int64(requests))
	return t
}

func (t *interruptedTarget) Write(ctx context.Context, part *pb.BackupPart) error {
	if len(part.Transactions)+len(part.Blocks) > 0 {
		t.last.Store(proto.CloneOf(part))
	}
	if t.left.Add(-1) != -1 {
		return t.Client.Write(ctx, part)
	}
	if t.isExecuted && part.Step.Kind != pb.RestoreStepKind_RESTORE_END {
		if err := t.Client.Write(ctx, part); err != nil {
			return err
		}
	}
	return t.err
}

// backUpEventfulHistory returns the backups of a database whose history cannot be written twice: it has changes of types, and drops.
func backUpEventfulHistory(t *testing.T) (cfg backup.Config, original backup.Client) {
	t.Helper()
	client, original := openBackups(t, embedded.ForTestWith(t, alpha.Config{History: time.Hour}))
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg = backup.Config{Store: store, Source: original, Fast: true, Blocks: true, Logger: slog.New(slog.DiscardHandler), FileBytes: 1}
	backUp := func() {
		if _, err := backup.Run(t.Context(), cfg); err != nil {
			t.Fatal(err)
		}
	}
	remove := func(quads string) {
		if _, err := client.NewTxn().Mutate(t.Context(), &api.Mutation{DelNquads: []byte(quads), CommitNow: true}); err != nil {
			t.Fatal(err)
		}
	}
	alter(t, client, &api.Operation{Schema: everyTypeSchema + "\nage: string .\nsize: string .\nname: string @index(exact) @lang ."})
	if _, _, err := client.AllocateUIDs(t.Context(), 100); err != nil {
		t.Fatal(err)
	}
	commit(t, client, everyType+"\n<0x10> <name> \"Ann\"@en .\n<0x11> <name> \"Bob\" .\n<0x10> <size> \"7\" .\n<0x10> <age> \"young\" .")
	alter(t, client, &api.Operation{Schema: "size: int ."})
	backUp()
	commit(t, client, "<0x10> <age> \"old\" .\n<0x10> <one> <0x12> .\n<0x10> <likes> \"2\" .\n<0x11> <name> \"Bobby\" .")
	remove("<0x11> <name> * .\n<0x10> <nums> \"3\" .")
	commit(t, client, `<0x10> <age> "80" .`)
	alter(t, client, &api.Operation{Schema: "age: int @index(int) ."})
	commit(t, client, `<0x11> <age> "5" .`)
	alter(t, client, &api.Operation{DropAttr: "any"})
	alter(t, client, &api.Operation{Schema: "any: [uid] @reverse ."})
	commit(t, client, "<0x10> <any> <0x11> .\n<0x12> <name> \"Cy\" .")
	backUp()
	return cfg, original
}

// checkRestored compares a cluster with the original, and checks that it keeps no history for a restore.
func checkRestored(t *testing.T, d *embedded.Database, restored, original backup.Client) {
	t.Helper()
	got, gotDefinitions := contentsAt(t.Context(), t, restored, 0)
	want, wantDefinitions := contentsAt(t.Context(), t, original, 0)
	compareContents(t, got, want)
	compareContents(t, gotDefinitions, wantDefinitions)
	st, err := d.Zero().State(t.Context())
	if err != nil || strings.Contains(fmt.Sprint(st.Followers), "restore-") {
		t.Errorf("got the followers %v, %v", st.GetFollowers(), err)
	}
}

// A restore that is interrupted in each of its stages, before or after the write, continues in the same cluster. The requests of earlier
// runs have no effect if they arrive late.
func TestInterruptedRestoreContinues(t *testing.T) {
	cfg, original := backUpEventfulHistory(t)
	for _, isExecuted := range []bool{false, true} {
		d := embedded.ForTest(t)
		_, restored := openBackups(t, d)
		var late *pb.BackupPart
		runs := 0
		for err := errInterrupted; err != nil; runs++ { // each run repeats a stage, records the next one, and is interrupted in it
			target := interruptAfter(restored, 2, isExecuted, errInterrupted)
			cfg.Target = target
			if _, err = backup.Restore(t.Context(), cfg, 0); err != nil && !errors.Is(err, errInterrupted) || runs > 100 {
				t.Fatalf("run %d: %v", runs, err)
			}
			if late != nil && fault.ClassOf(restored.Write(t.Context(), late)) != fault.Conflict {
				t.Fatalf("run %d: a request of the previous run was not refused", runs)
			}
			late = target.last.Load()
		}
		if runs < 8 {
			t.Errorf("the restore needed only %d runs", runs)
		}
		checkRestored(t, d, restored, original)
	}
}

func TestRestoreSurvivesALostConnection(t *testing.T) {
	cfg, original := backUpEventfulHistory(t)
	d := embedded.ForTest(t)
	_, restored := openBackups(t, d)
	cfg.Target = interruptAfter(restored, seed.Rand(t).IntN(16), true, fault.New(fault.Unavailable, "connection lost"))
	if _, err := backup.Restore(t.Context(), cfg, 0); err != nil {
		t.Fatal(err)
	}
	checkRestored(t, d, restored, original)
}

// An interrupted restore does not continue after a client has changed the data, or with other data.
func TestInterruptedRestoreRefusesToMix(t *testing.T) {
	cfg, original := backUpEventfulHistory(t)
	other, _ := backUpEventfulHistory(t)
	all, _, err := backup.Manifests(t.Context(), cfg.Store)
	if err != nil {
		t.Fatal(err)
	}
	d := embedded.ForTest(t)
	client, restored := openBackups(t, d)
	interrupt := func() {
		t.Helper()
		alter(t, client, &api.Operation{DropAll: true})
		cfg.Target = interruptAfter(restored, 3, true, errInterrupted)
		if _, err := backup.Restore(t.Context(), cfg, 0); !errors.Is(err, errInterrupted) {
			t.Fatal(err)
		}
		cfg.Target, other.Target = restored, restored
	}
	wantRefusal := func(cfg backup.Config, at graph.Timestamp, text string) {
		t.Helper()
		before, _ := contentsAt(t.Context(), t, restored, 0)
		if _, err := backup.Restore(t.Context(), cfg, at); !strings.Contains(fmt.Sprint(err), text) {
			t.Errorf("got %v, want %q", err, text)
		}
		if after, _ := contentsAt(t.Context(), t, restored, 0); fmt.Sprint(after) != fmt.Sprint(before) {
			t.Error("a refused restore has changed the data")
		}
	}
	for _, write := range []func(*dgo.Dgraph){
		func(c *dgo.Dgraph) { commit(t, c, `<0x10> <age> "of a client" .`) },
		func(c *dgo.Dgraph) { commit(t, c, `_:x <new> "predicate" .`) },
		func(c *dgo.Dgraph) { alter(t, c, &api.Operation{DropOp: api.Operation_DATA}) },
		func(c *dgo.Dgraph) {
			if _, err := c.NewTxn().Mutate(t.Context(), &api.Mutation{DelNquads: []byte("<0x10> <age> * ."), CommitNow: true}); err != nil {
				t.Fatal(err)
			}
		},
	} {
		interrupt()
		write(client)
		wantRefusal(cfg, 0, "a client has changed")
		wantRefusal(cfg, 0, "not empty")
	}
	interrupt()
	wantRefusal(other, 0, "another backup, moment or selection")
	wantRefusal(cfg, all[0].Upto, "--at "+all[1].Upto.Time().UTC().Format(time.RFC3339Nano))
	if _, err := backup.Restore(t.Context(), cfg, 0); err != nil {
		t.Fatal(err)
	}
	checkRestored(t, d, restored, original)
	wantRefusal(cfg, 0, "not empty")

	// A restore of some predicates continues while clients write to others.
	cfg.Only = &backup.Selection{Predicates: []string{"age"}}
	for predicate, refusal := range map[string]string{"other": "<nil>", "age": "a client has changed age"} {
		alter(t, client, &api.Operation{DropAttr: "age"})
		cfg.Target = interruptAfter(restored, 3, true, errInterrupted)
		if _, err := backup.Restore(t.Context(), cfg, 0); !errors.Is(err, errInterrupted) {
			t.Fatal(err)
		}
		commit(t, client, "_:x <"+predicate+"> \"1\" .\n_:x <dgraph.type> \"T\" .")
		if _, err := backup.Restore(t.Context(), cfg, 0); !strings.Contains(fmt.Sprint(err), refusal) {
			t.Errorf("after a write to %s: got %v, want %s", predicate, err, refusal)
		}
	}
}

// Backups cover every moment since the first one, also if nothing is written, and also the moments just before a new full backup.
func TestBackupsLeaveNoGaps(t *testing.T) {
	client, cluster := openBackups(t, embedded.ForTest(t))
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	commit(t, client, `_:x <name> "Ada" .`)
	cfg := backup.Config{Store: store, Source: cluster, Target: cluster, Fast: true, Blocks: true, Logger: slog.New(slog.DiscardHandler)}
	var moments []graph.Timestamp
	for i, isFull := range []bool{false, false, true, false} {
		r, err := client.NewTxn().Query(t.Context(), "{ q(func: uid(1)) { uid } }")
		if err != nil {
			t.Fatal(err)
		}
		cfg.Full = isFull
		m, err := backup.Run(t.Context(), cfg)
		if err != nil || m.IsFull() != (isFull || i == 0) || uint64(m.Upto) < r.Txn.StartTs {
			t.Fatalf("backup %d after the moment %d: %+v, %v", i, r.Txn.StartTs, m, err)
		}
		if i > 0 {
			moments = append(moments, graph.Timestamp(r.Txn.StartTs), m.Upto-1, m.Upto)
		}
	}
	want, _ := contentsAt(t.Context(), t, cluster, 0)
	cfg.Only = &backup.Selection{Predicates: []string{"name"}}
	for _, at := range moments {
		alter(t, client, &api.Operation{DropAttr: "name"})
		if _, err := backup.Restore(t.Context(), cfg, at); err != nil {
			t.Fatal(err)
		}
		got, _ := contentsAt(t.Context(), t, cluster, 0)
		compareContents(t, got, want)
	}
}

// dragg restore prints the commands that add the feeds and schedules again, and dragg backup check says that the files are intact.
func TestRestoreListsJobs(t *testing.T) {
	dir, jobs := t.TempDir(), t.TempDir() // removed after the database has stopped
	d := embedded.ForTest(t)
	for _, f := range []*pb.Follower{
		{Name: "nightly", Backup: &pb.BackupSchedule{To: jobs + "/my backups", EveryMs: 3600_000}},
		{Name: "shop", Feed: &pb.Feed{To: "file://" + jobs + "/feed", Predicates: []string{"name", "age"}}},
		{Name: "reader"},
	} {
		if _, err := d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: f}); err != nil {
			t.Fatal(err)
		}
	}
	var all string
	for _, args := range [][]string{
		{"backup", "--to", dir, "--alpha", serveTCP(t, d)},
		{"backup", "check", dir},
		{"restore", "--from", dir, "--alpha", serveTCP(t, embedded.ForTest(t))},
	} {
		out, err := runDragg(t, args...)
		if all += out; err != nil {
			t.Fatal(out, err)
		}
	}
	want := fmt.Sprintf("  dragg backup schedule add nightly --to '%s/my backups' --every 1h0m0s\n"+
		"  dragg feed add shop --to file://%[1]s/feed --predicates name,age\n", jobs)
	if !strings.HasSuffix(all, want) || !strings.Contains(all, "All files are intact") {
		t.Errorf("got\n%s\nwant at its end\n%s", all, want)
	}
}

// A new schedule reports immediately, and not after its interval, that its destination has the backups of another cluster.
func TestScheduleIntoForeignDestination(t *testing.T) {
	dir := t.TempDir()
	if out, err := runDragg(t, "backup", "--to", dir, "--alpha", serveTCP(t, embedded.ForTest(t))); err != nil {
		t.Fatal(out, err)
	}
	d := embedded.ForTest(t)
	f := &pb.Follower{Name: "nightly", Error: "the first backup is not complete", Backup: &pb.BackupSchedule{To: dir, EveryMs: 3600_000}}
	if _, err := d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: f}); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "the error of the schedule", func() bool {
		state, err := d.Zero().State(t.Context())
		return err == nil && strings.Contains(fmt.Sprint(state.Followers), "the destination has backups of cluster")
	})
}
