package laws

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/alpha"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

var alphaFlag = flag.String("alpha", "", "gRPC address of a server to test instead of an embedded one; all its data is dropped")

// nodes is the number of graph nodes. It is above the sizes at which queries read in pieces, or cut a list.
const nodes = 1300

// column is a predicate with values. It has two twins with the same data: name.plain has no index, and name.split is split.
type column struct {
	name, kind, index string
	values            []string
	lang              string // tag of the values, with @
}

func columns() []column {
	var many []string
	for i := range 200 {
		many = append(many, fmt.Sprint(i-50))
	}
	return []column{
		{name: "n", kind: "int", index: "int", values: many},
		{name: "big", kind: "int", index: "int", values: []string{"9000000000000000001", "-9000000000000000001", "1", "3"}},
		{name: "x", kind: "float", index: "float", values: []string{"0", "-0", "0.5", "-1.25", "7", "2.5e20"}},
		{name: "name", kind: "string", index: "exact, trigram", values: []string{"Johnny", "Johnny", "Johnny", "Jonnie", "Johny", "Ann", "Éva"}},
		{name: "text", kind: "string", index: "term, fulltext", values: []string{"red fox", "the red dogs", "dog", "the", "Fox and dog"}},
		{name: "title", kind: "string", index: "fulltext", lang: "@de", values: []string{"Sie", "Die Häuser", "ein Haus"}},
		{name: "at", kind: "datetime", index: "hour", values: []string{
			"2024-03-01T12:00:00Z", "2024-03-01T13:00:00+01:00", "2024-03-01T12:30:00Z", "1969-12-31T23:59:59.5Z",
		}},
		{name: "ok", kind: "bool", index: "bool", values: []string{"true", "false"}},
		{name: "tags", kind: "[string]", index: "exact", values: []string{"rain", "wind", "snow"}},
	}
}

func (c column) isList() bool { return c.kind[0] == '[' }
func (c column) isOrdered() bool {
	return c.kind != "bool" && !c.isList() && c.name != "text" && c.lang == ""
}

// world is a server with a random graph.
type world struct {
	*testing.T
	*rand.Rand
	client *dgo.Dgraph
	txn    *dgo.Txn // of the reads and writes, or nil for committed data
}

// connect returns a client of an empty server. split splits predicates at the middle of the nodes, if the server is embedded.
func connect(t *testing.T) (client *dgo.Dgraph, split func(predicates []string)) {
	if *alphaFlag != "" {
		client, err := dgo.NewClient(*alphaFlag, dgo.WithGrpcOption(grpc.WithTransportCredentials(insecure.NewCredentials())))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(client.Close)
		if err := client.DropAll(t.Context()); err != nil {
			t.Fatal(err)
		}
		return client, func([]string) {}
	}
	g := embedded.GroupsForTest(t, alpha.Config{}, 2, nil)
	client, _, stop, err := g.Serve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return client, func(predicates []string) {
		for _, name := range predicates {
			await.Until(t, name+" is split", func() bool {
				for to := range uint32(2) { // Zero refuses the present group, and a second split
					_, _ = g.Zero().Move(t.Context(), &pb.MoveStep{Predicate: name, Kind: pb.MoveKind_MOVE_BEGIN, To: 1 + to, SplitAt: nodes / 2})
				}
				state, err := g.Zero().State(t.Context())
				return err == nil && slices.ContainsFunc(state.Tablets, func(x *pb.Tablet) bool { return strings.HasPrefix(x.Predicate, name+"@") })
			})
		}
	}
}

func newWorld(t *testing.T) *world {
	client, split := connect(t)
	w := &world{T: t, Rand: seed.Rand(t), client: client}
	schema := "link: [uid] @reverse @count .\nrare: bool @index(bool) .\nmark: int .\nplace: geo .\nvector: float32vector .\n" +
		"weights: [float] .\npart: [uid] @owns .\ntype Thing {\n link\n n\n part\n}\n"
	var twins []string
	for _, c := range columns() {
		lang := strings.Repeat(" @lang", min(len(c.lang), 1))
		schema += fmt.Sprintf("%[1]s: %[2]s @index(%[3]s)%[4]s .\n%[1]s.split: %[2]s @index(%[3]s)%[4]s .\n%[1]s.plain: %[2]s%[4]s .\n",
			c.name, c.kind, c.index, lang)
		twins = append(twins, c.name+".split")
	}
	if err := client.SetSchema(t.Context(), schema); err != nil {
		t.Fatal(err)
	}
	if _, _, err := client.AllocateUIDs(t.Context(), 2*nodes); err != nil {
		t.Fatal(err)
	}
	var quads bytes.Buffer
	for u := 1; u <= nodes; u++ {
		w.describe(&quads, u)
	}
	if _, err := client.NewTxn().Mutate(t.Context(), &api.Mutation{SetNquads: quads.Bytes(), CommitNow: true}); err != nil {
		t.Fatal(err)
	}
	split(twins)
	return w
}

// describe writes the N-Quads of a graph node. Its edges lead to neighbors, so that paths often return.
func (w *world) describe(to *bytes.Buffer, u int) {
	fmt.Fprintf(to, "<%d> <dgraph.type> \"Thing\" .\n", u)
	for _, c := range columns() {
		for i := 0; (i == 0 || c.isList() && i < 2) && w.IntN(10) > 0; i++ {
			value := pick(w, c.values...)
			for _, twin := range []string{"", ".plain", ".split"} {
				fmt.Fprintf(to, "<%d> <%s%s> %q%s .\n", u, c.name, twin, value, c.lang)
			}
		}
	}
	for range w.IntN(5) {
		fmt.Fprintf(to, "<%d> <link> <%d> (w=%d) .\n", u, 1+(u+nodes-4+w.IntN(7))%nodes, w.IntN(9))
	}
	if w.IntN(25) == 0 {
		fmt.Fprintf(to, "<%d> <rare> \"true\" .\n", u)
	}
	if u <= 40 {
		fmt.Fprintf(to, "<%[1]d> <vector> \"[%[2]g, 2]\" .\n<%[1]d> <place> \"{'type':'Point','coordinates':[%[2]g,1]}\"^^<geo:geojson> .\n",
			u, w.Float32())
		for i, value := range []string{"1.5", "+Inf", "-2", "8"} {
			fmt.Fprintf(to, "<%d> <weights> %q (of=\"%d: %s\") .\n", u, value, i, value)
		}
	}
}

// law runs a check with several random choices. It stops at the first failure.
func (w *world) law(name string, rounds int, check func(w *world)) {
	w.Run(name, func(t *testing.T) {
		own := &world{T: t, Rand: seed.Rand(t), client: w.client}
		for range seed.Rounds(rounds, 10*rounds) {
			check(own)
		}
	})
}

// inTxn runs a check in a transaction, and discards its writes.
func (w *world) inTxn(check func()) {
	w.txn = w.client.NewTxn()
	defer func() {
		_ = w.txn.Discard(w.Context()) // fails if the transaction has been aborted
		w.txn = nil
	}()
	check()
}

type object = map[string]any

// do sends a request. Numbers in its result keep their digits.
func (w *world) do(r *api.Request) (result object) {
	w.Helper()
	txn := w.txn
	if txn == nil {
		txn = w.client.NewReadOnlyTxn()
	}
	resp, err := txn.Do(w.Context(), r)
	if err != nil {
		w.Fatalf("%v: %v", r, err)
	}
	if len(resp.Json) > 0 {
		d := json.NewDecoder(bytes.NewReader(resp.Json))
		d.UseNumber()
		if err := d.Decode(&result); err != nil {
			w.Fatal(err)
		}
	}
	return result
}

// query returns the objects of the block q.
func (w *world) query(format string, args ...any) []object {
	w.Helper()
	text := fmt.Sprintf(format, args...)
	w.Log(text)
	return objects(w.do(&api.Request{Query: text})["q"])
}

// objects returns the objects of a list. A missing list has none.
func objects(list any) (all []object) {
	elements, _ := list.([]any)
	for _, e := range elements {
		all = append(all, e.(object))
	}
	return all
}

// field returns the values that the objects have for a key, as texts.
func field(all []object, key string) (texts []string) {
	for _, o := range all {
		if v, ok := o[key]; ok {
			texts = append(texts, fmt.Sprint(v))
		}
	}
	return texts
}

func uids(all []object) []string { return field(all, "uid") }

func sorted(texts []string) []string { return slices.Compact(slices.Sorted(slices.Values(texts))) }

// same ends the law if two results differ.
func (w *world) same(what string, got, want any) {
	w.Helper()
	if a, b := fmt.Sprint(got), fmt.Sprint(want); a != b {
		w.Fatalf("%s, after the last query above:\n got (%d bytes) %.400s\nwant (%d bytes) %.400s", what, len(a), a, len(b), b)
	}
}

func pick[T any](w *world, choices ...T) T { return choices[w.IntN(len(choices))] }
