package alpha

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/fsck"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// A write to an unknown predicate creates it. This must not overwrite a definition that another client has created in the
// meantime.
func TestCreatePredicatesKeepsDefinitions(t *testing.T) {
	p := testConfig{}.start(t)
	p.alter(t, "seen: int @index(int) @upsert .")
	guess := &schema.Predicate{Name: graph.Pred("seen"), Type: types.Default}
	if err := p.alterer.CreatePredicates(context.Background(), []*schema.Predicate{guess}); err != nil {
		t.Fatal(err)
	}
	if def, _ := p.Schema().Predicate(guess.Name); def == nil || def.Type != types.Int || len(def.Index) != 1 {
		t.Errorf("the definition is %+v", def)
	}
}

// beforeAlter is a Zero that calls a function once, just before the next schema change.
type beforeAlter struct {
	cluster.Zero
	callback *atomic.Pointer[func()]
}

func (z beforeAlter) ChangeSchema(ctx context.Context, a *pb.AlterRequest) (*pb.AlterReply, error) {
	if do := z.callback.Swap(nil); do != nil {
		(*do)()
	}
	return z.Zero.ChangeSchema(ctx, a)
}

// A value that contradicts the new definition is committed after the stored data was checked. The schema change must fail, and
// the predicate must remain usable.
func TestAlterChecksConcurrentWrites(t *testing.T) {
	long := strings.Repeat("x", 100_000)
	for _, c := range []struct{ before, data, after, late, query, want string }{
		{"p: string .", `<1> <p> "1" .`, "p: int @index(int) .", `<2> <p> "abc" .`, `{q(func: has(p)) {p}}`, `{"q":[{"p":"1"},{"p":"abc"}]}`},
		{"p: string .", ``, "p: [uid] .", `<2> <p> "abc" .`, `{q(func: has(p)) {p}}`, `{"q":[{"p":"abc"}]}`},
		{"p: [uid] .", ``, "p: string @index(exact) .", `<2> <p> <3> .`, `{q(func: has(p)) {p {uid}}}`, `{"q":[{"p":[{"uid":"0x3"}]}]}`},
		{"p: string .", `<1> <p> "1" .`, "p: string @index(exact) .", `<2> <p> "` + long + `" .`, `{q(func: uid(1)) {p}}`, `{"q":[{"p":"1"}]}`},
		{"p: int .", ``, "p: int @crdt(counter) .", `<2> <p> "5" .`, `{q(func: has(p)) {p}}`, `{"q":[{"p":5}]}`},
	} {
		t.Run(c.before+" to "+c.after, func(t *testing.T) {
			var do atomic.Pointer[func()]
			n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return beforeAlter{z, &do} }}.start(t)
			n.alter(t, c.before)
			n.leaseUIDs(t, 10)
			if c.data != "" {
				n.set(t, c.data)
			}
			late := func() { n.set(t, c.late) }
			do.Store(&late)
			ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
			defer cancel()
			if err := n.txns.Alter(ctx, access.System(0), &api.Operation{Schema: c.after}); err == nil || ctx.Err() != nil {
				t.Errorf("the schema change succeeded or timed out: %v", err)
			}
			if got := n.query(t, c.query); got != c.want {
				t.Errorf("%s: %s, want %s", c.query, got, c.want)
			}
			sum, err := fsck.Check(t.Context(), fsck.Config{Report: func(f fsck.Finding) { t.Error(f) }}, n.shard, n.engine)
			if err != nil || sum.Findings > 0 {
				t.Errorf("fsck: %+v %v", sum, err)
			}
			n.set(t, c.late) // writes are possible again
		})
	}
}

// While a schema change checks one predicate, another client creates a second one of the same change, and writes to it. The change must
// also check the second predicate.
func TestAlterChecksPredicatesCreatedConcurrently(t *testing.T) {
	var do atomic.Pointer[func()]
	n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return beforeAlter{z, &do} }}.start(t)
	n.alter(t, "p: string .")
	n.set(t, `_:n <p> "1" .`)
	write := func() { n.set(t, `_:n <q> "abc" .`) }
	create := func() {
		n.alter(t, "q: string .")
		do.Store(&write)
	}
	do.Store(&create)
	err := n.txns.Alter(t.Context(), access.System(0), &api.Operation{Schema: "p: int .\nq: int ."})
	if err == nil || !strings.Contains(err.Error(), "predicate q cannot become int") {
		t.Error(err)
	}
	n.set(t, `_:n <p> "x" .`) // writes are possible again
}

// A predicate with duplicate values cannot become @unique until the duplicates are removed.
func TestUniqueNeedsUniqueValues(t *testing.T) {
	p := testConfig{}.start(t)
	p.alter(t, "mail: string .")
	set := func(nquads string) {
		t.Helper()
		if _, err := p.txns.Execute(t.Context(), access.System(0), &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(nquads)}}, CommitNow: true}, txn.Options{}); err != nil {
			t.Fatal(err)
		}
	}
	set("_:a <mail> \"x\" .\n_:b <mail> \"x\" .")
	unique := &api.Operation{Schema: "mail: string @index(exact) @unique ."}
	if err := p.txns.Alter(t.Context(), access.System(0), unique); err == nil || !strings.Contains(err.Error(), "mail cannot be @unique: nodes 0x2711 and 0x2712 both have the value \"x\"") {
		t.Error(err)
	}
	if def, _ := p.Schema().Predicate(graph.Pred("mail")); def.Unique || len(def.Index) > 0 {
		t.Errorf("the definition is %+v", def)
	}
	set("<0x2712> <mail> \"y\" .")
	if err := p.txns.Alter(t.Context(), access.System(0), unique); err != nil {
		t.Error(err)
	}
}

// A predicate without data can change from edges to values and back. Its history remains readable, and a transaction that began
// before the change cannot commit.
func TestHistoryAfterEdgesBecomeValues(t *testing.T) {
	n := testConfig{}.start(t)
	n.leaseUIDs(t, 10)
	var open *api.TxnContext // a transaction that began before the change
	for _, step := range []struct{ schema, set, want string }{
		{"p: uid .", "<1> <p> <2> .", `{"q":[{"uid":"0x1"}]}`},
		{"p: int @index(int) .", `<1> <p> "5" .`, `{"q":[{"uid":"0x1"}]}`},
		{"p: [uid] @reverse .", "<3> <p> <2> .", `{"q":[{"uid":"0x3"}]}`},
	} {
		n.alter(t, step.schema)
		if open != nil {
			if _, err := n.txns.CommitOrAbort(t.Context(), access.System(0), open); fault.ClassOf(err) != fault.Aborted {
				t.Errorf("%s: the transaction that began before was not aborted: %v", step.schema, err)
			}
		}
		n.set(t, step.set)
		if got := n.query(t, `{ q(func: has(p)) { uid } }`); got != step.want {
			t.Errorf("%s: got %s, want %s", step.schema, got, step.want)
		}
		for _, o := range []shard.ChangeOptions{{}, {Edges: true}, {Writes: true}} {
			o.MaxBytes = 1 << 20
			if _, _, err := n.shard.ReadChanges(t.Context(), 0, n.shard.Watermark(), o); err != nil {
				t.Errorf("%s: reading the history with %+v: %v", step.schema, o, err)
			}
		}
		resp, err := n.txns.Execute(t.Context(), access.System(0), &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(step.set)}}}, txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		open = resp.Txn
		if _, err := n.txns.Execute(t.Context(), access.System(0), &api.Request{
			Mutations: []*api.Mutation{{DelNquads: []byte("<1> <p> * .\n<3> <p> * .")}}, CommitNow: true,
		}, txn.Options{}); err != nil {
			t.Fatal(err)
		}
	}
}

// lostAlters is a Zero that loses its first response to every schema change, so that the request is repeated.
type lostAlters struct {
	cluster.Zero
	requests *atomic.Uint64
}

func (z lostAlters) ChangeSchema(ctx context.Context, a *pb.AlterRequest) (*pb.AlterReply, error) {
	a.RequestId = z.requests.Add(1)
	if _, err := z.Zero.ChangeSchema(ctx, a); err != nil {
		return nil, err
	}
	return z.Zero.ChangeSchema(ctx, a)
}

// If Zero's response to the creation of a namespace is lost, the Alpha still returns the new namespace. If another one was created at
// the same time, the outcome is unknown.
func TestCreateNamespaceAfterLostResponse(t *testing.T) {
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	var do atomic.Pointer[func()]
	n := testConfig{
		cfg:      Config{Access: true, RootPasswordFile: password},
		wrapZero: func(z cluster.Zero) cluster.Zero { return beforeAlter{lostAlters{z, new(atomic.Uint64)}, &do} },
	}.start(t)
	for want := range graph.Namespace(2) {
		if ns, err := n.alterer.CreateNamespace(t.Context(), ""); err != nil || ns != want+1 {
			t.Errorf("namespace %d %v, want %d", ns, err, want+1)
		}
	}
	other := func() {
		if _, err := n.zero.ChangeSchema(t.Context(), &pb.AlterRequest{Access: &pb.AccessChange{Create: &pb.AccessNamespace{}}}); err != nil {
			t.Error(err)
		}
	}
	do.Store(&other)
	if ns, err := n.alterer.CreateNamespace(t.Context(), ""); fault.ClassOf(err) != fault.Unknown {
		t.Errorf("namespace %d %v, want an unknown outcome", ns, err)
	}
}
