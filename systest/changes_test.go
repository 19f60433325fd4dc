package systest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"

	"dragg/alpha"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// writer writes random values and edges of a few graph nodes, and deletes some.
type writer struct {
	client *dgo.Dgraph
	nodes  int

	mu      sync.Mutex
	commits []uint64 // guarded by mu: commit timestamps
}

const writerSchema = "name: string @index(exact) @lang .\nage: int @index(int) .\ntags: [string] .\nfriend: [uid] @reverse @count ."

// awaitCommits waits until n more transactions have committed.
func (w *writer) awaitCommits(t *testing.T, n int) {
	t.Helper()
	count := func() int {
		w.mu.Lock()
		defer w.mu.Unlock()
		return len(w.commits)
	}
	want := count() + n
	await.Until(t, "more commits", func() bool { return count() >= want })
}

// run writes until ctx ends. Errors are expected while nodes fail.
func (w *writer) run(ctx context.Context, random *rand.Rand) {
	for ctx.Err() == nil {
		var set, del strings.Builder
		for range 1 + random.IntN(4) {
			uid, n := 1+random.IntN(w.nodes), random.IntN(30)
			switch random.IntN(9) {
			case 0, 1:
				fmt.Fprintf(&set, "<%#x> <name> \"name %d\" .\n", uid, n)
			case 2:
				fmt.Fprintf(&set, "<%#x> <name> \"nom %d\"@fr .\n", uid, n)
			case 3:
				fmt.Fprintf(&set, "<%#x> <age> \"%d\" .\n", uid, n)
			case 4:
				fmt.Fprintf(&set, "<%#x> <tags> \"tag %d\" .\n", uid, n%5)
			case 5:
				fmt.Fprintf(&set, "<%#x> <friend> <%#x> (since=%d) .\n", uid, 1+random.IntN(w.nodes), n)
			case 6:
				fmt.Fprintf(&del, "<%#x> <friend> <%#x> .\n", uid, 1+random.IntN(w.nodes))
			case 7:
				fmt.Fprintf(&del, "<%#x> <%s> * .\n", uid, []string{"name", "age", "tags", "friend"}[random.IntN(4)])
			case 8:
				fmt.Fprintf(&del, "<%#x> <tags> \"tag %d\" .\n", uid, n%5)
			}
		}
		resp, err := w.client.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(set.String()), DelNquads: []byte(del.String()), CommitNow: true})
		if err != nil {
			time.Sleep(10 * time.Millisecond)
			continue
		}
		w.mu.Lock()
		w.commits = append(w.commits, resp.Txn.CommitTs)
		w.mu.Unlock()
	}
}

// facts are the data of the predicates, one line for each value and edge.
type facts map[string]bool

func fact(uid, predicate, lang, value string) string {
	return strings.Join([]string{uid, predicate, lang, value}, "|")
}

func (f facts) apply(t *testing.T, tx *pb.Transaction) {
	t.Helper()
	for _, c := range tx.Changes {
		line := func(o *pb.Object) string {
			value := o.Text
			for _, x := range o.Facets {
				value += " " + x.Key + "=" + x.Text
			}
			return fact(fmt.Sprintf("%#x", c.Uid), c.Predicate, c.Lang, value)
		}
		if c.Before != nil {
			if !f[line(c.Before)] {
				t.Errorf("commit %d replaced %s, which did not exist", tx.CommitTs, line(c.Before))
			}
			delete(f, line(c.Before))
		}
		if c.After != nil {
			f[line(c.After)] = true
		}
	}
	for _, s := range tx.Schema {
		if s.Definition == "" {
			maps.DeleteFunc(f, func(line string, _ bool) bool { return strings.Split(line, "|")[1] == s.Predicate })
		}
	}
}

// factsAt reads the data as of a timestamp with queries.
func factsAt(ctx context.Context, client *dgo.Dgraph, ts uint64) (facts, error) {
	ctx = metadata.AppendToOutgoingContext(ctx, "as-of", fmt.Sprint(ts))
	resp, err := client.NewReadOnlyTxn().Query(ctx, `{
  name(func: has(name)) { uid name }
  fr(func: has(name@fr)) { uid name@fr }
  age(func: has(age)) { uid age }
  tags(func: has(tags)) { uid tags }
  friend(func: has(friend)) { uid friend @facets(since) { uid } }
}`)
	if err != nil {
		return nil, err
	}
	var out map[string][]struct {
		UID    string `json:"uid"`
		Name   string `json:"name"`
		Nom    string `json:"name@fr"`
		Age    *int   `json:"age"`
		Tags   []string
		Friend []struct {
			UID   string `json:"uid"`
			Since *int   `json:"friend|since"`
		}
	}
	if err := json.Unmarshal(resp.Json, &out); err != nil {
		return nil, err
	}
	f := facts{}
	for _, block := range out {
		for _, n := range block {
			if n.Name != "" {
				f[fact(n.UID, "name", "", n.Name)] = true
			}
			if n.Nom != "" {
				f[fact(n.UID, "name", "fr", n.Nom)] = true
			}
			if n.Age != nil {
				f[fact(n.UID, "age", "", fmt.Sprint(*n.Age))] = true
			}
			for _, tag := range n.Tags {
				f[fact(n.UID, "tags", "", tag)] = true
			}
			for _, e := range n.Friend {
				f[fact(n.UID, "friend", "", fmt.Sprintf("%s since=%d", e.UID, *e.Since))] = true
			}
		}
	}
	return f, nil
}

// compareHistory applies the transactions one after another. At random commits, about samples in total, it compares the result with
// queries of the past.
func compareHistory(ctx context.Context, t *testing.T, client *dgo.Dgraph, stream []*pb.Transaction, samples int) {
	t.Helper()
	if !slices.IsSortedFunc(stream, func(a, b *pb.Transaction) int { return cmp.Compare(a.CommitTs, b.CommitTs) }) {
		t.Error("the stream is not in the order of the commits")
	}
	now, compared, rng := facts{}, 0, seed.Rand(t)
	for i, tx := range stream {
		now.apply(t, tx)
		if i < len(stream)-1 && (len(tx.Changes) == 0 || rng.IntN(len(stream)) >= samples) {
			continue
		}
		want, err := factsAt(ctx, client, tx.CommitTs)
		if err != nil {
			t.Fatal(err)
		}
		compared++
		if !maps.Equal(now, want) {
			for line := range want {
				if !now[line] {
					t.Errorf("at %d, the stream lacks %s", tx.CommitTs, line)
				}
			}
			for line := range now {
				if !want[line] {
					t.Errorf("at %d, only the stream has %s", tx.CommitTs, line)
				}
			}
			t.FailNow()
		}
	}
	t.Logf("%d transactions, compared at %d timestamps", len(stream), compared)
}

// follow collects the stream of an Alpha until the stream or ctx ends.
func follow(ctx context.Context, t testing.TB, conn grpc.ClientConnInterface, req *pb.FollowRequest) []*pb.Transaction {
	t.Helper()
	return followUntil(ctx, t, conn, req, func(*pb.Transaction) bool { return false })
}

// followUntil is like follow, but also returns after a transaction for which isLast returns true.
func followUntil(
	ctx context.Context, t testing.TB, conn grpc.ClientConnInterface, req *pb.FollowRequest, isLast func(*pb.Transaction) bool,
) (all []*pb.Transaction) {
	t.Helper()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stream, err := pb.NewChangeStreamClient(conn).Follow(ctx, req)
	if err != nil {
		t.Error(err)
		return nil
	}
	for {
		tx, err := stream.Recv()
		if errors.Is(err, io.EOF) || ctx.Err() != nil {
			return all
		}
		if err != nil {
			t.Error(err)
			return all
		}
		if all = append(all, tx); isLast(tx) {
			return all
		}
	}
}

// A named follower receives every transaction since its last confirmed position, including those that the Alpha would have
// discarded without it. The filter by type selects graph nodes that have the type, or had it before.
func TestNamedFollower(t *testing.T) {
	d := embedded.ForTestWith(t, alpha.Config{TxnAbortAfter: 200 * time.Millisecond})
	client, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	frame, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url+"/changes?once=true&follower=frame", nil)
	if err != nil {
		t.Fatal(err)
	}
	frame.Header = http.Header{"Sec-Fetch-Site": {"cross-site"}, "Sec-Fetch-Mode": {"navigate"}}
	resp, err := http.DefaultClient.Do(frame)
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(resp.Body)
	if resp.Body.Close(); err != nil || !strings.Contains(string(body), "web page of another site") {
		t.Errorf("a follower in a frame of another site: %s, %v", body, err)
	}
	conn, err := grpc.NewClient(serveTCP(t, d), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	if err := client.Alter(t.Context(), &api.Operation{Schema: "name: string .\ntype Person { name }"}); err != nil {
		t.Fatal(err)
	}
	in := &pb.FollowRequest{Follower: "f", Once: true}
	follow(t.Context(), t, conn, in)
	write := func(set, del string) string {
		t.Helper()
		resp, err := client.NewTxn().Mutate(t.Context(), &api.Mutation{SetNquads: []byte(set), DelNquads: []byte(del), CommitNow: true})
		if err != nil {
			t.Fatal(err)
		}
		return resp.Uids["a"]
	}
	person := write(`_:a <name> "Ann" .
_:a <dgraph.type> "Person" .`, "")
	write(`_:a <name> "Rome" .`, "")
	write("", fmt.Sprintf("<%s> <dgraph.type> * .", person))
	write(fmt.Sprintf(`<%s> <name> "Anna" .`, person), "")
	names := func(all []*pb.Transaction) (out []string) {
		for _, tx := range all {
			for _, c := range tx.Changes {
				out = append(out, c.After.GetText())
			}
		}
		return out
	}
	time.Sleep(time.Second) // longer than the Alpha keeps the history if there is no follower
	received := follow(t.Context(), t, conn, in)
	if got := names(received); !slices.Equal(got, []string{"Person", "Ann", "Rome", "", "Anna"}) {
		t.Errorf("the follower received %q", got)
	}
	if got := names(follow(t.Context(), t, conn, &pb.FollowRequest{Follower: "f", Once: true, Types: []string{"Person"}})); slices.Contains(got, "Rome") ||
		!slices.Contains(got, "Ann") {
		t.Errorf("the nodes with the type Person have the values %q", got)
	}
	last := received[len(received)-1].CommitTs
	if _, err := pb.NewChangeStreamClient(conn).Confirm(t.Context(), &pb.ConfirmRequest{Follower: "f", Position: last}); err != nil {
		t.Fatal(err)
	}
	if got := names(follow(t.Context(), t, conn, in)); len(got) > 0 {
		t.Errorf("after the confirmation, the follower received %q again", got)
	}
}

// The stream, applied to an empty map, equals the data at any commit. No commit occurs twice.
func TestChangeStream(t *testing.T) {
	d := embedded.ForTestWith(t, alpha.Config{History: time.Hour})
	address := serveTCP(t, d)
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	client, err := dgo.NewClient(address, dgo.WithGrpcOption(grpc.WithTransportCredentials(insecure.NewCredentials())))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if err := client.Alter(t.Context(), &api.Operation{Schema: writerSchema}); err != nil {
		t.Fatal(err)
	}
	if _, _, err := client.AllocateUIDs(t.Context(), 1000); err != nil {
		t.Fatal(err)
	}
	w := &writer{client: client, nodes: 20}
	working, stop := context.WithCancel(t.Context())
	defer stop()
	dropsTags := func(tx *pb.Transaction) bool {
		return slices.ContainsFunc(tx.Schema, func(s *pb.SchemaChange) bool { return s.Predicate == "tags" && s.Definition == "" })
	}
	live := make(chan []*pb.Transaction, 1)
	go func() { live <- followUntil(guarded(t), t, conn, &pb.FollowRequest{After: 1}, dropsTags) }()
	var workers sync.WaitGroup
	for i := range 4 {
		workers.Go(func() { w.run(working, seed.Stream(t, uint64(1+i))) })
	}
	w.awaitCommits(t, seed.Rounds(1000, 10_000))
	stop()
	workers.Wait()
	if err := client.Alter(t.Context(), &api.Operation{DropAttr: "tags"}); err != nil {
		t.Fatal(err)
	}
	seen := map[uint64]int{}
	stream := <-live
	for _, tx := range stream {
		seen[tx.CommitTs]++
	}
	for _, ts := range w.commits {
		if seen[ts] > 1 {
			t.Errorf("commit %d came %d times", ts, seen[ts])
		}
	}
	again := follow(t.Context(), t, conn, &pb.FollowRequest{After: 1, Once: true})
	if len(again) < len(w.commits)/2 {
		t.Errorf("only %d transactions for %d commits", len(again), len(w.commits))
	}
	commits := func(all []*pb.Transaction) (out []uint64) {
		for _, tx := range all {
			if len(tx.Changes) > 0 { // empty transactions only advance the position
				out = append(out, tx.CommitTs)
			}
		}
		return out
	}
	if got, want := commits(stream), commits(again); !slices.Equal(got, want) {
		t.Errorf("the stream had %d transactions while they were written, and %d afterwards", len(got), len(want))
	}
	if !slices.ContainsFunc(again, dropsTags) {
		t.Error("the stream does not show that a predicate was dropped")
	}
	hasTags := func(tx *pb.Transaction) bool {
		return slices.ContainsFunc(tx.Changes, func(c *pb.Change) bool { return c.Predicate == "tags" })
	}
	if !slices.ContainsFunc(again, hasTags) {
		t.Error("the history of the dropped predicate is missing")
	}
	for _, tx := range again { // queries of the past do not return dropped predicates
		tx.Changes = slices.DeleteFunc(tx.Changes, func(c *pb.Change) bool { return c.Predicate == "tags" })
	}
	compareHistory(t.Context(), t, client, again, 100)
}
