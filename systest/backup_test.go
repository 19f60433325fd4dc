package systest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"

	"dragg/alpha"
	"dragg/cmd/command"
	"dragg/graph"
	"dragg/internal/seed"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// openBackups returns a client of a database, and its services for backups.
func openBackups(t *testing.T, d *embedded.Database) (*dgo.Dgraph, backup.Client) {
	t.Helper()
	return openBackupsAt(t, serveTCP(t, d))
}

func openBackupsAt(t *testing.T, address string) (*dgo.Dgraph, backup.Client) {
	t.Helper()
	plain := grpc.WithTransportCredentials(insecure.NewCredentials())
	client, err := dgo.NewClient(address, dgo.WithGrpcOption(plain))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	conn, err := grpc.NewClient(address, plain)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return client, backup.Client{Backups: pb.NewBackupClient(conn), Changes: pb.NewChangeStreamClient(conn)}
}

// contentsAt returns all values and edges as of ts in their stored form. If ts is 0, it returns the newest values and edges, and
// the definitions of predicates and types.
func contentsAt(ctx context.Context, t *testing.T, c backup.Client, ts uint64) (data, definitions map[string]bool) {
	t.Helper()
	in, err := c.Backups.Read(ctx, &pb.BackupRequest{Follower: "test", Upto: ts})
	if err != nil {
		t.Fatal(err)
	}
	data, definitions = map[string]bool{}, map[string]bool{}
	for {
		part, err := in.Recv()
		if errors.Is(err, io.EOF) {
			return data, definitions
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, tx := range part.Transactions {
			for _, s := range tx.Schema {
				definitions[fmt.Sprint(s.Namespace, s.Predicate, s.Type, s.Definition)] = true
			}
			for _, c := range tx.Changes {
				c.CommitTs = 0
				b, err := proto.MarshalOptions{Deterministic: true}.Marshal(c)
				if err != nil {
					t.Fatal(err)
				}
				data[string(b)] = true
			}
		}
	}
}

func compareContents(t *testing.T, got, want map[string]bool) {
	t.Helper()
	if len(want) == 0 {
		t.Error("there is nothing to compare")
	}
	for line := range want {
		if !got[line] {
			t.Errorf("the restored database lacks %q", line)
		}
	}
	for line := range got {
		if !want[line] {
			t.Errorf("only the restored database has %q", line)
		}
	}
}

func alter(t *testing.T, c *dgo.Dgraph, op *api.Operation) {
	t.Helper()
	if err := c.Alter(t.Context(), op); err != nil {
		t.Fatal(err)
	}
}

func commit(t *testing.T, c *dgo.Dgraph, quads string) *api.Response {
	t.Helper()
	r, err := c.NewTxn().Mutate(t.Context(), &api.Mutation{SetNquads: []byte(quads), CommitNow: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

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
	cfg := backup.Config{Store: store, Source: original, Target: original, Logger: slog.New(slog.DiscardHandler), FileBytes: 20_000}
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

// interruptedStore is a backup store that fails after a number of files.
type interruptedStore struct {
	backup.Store
	left int // number of files that can still be stored
}

var errInterrupted = errors.New("interrupted")

func (s *interruptedStore) Put(ctx context.Context, name string, data []byte) error {
	if s.left--; s.left < 0 {
		return errInterrupted
	}
	return s.Store.Put(ctx, name, data)
}

// An interrupted backup continues where it stopped. If any byte of a backup is changed, the check names the damaged file.
func TestDamagedBackup(t *testing.T) {
	client, cluster := openBackups(t, embedded.ForTest(t))
	var quads strings.Builder
	for i := range 5000 {
		fmt.Fprintf(&quads, "_:n%d <name> \"name %d\" .\n", i, i)
	}
	alter(t, client, &api.Operation{Schema: "labels: [string] @crdt(orset) ."})
	commit(t, client, quads.String()+`_:x <labels> "a" .`)
	dir := t.TempDir()
	store, err := backup.OpenStore(dir)
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{
		Store: &interruptedStore{store, 3}, Source: cluster, Target: cluster, Logger: slog.New(slog.DiscardHandler),
		FileBytes: 50_000, BytesPerSecond: 10 << 20,
	}
	if _, err := backup.Run(t.Context(), cfg); !errors.Is(err, errInterrupted) {
		t.Fatalf("the interrupted backup: error %v", err)
	}
	_, incomplete, err := backup.Manifests(t.Context(), store)
	if err != nil || len(incomplete) != 1 {
		t.Fatalf("%d incomplete backups, error %v", len(incomplete), err)
	}
	commit(t, client, `_:x <name> "after the backup" .
_:x <later> "new predicate" .`)
	cfg.Store = store
	m, err := backup.Run(t.Context(), cfg)
	if err != nil || m.Upto != incomplete[0].Upto || len(m.Files) < 3 {
		t.Fatalf("the continued backup is %+v, error %v", m, err)
	}
	if _, err := backup.Run(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	if _, err := backup.Check(t.Context(), store, ""); err != nil {
		t.Fatal(err)
	}
	complete, _, err := backup.Manifests(t.Context(), store)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, m := range complete {
		names = append(names, path.Dir(m.Files[0].Name)+"/manifest.json")
		for _, f := range m.Files {
			names = append(names, f.Name)
		}
	}
	rng := seed.Rand(t)
	for _, name := range names {
		file := filepath.Join(dir, name)
		good, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for range 10 {
			bad := slices.Clone(good)
			at := rng.IntN(len(bad))
			bad[at] ^= 1 << rng.IntN(8)
			if err := os.WriteFile(file, bad, 0o600); err != nil {
				t.Fatal(err)
			}
			if _, err := backup.Check(t.Context(), store, ""); err == nil || !strings.Contains(err.Error(), name) {
				t.Errorf("%s with another byte %d: error %v", name, at, err)
			}
		}
		if err := os.WriteFile(file, good, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := backup.Restore(t.Context(), cfg, 0); err == nil || !strings.Contains(err.Error(), "not empty") {
		t.Errorf("a restore into a cluster with data: error %v", err)
	}
	for _, names := range [][]string{{"later"}, {"name", "labels"}} {
		cfg.Only = &backup.Selection{Predicates: names}
		if _, err := backup.Restore(t.Context(), cfg, 0); err == nil || !strings.Contains(err.Error(), "drop it") {
			t.Errorf("a restore of %s, which exists: error %v", names, err)
		}
	}
	want, _ := contentsAt(t.Context(), t, cluster, 0)
	alter(t, client, &api.Operation{DropAttr: "name"})
	alter(t, client, &api.Operation{DropAttr: "labels"})
	commit(t, client, `_:x <other> "stays" .`)
	if _, err := backup.Restore(t.Context(), cfg, 0); err != nil {
		t.Error(err)
	}
	alter(t, client, &api.Operation{DropAttr: "other"})
	got, _ := contentsAt(t.Context(), t, cluster, 0)
	compareContents(t, got, want)
}

// runDragg runs a command in this process and returns its output.
func runDragg(t testing.TB, args ...string) (string, error) {
	t.Helper()
	root, out := command.Root(), &strings.Builder{}
	root.SetArgs(args)
	root.SetOut(out)
	root.SetErr(io.Discard)
	root.SilenceErrors, root.SilenceUsage = true, true
	err := root.ExecuteContext(t.Context())
	return out.String(), err
}

// startS3 starts an S3 service that holds its data in memory, and sets the environment for its clients.
func startS3(t *testing.T) {
	t.Helper()
	buckets := s3mem.New()
	if err := buckets.CreateBucket("backups"); err != nil { // concurrent first requests would fail to create it
		t.Fatal(err)
	}
	service := httptest.NewServer(gofakes3.New(buckets, gofakes3.WithAutoBucket(true)).Server())
	t.Cleanup(service.Close)
	for name, value := range map[string]string{
		"AWS_ENDPOINT_URL": service.URL, "AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "secret", "AWS_REGION": "eu-central-1",
	} {
		t.Setenv(name, value)
	}
}

// The commands write an encrypted backup to an S3 service and restore it. The new cluster has the users, passwords and namespaces of the
// old one, also a namespace that was deleted after the restored moment, and access control is enabled.
func TestBackupOfUsers(t *testing.T) {
	startS3(t)
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	key := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(key, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	old := serveTCP(t, embedded.ForTestWith(t, alpha.Config{Access: true, RootPasswordFile: file}))
	login := func(address, user, namespace string) (*dgo.Dgraph, error) {
		return dgo.Open("dgraph://" + user + ":password@" + address + "?sslmode=disable&namespace=" + namespace)
	}
	root, err := login(old, "groot", "0")
	if err != nil {
		t.Fatal(err)
	}
	defer root.Close()
	commit(t, root, `_:u <dgraph.xid> "rita" .
_:u <dgraph.password> "password" .`)
	ns, err := root.CreateNamespace(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	tenant, err := login(old, "groot", fmt.Sprint(ns))
	if err != nil {
		t.Fatal(err)
	}
	defer tenant.Close()
	alter(t, tenant, &api.Operation{Schema: "name: string .\ntype Tenant { name }"})
	const ofTenant = `_:x <name> "of the tenant" .
_:x <dgraph.type> "Tenant" .`
	commit(t, tenant, ofTenant)
	if _, err := runDragg(t, "backup", "--to", "s3://backups/shop", "--alpha", old, "--encryption-key", key); err == nil {
		t.Error("a backup without a login succeeded")
	}
	creds := "user=groot;password=password"
	var before uint64
	for range 2 {
		if out, err := runDragg(t, "backup", "--to", "s3://backups/shop", "--alpha", old, "--encryption-key", key, "--creds", creds); err != nil {
			t.Fatal(out, err)
		}
		alter(t, tenant, &api.Operation{DropOp: api.Operation_DATA})
		before = commit(t, tenant, ofTenant).Txn.CommitTs
	}
	if out, err := runDragg(t, "backup", "check", "s3://backups/shop"); err == nil || !strings.Contains(err.Error(), "encrypted") {
		t.Errorf("a check without the key: %s, error %v", out, err)
	}
	if _, err := root.CreateNamespace(t.Context()); err != nil {
		t.Fatal(err)
	}
	for to, want := range map[uint64]string{ns: "drop it", ns + 1: "", ns + 2: "does not exist"} {
		out, err := runDragg(t, "restore", "--from", "s3://backups/shop", "--alpha", old, "--encryption-key", key, "--creds", creds,
			"--namespace", fmt.Sprint(ns), "--into-namespace", fmt.Sprint(to))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("restoring namespace %d into %d: %s, error %v", ns, to, out, err)
		}
	}
	second, err := login(old, "groot", fmt.Sprint(ns+1))
	if err != nil {
		t.Fatal(err)
	}
	defer second.Close()
	r, err := second.NewReadOnlyTxn().Query(t.Context(), `{
		q(func: type(Tenant)) { expand(_all_) }
		tenants(func: type(Tenant)) { count(uid) }
		users(func: type(dgraph.type.User)) { count(uid) }
	}`)
	if err != nil || string(r.Json) != `{"q":[{"name":"of the tenant"}],"tenants":[{"count":1}],"users":[{"count":1}]}` {
		t.Errorf("the restored namespace has %s, error %v", r.GetJson(), err)
	}
	if err := root.DropNamespace(t.Context(), ns); err != nil {
		t.Fatal(err)
	}
	if out, err := runDragg(t, "backup", "--to", "s3://backups/shop", "--alpha", old, "--encryption-key", key, "--creds", creds); err != nil {
		t.Fatal(out, err)
	}
	fresh := serveTCP(t, embedded.ForTest(t))
	out, err := runDragg(t, "restore", "--from", "s3://backups/shop", "--alpha", fresh, "--encryption-key", key, "--at", fmt.Sprint(before))
	if err != nil {
		t.Fatal(out, err)
	}
	for _, who := range [][2]string{{"rita", "0"}, {"groot", "0"}, {"groot", fmt.Sprint(ns)}} {
		c, err := login(fresh, who[0], who[1])
		if err != nil {
			t.Errorf("login as %s after the restore: %v", who, err)
			continue
		}
		if who[1] != "0" {
			r, err := c.NewReadOnlyTxn().Query(t.Context(), `{ q(func: type(Tenant)) { expand(_all_) } }`)
			if err != nil || string(r.Json) != `{"q":[{"name":"of the tenant"}]}` {
				t.Errorf("the namespace has %s, error %v", r.GetJson(), err)
			}
		}
		c.Close()
	}
}

// If the last full backup is older than the retention, RunAndPrune makes a new full backup and deletes the older ones. A backup is also
// a full one if the cluster does not know the previous backup.
func TestPruneBackups(t *testing.T) {
	d := embedded.ForTest(t)
	client, cluster := openBackups(t, d)
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{Store: store, Source: cluster, Logger: slog.New(slog.DiscardHandler)}
	complete := func(keep time.Duration) []*backup.Manifest {
		t.Helper()
		for i := range 5 {
			commit(t, client, fmt.Sprintf(`_:x <name> "%d" .`, i))
			if _, err := backup.RunAndPrune(t.Context(), cfg, keep); err != nil {
				t.Fatal(err)
			}
			time.Sleep(100 * time.Millisecond)
		}
		all, err := backup.Check(t.Context(), store, "")
		if err != nil {
			t.Fatal(err)
		}
		return all
	}
	all := complete(time.Hour)
	if len(all) != 5 || !all[0].IsFull() || all[1].IsFull() {
		t.Errorf("%d backups, the first one is %+v", len(all), all[0])
	}
	first := all[0].Upto
	if all = complete(200 * time.Millisecond); all[0].Upto == first || !all[0].IsFull() {
		t.Errorf("the first backup, which is too old, was kept: %+v", all[0])
	}
	// After a restore of copied directories, Zero does not know the follower, or has its position from before the last backup. A new
	// schedule or an interrupted full backup then sets it to the present.
	for _, position := range []uint64{0, 1, uint64(graph.MaxTimestamp)} {
		commit(t, client, `_:x <name> "after the backup" .`)
		old := &pb.Follower{Name: all[0].Follower, Position: position}
		_, err := d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: old, Remove: true})
		if err == nil && position > 0 {
			_, err = d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: old})
		}
		if err != nil {
			t.Fatal(err)
		}
		commit(t, client, `_:x <name> "another history" .`)
		if m, err := backup.Run(t.Context(), cfg); err != nil || !m.IsFull() {
			t.Errorf("the backup of another history is %+v, error %v", m, err)
		}
	}
}

// An interrupted full backup does not continue in a cluster that has no record of it, as after a restore of copied directories.
func TestInterruptedBackupOfOtherHistory(t *testing.T) {
	d := embedded.ForTest(t)
	client, cluster := openBackups(t, d)
	commit(t, client, `_:x <name> "abandoned" .`)
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{Store: &interruptedStore{store, 4}, Source: cluster, FileBytes: 1, Logger: slog.New(slog.DiscardHandler)}
	if _, err := backup.Run(t.Context(), cfg); !errors.Is(err, errInterrupted) {
		t.Fatal(err)
	}
	_, incomplete, err := backup.Manifests(t.Context(), store)
	if err != nil || len(incomplete) != 1 || len(incomplete[0].Files) == 0 {
		t.Fatalf("got the incomplete backups %+v, %v", incomplete, err)
	}
	if _, err := d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: &pb.Follower{Name: incomplete[0].Follower}, Remove: true}); err != nil {
		t.Fatal(err)
	}
	cfg.Store = store
	if m, err := backup.Run(t.Context(), cfg); err != nil || m.Upto == incomplete[0].Upto {
		t.Errorf("got %+v, %v, want a new backup", m, err)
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
	cfg := backup.Config{Store: store, Source: cluster, KeyFile: key, Logger: slog.New(slog.DiscardHandler), FileBytes: 500}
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
