//go:build systest

package systest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/schema"
)

// splitter splits random predicates, and moves and joins their parts, until ctx ends.
type splitter struct {
	zero  *cluster.Client
	parts atomic.Int64 // number of parts that it has seen, without the first part of each predicate
}

func (s *splitter) run(ctx context.Context, rng *rand.Rand) {
	seen := map[uint64]bool{} // by incarnation
	for ; ctx.Err() == nil; time.Sleep(5 * time.Millisecond) {
		st, err := s.zero.State(ctx)
		if err != nil {
			continue
		}
		for _, t := range st.Tablets {
			if t.Since != 0 && !seen[t.Incarnation] {
				seen[t.Incarnation] = true
				s.parts.Add(1)
			}
			if schema.IsReserved(t.Predicate) || t.Move != nil || rng.IntN(3) == 0 {
				continue
			}
			step := &pb.MoveStep{Namespace: t.Namespace, Predicate: t.Predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: 3 - t.Group}
			if rng.IntN(3) > 0 {
				step.SplitAt = uint64(schema.FirstUID(t.Predicate) + graph.UID(1+rng.IntN(20)))
			}
			if rng.IntN(4) == 0 {
				step.Kind = pb.MoveKind_MOVE_BEGIN_JOIN
			}
			_, _ = s.zero.Move(ctx, step) // fails if the test has dropped the predicate
		}
	}
}

// A split predicate works like any other one: for queries, unique values, transactions, the schema, the change stream and exports.
func TestSplit(t *testing.T) {
	t.Parallel() // the test mostly waits
	c, clients := startCluster(t, 1, 2, 1)
	ctx := guarded(t)
	if err := c.Zeros[0].AssignUIDs(ctx, 100); err != nil {
		t.Fatal(err)
	}
	client := clients[0].Dgraph
	alter(t, client, &api.Operation{Schema: "email: string @index(exact) @unique .\nfriend: [uid] @reverse @count .\nv: float32vector @index(hnsw) .\n" +
		"code: string @index(exact) @upsert ."})
	write := func(set string) error {
		_, err := clients[1].API.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(set)}}, CommitNow: true})
		return err
	}
	query := func(q, want string) {
		t.Helper()
		for i, c := range clients {
			r, err := c.API.Query(ctx, &api.Request{Query: q, ReadOnly: true})
			if err != nil || string(r.Json) != want {
				t.Errorf("Alpha %d: %s\ngot  %s, %v\nwant %s", i+1, q, r.GetJson(), err, want)
			}
		}
	}
	command := func(n *Node, args ...string) string {
		t.Helper()
		out, err := runDragg(t, append(args, "--port-offset", fmt.Sprint(n.offset))...)
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return out
	}
	if err := write("<1> <email> \"a\" .\n<2> <email> \"b\" .\n<9> <email> \"i\" .\n<1> <friend> <5> .\n<1> <friend> <6> .\n<9> <friend> <5> .\n<1> <v> \"[1, 2]\" ."); err != nil {
		t.Fatal(err)
	}
	st, err := c.Zero().State(ctx)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range []string{"email", "friend", "v", "code"} {
		from := tabletOf(st, p).Group
		if out := command(c.Zeros[0], "cluster", "split", p, "0x5", fmt.Sprint(3-from)); !strings.Contains(out, "from 0x5 on are in group") {
			t.Error(out)
		}
		after, err := c.Zero().State(ctx)
		if err != nil || tabletOf(after, p).Group != from || tabletOf(after, p+"@0x5").GetGroup() != 3-from {
			t.Errorf("%s: %v, %v, %v", p, tabletOf(after, p), tabletOf(after, p+"@0x5"), err)
		}
	}
	if err := write("<8> <email> \"h\" .\n<3> <email> \"c\" .\n<8> <friend> <6> ."); err != nil {
		t.Error(err)
	}
	if err := write("<7> <email> \"a\" ."); err == nil || !strings.Contains(err.Error(), "duplicate") {
		t.Errorf("a value that another part has: %v", err)
	}
	if err := write("<8> <v> \"[1]\" ."); err == nil || !strings.Contains(err.Error(), "the others have 2") {
		t.Errorf("a vector that is shorter than those of another part: %v", err)
	}
	for _, c := range clients {
		_, err := c.API.Query(ctx, &api.Request{Query: `{ q(func: nearest(v, 1, "[1]")) { uid } }`, ReadOnly: true})
		if err == nil || !strings.Contains(err.Error(), "different lengths") {
			t.Errorf("a search for a shorter vector: %v", err)
		}
	}
	query(`{ q(func: nearest(v, 1, "[1, 2]")) { uid } }`, `{"q":[{"uid":"0x1"}]}`)
	const all = `{ q(func: has(email), orderdesc: email) { email friend { uid } } r(func: eq(count(~friend), 2)) { uid ~friend { email } } }`
	query(all, `{"q":[{"email":"i","friend":[{"uid":"0x5"}]},{"email":"h","friend":[{"uid":"0x6"}]},{"email":"c"},{"email":"b"},`+
		`{"email":"a","friend":[{"uid":"0x5"},{"uid":"0x6"}]}],"r":[{"uid":"0x5","~friend":[{"email":"a"},{"email":"i"}]},`+
		`{"uid":"0x6","~friend":[{"email":"a"},{"email":"h"}]}]}`)

	t.Log("the schema has one definition for all parts")
	for change, want := range map[string]string{
		"email: string @index(exact, hash) @unique .": `"builds":["hash"],"values":5}`,
		"email: int @index(int) @unique .":            `"node":"0x`,
	} {
		if out := preview(t, c.Alphas[0].HTTP(), change); !strings.Contains(out, want) {
			t.Errorf("preview of %s: %s, want %s", change, out, want)
		}
	}
	for change, want := range map[string]string{
		"code: string @index(exact) @unique .":         "could not drop @upsert",
		"code: string @index(exact) @upsert @unique .": "is split and cannot become @unique",
	} {
		if err := client.Alter(ctx, &api.Operation{Schema: change}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", change, err, want)
		}
	}
	alter(t, client, &api.Operation{Schema: "email: string @index(exact, term) @unique ."})
	query(`schema(pred: [email]) { index tokenizer }`, `{"schema":[{"predicate":"email","index":true,"tokenizer":["exact","term"]}]}`)
	query(`{ q(func: anyofterms(email, "h b")) { email } }`, `{"q":[{"email":"b"},{"email":"h"}]}`)
	if out := command(c.Alphas[0], "changes", "--after", "5m"); strings.Contains(out, "@0x5") || !strings.Contains(out, `"email"`) {
		t.Error(out)
	}
	dir := t.TempDir()
	command(c.Alphas[0], "export", "--to", dir)
	out, err := exec.CommandContext(ctx, "sh", "-c", "zcat -f "+dir+"/*rdf* | grep -c 'email\\|friend'").CombinedOutput()
	if err != nil || strings.TrimSpace(string(out)) != "9" {
		t.Errorf("the export has %s edges, %v", out, err)
	}

	t.Log("a joined predicate works like one that was never split")
	for _, p := range []string{"friend", "code", "v"} {
		if out := command(c.Zeros[0], "cluster", "join", p); !strings.Contains(out, "Predicate "+p+" is one tablet in group") {
			t.Error(out)
		}
	}
	alter(t, client, &api.Operation{Schema: "code: string @index(exact) @upsert @unique .\nfriend: [uid] @reverse @count ."})
	query(`{ q(func: eq(count(~friend), 2)) { uid ~friend { uid } } v(func: nearest(v, 1, "[1, 2]")) { uid } }`,
		`{"q":[{"uid":"0x5","~friend":[{"uid":"0x1"},{"uid":"0x9"}]},{"uid":"0x6","~friend":[{"uid":"0x1"},{"uid":"0x8"}]}],"v":[{"uid":"0x1"}]}`)
	alter(t, client, &api.Operation{DropAttr: "email"})
	query(`{ q(func: uid(1, 9)) { email friend { uid } } }`, `{"q":[{"friend":[{"uid":"0x5"},{"uid":"0x6"}]},{"friend":[{"uid":"0x5"}]}]}`)
}

// The server returns the recorded responses of the query language while their predicates are split and joined, and the parts move
// between two groups.
func TestGoldenWhileSplitting(t *testing.T) {
	t.Parallel() // the test mostly waits
	c, clients := startCluster(t, 1, 2, 1)
	if err := c.Zeros[0].AssignUIDs(context.Background(), 100_000); err != nil {
		t.Fatal(err)
	}
	s := &splitter{zero: c.Zero()}
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { s.run(ctx, seed.Rand(t)) })
	defer running.Wait()
	defer stop()
	files, err := filepath.Glob(filepath.Join("testdata", "lang", "*.txt"))
	if err != nil {
		t.Fatal(err)
	}
	// How many predicates are split in one round depends on the machine.
	for round := 1; s.parts.Load() < 20 && !t.Failed(); round++ {
		if round > 20 {
			t.Fatalf("only %d parts arose while the cases ran %d times", s.parts.Load(), round-1)
		}
		for _, file := range files {
			t.Run(filepath.Base(file), func(t *testing.T) {
				alter(t, clients[0].Dgraph, &api.Operation{DropAll: true})
				to := targetOf(t, c.Alphas[0].Dragg)
				to.moving = true
				replay(t, to, file, deviations(t))
			})
		}
	}
}
