package sitesim

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/txn"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// twoSites has two sites whose schemas a test changes one at a time.
type twoSites struct {
	*life
	a, b *site
}

func (w twoSites) define(s *site, text string) {
	w.Helper()
	if err := w.alter(s, &api.Operation{Schema: text}); err != nil {
		w.Fatal(err)
	}
}

func (w twoSites) write(s *site, set, del string) {
	w.Helper()
	if _, err := w.mutate(s, set, del); err != nil {
		w.Fatal(err)
	}
}

// awaitResult waits until the result of a query contains a text at each of the sites.
func (w twoSites) awaitResult(query, want string, sites ...*site) {
	w.Helper()
	for _, s := range sites {
		await.Until(w.T, "the result at "+s.name(), func() error {
			r, err := s.query(w.Context(), &api.Request{ReadOnly: true, Query: query})
			if err == nil && !strings.Contains(string(r.Json), want) {
				err = fmt.Errorf("%.1000s lacks %s", r.Json, want)
			}
			return err
		})
	}
}

// While the definitions of two sites differ, no value is altered or lost, and the exchange goes on or names the difference.
func TestDefinitionsDiffer(t *testing.T) {
	dir := t.TempDir()
	simtime.Test(t, func(t *testing.T) {
		l := newLife(t, dir, false)
		if err := l.addSite(nil); err != nil {
			t.Fatal(err)
		}
		w := twoSites{l, l.sites[0], l.sites[1]}
		w.checkTypes()
		w.checkTranslations()
		w.checkFields()
		w.checkLongValue()
	})
}

// A backup of an earlier version may contain a change with loss, and that of a site a value that its index lacks. Both are restored.
func TestRestoreDoesNotCheckValues(t *testing.T) {
	dir := t.TempDir()
	simtime.Test(t, func(t *testing.T) {
		l := newLife(t, dir, false)
		w := twoSites{life: l, a: l.sites[0]}
		step := func(name, definition string, values ...types.Value) *pb.Transaction {
			out := &pb.Transaction{Schema: []*pb.SchemaChange{{Predicate: name, Definition: name + ": " + definition + " ."}}}
			for _, v := range values {
				out.Changes = append(out.Changes, &pb.Change{Uid: 1, Predicate: name, Edge: wire.EncodeEdge(&graph.Edge{Value: v})})
			}
			return out
		}
		part := &pb.BackupPart{Transactions: []*pb.Transaction{
			step("weight", "float", types.OfFloat(4.75)), step("weight", "int"),
			step("body", "string @index(exact)", types.OfString(strings.Repeat("x", 70_000))),
		}}
		if err := txn.Restore(t.Context(), w.a.alphas[0].Executor(), part); err != nil {
			t.Fatal(err)
		}
		w.define(w.a, "weight: float .")
		w.awaitResult(`{ q(func: has(body)) { weight } }`, "4.75", w.a)
	})
}

func (w twoSites) checkTypes() {
	w.net.setCut(w.a.id, w.b.id, true)
	w.define(w.a, "price: int .")
	w.define(w.b, "price: float .")
	w.write(w.a, `<0x1> <price> "5" .`, "")
	w.write(w.b, `<0x2> <price> "9.99" .`, "")
	w.net.heal()
	await.Until(w.T, "a report of the difference", func() bool {
		reports := func(f *pb.Follower) bool { return strings.Contains(f.Error, "predicate price differs") }
		return slices.ContainsFunc(w.a.state().Followers, reports)
	})
	w.define(w.a, "price: float .")
	w.awaitResult(`{ q(func: has(price)) { price } }`, `[{"price":5},{"price":9.99}]`, w.a, w.b)
}

func (w twoSites) checkTranslations() {
	w.write(w.a, `<0x1> <title> "pump" .`, "")
	w.awaitResult(`{ q(func: uid(1)) { title } }`, "pump", w.b)
	w.define(w.a, "title: string @lang .")
	w.write(w.a, `<0x1> <title> "Pumpe"@de .`, "")
	w.awaitResult(`{ q(func: uid(1)) { title@de } }`, "Pumpe", w.b)
	w.write(w.b, `<0x1> <title> "water pump" .`, "")
	w.awaitResult(`{ q(func: uid(1)) { title title@de } }`, `{"title":"water pump","title@de":"Pumpe"}`, w.a, w.b)
}

func (w twoSites) checkFields() {
	w.define(w.a, "type Part { title }")
	w.awaitResult(`schema(type: Part) {}`, "title", w.b)
	w.define(w.a, "type Part {\ntitle\nprice\n}")
	w.write(w.a, `<0x1> <dgraph.type> "Part" .`, "")
	w.awaitResult(`{ q(func: type(Part)) { uid } }`, "0x1", w.b)
	w.write(w.b, "", `<0x1> * * .`)
	w.awaitResult(`{ q(func: has(price)) { uid } }`, `[{"uid":"0x2"}]`, w.a, w.b)
}

func (w twoSites) checkLongValue() {
	for _, kind := range []string{"body: string", "bodies: [string]", "pile: [string] @crdt(orset)"} {
		name, _, _ := strings.Cut(kind, ":")
		long := quote(strings.Repeat("x", 64_950))
		w.define(w.a, kind+" .")
		w.awaitResult(`schema(pred: `+name+`) { type }`, "string", w.b)
		w.define(w.b, kind+" @index(exact) .")
		w.write(w.a, `<0x3> <`+name+`> `+long+` .`, "")
		w.awaitResult(`{ q(func: eq(`+name+`, `+long+`)) { uid } }`, "0x3", w.b)
		w.awaitResult(`{ q(func: has(dgraph.site.conflicts)) { dgraph.site.conflicts } }`, `\"predicate\":\"`+name+`\"`, w.b)
		w.write(w.b, "", `<0x3> <`+name+`> `+long+` .`)
		w.awaitResult(`{ q(func: has(`+name+`)) { uid } }`, `"q":[]`, w.a, w.b)
	}
}
