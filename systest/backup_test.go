package systest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/graph"
	"dragg/internal/seed"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// everyType has values of every type, with languages and facets.
const everyType = `
<0x10> <dgraph.type> "Thing" .
<0x10> <f> "0.1" (weight=0.30000000000000004, at=2020-01-02T03:04:05.123456789Z) .
<0x10> <b> "true" .
<0x10> <when> "2020-01-02T03:04:05.123456789Z" .
<0x10> <place> "{'type':'Point','coordinates':[1.1,2.0]}"^^<geo:geojson> .
<0x10> <secret> "correct horse" .
<0x10> <nums> "3" .
<0x10> <nums> "1" (a="x") .
<0x10> <any> "untyped" .
<0x10> <likes> "3" .
<0x10> <one> <0x11> (since=2006) .
<0x11> <one> <0x10> .`

const everyTypeSchema = `
f: float @index(float) .
b: bool .
when: datetime @index(hour) .
place: geo @index(geo) .
secret: password .
nums: [int] @index(int) .
any: default .
likes: int @crdt(counter) .
one: uid @reverse .
type Thing {
  f
  b
  when
}`

// Backups are made while clients write: a full backup, and incremental backups after a change of the schema. The data of random
// moments is restored into new databases. It equals the data of the original at those moments, in its stored form. After a restore,
// new graph nodes get uids that the original has not used.
func TestRestoreToAnyMoment(t *testing.T) {
	d := embedded.ForTestWith(t, alpha.Config{History: time.Hour})
	client, original := openBackups(t, d)
	alter(t, client, &api.Operation{Schema: writerSchema + everyTypeSchema})
	longText := "type Boat { id: ID! name: String }\n#" + strings.Repeat(" a long schema", 5000)
	reply := httptest.NewRecorder()
	d.Server().Handler().ServeHTTP(reply, httptest.NewRequest(http.MethodPost, "/admin/schema", strings.NewReader(longText)))
	if !strings.Contains(reply.Body.String(), "Success") {
		t.Fatalf("the GraphQL schema: %s", reply.Body)
	}
	if _, _, err := client.AllocateUIDs(t.Context(), 20_000); err != nil {
		t.Fatal(err)
	}
	commit(t, client, everyType)
	w := &writer{client: client, nodes: 40}
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{Store: store, Source: original, Target: original, Blocks: true, Logger: slog.New(slog.DiscardHandler), FileBytes: 20_000}
	var first uint64
	for round := range 3 {
		working, stop := context.WithCancel(t.Context())
		var workers sync.WaitGroup
		for i := range 3 {
			workers.Go(func() { w.run(working, seed.Stream(t, uint64(10*round+i))) })
		}
		w.awaitCommits(t, 100)
		m, err := backup.Run(t.Context(), cfg)
		w.awaitCommits(t, 50)
		stop()
		workers.Wait()
		if err != nil {
			t.Fatal(err)
		}
		if m.IsFull() != (round == 0) {
			t.Errorf("backup %d: %+v", round, m)
		}
		if round == 0 {
			first = uint64(m.Upto)
			alter(t, client, &api.Operation{DropAttr: "tags"})
			alter(t, client, &api.Operation{Schema: "age: int .\nadded: string @index(term) ."})
			alter(t, client, &api.Operation{Schema: "b: string @index(exact) ."})
			commit(t, client, `<0x12> <added> "new predicate" .`)
		}
		if round == 1 {
			alter(t, client, &api.Operation{DropOp: api.Operation_DATA})
			commit(t, client, everyType)
		}
	}
	if _, err := backup.Run(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	var moments []uint64
	for _, ts := range w.commits {
		if ts >= first {
			moments = append(moments, ts)
		}
	}
	for i, at := range []uint64{first, moments[seed.Rand(t).IntN(len(moments))], 0} {
		copied, restored := openBackups(t, embedded.ForTest(t))
		cfg.Target = restored
		ts, err := backup.Restore(t.Context(), cfg, graph.Timestamp(at))
		if err != nil {
			t.Fatal(err)
		}
		want, _ := contentsAt(t.Context(), t, original, uint64(ts))
		got, definitions := contentsAt(t.Context(), t, restored, 0)
		t.Logf("restore %d: %d values as of %d", i, len(want), ts)
		compareContents(t, got, want)
		if at == 0 {
			_, want := contentsAt(t.Context(), t, original, 0)
			compareContents(t, definitions, want)
		}
		for _, uid := range commit(t, copied, `_:new <name> "new" .`).Uids {
			if _, err := fmt.Sscanf(uid, "0x%x", &at); err != nil || at <= 20_000 {
				t.Errorf("after the restore, a new node got the uid %s of the old cluster", uid)
			}
		}
	}
}

// Clients of the change stream cannot use the position of a schedule, and flags that would have no effect are refused.
func TestRefusedUsesOfBackups(t *testing.T) {
	d := embedded.ForTest(t)
	_, cluster := openBackups(t, d)
	schedule := &pb.Follower{Name: "nightly", Backup: &pb.BackupSchedule{To: "none://"}} // writes nothing
	if _, err := d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: schedule}); err != nil {
		t.Fatal(err)
	}
	in, err := cluster.Changes.Follow(t.Context(), &pb.FollowRequest{Follower: "nightly", Once: true})
	if err == nil {
		_, err = in.Recv()
	}
	if !strings.Contains(fmt.Sprint(err), "in use by a backup schedule") {
		t.Errorf("following as a schedule: got %v", err)
	}
	if _, err := d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: schedule, Remove: true}); err != nil {
		t.Fatal(err)
	}
	if _, err := runDragg(t, "restore", "--into-namespace", "7"); !strings.Contains(fmt.Sprint(err), "specify --namespace") {
		t.Errorf("--into-namespace alone: got %v", err)
	}
}

// Several processes that back up to the same destination do not damage each other's backups.
func TestConcurrentBackups(t *testing.T) {
	startS3(t)
	for name, to := range map[string]string{"directory": t.TempDir(), "S3": "s3://backups/shop"} {
		t.Run(name, func(t *testing.T) { testConcurrentBackups(t, to) })
	}
}

func testConcurrentBackups(t *testing.T, to string) {
	t.Helper()
	client, cluster := openBackups(t, embedded.ForTestWith(t, alpha.Config{History: time.Hour}))
	key := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(key, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	store, err := backup.OpenStore(to)
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{Store: store, Source: cluster, KeyFile: key, Blocks: true, Logger: slog.New(slog.DiscardHandler), FileBytes: 500}
	for round := range 3 {
		for i := range 10 {
			commit(t, client, fmt.Sprintf(`_:x <name> "%d of round %d" .`, i, round))
		}
		var processes sync.WaitGroup
		for i := range 4 {
			processes.Go(func() {
				cfg := cfg
				cfg.Full = i == 0
				if i == 1 {
					cfg.Store = &interruptedStore{store, 3}
				}
				_, err := backup.RunAndPrune(t.Context(), cfg, time.Hour)
				if err != nil && !errors.Is(err, errInterrupted) {
					t.Error(err)
				}
			})
		}
		processes.Wait()
	}
	if _, err := backup.Run(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	all, err := backup.Check(t.Context(), store, key)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range all {
		_, restored := openBackups(t, embedded.ForTest(t))
		cfg.Target = restored
		if _, err := backup.Restore(t.Context(), cfg, m.Upto); err != nil {
			t.Fatal(err)
		}
		want, _ := contentsAt(t.Context(), t, cluster, uint64(m.Upto))
		got, _ := contentsAt(t.Context(), t, restored, 0)
		compareContents(t, got, want)
	}
	t.Logf("%d backups", len(all))
}
