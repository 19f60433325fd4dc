package alpha

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/schema"
)

// split adds an empty part that begins with a uid to a predicate. Zero usually adds it with a move, for which a second group is necessary.
func (p *inProcess) split(t testing.TB, predicate string, at graph.UID) {
	t.Helper()
	def, _ := p.shard.State().Schema().Predicate(graph.Pred(predicate))
	part := *def
	part.Name.Name = schema.PartName(predicate, at)
	_, err := p.zero.ChangeSchema(context.Background(), &pb.AlterRequest{Predicates: []*pb.PredicateChange{{
		Predicate: part.Name.Name, Schema: part.AppendBinary(nil),
	}}})
	if err != nil {
		t.Fatal(err)
	}
	await.Until(t, "the split", func() bool { return p.shard.State().Parts(def.Name, graph.MaxTimestamp) != nil })
}

// The vectors of all parts must have the same length, for writes and for a new index. If a conflict that Dragg does not detect leads to
// different lengths, searches still find the vectors with the length of the query.
func TestVectorLengthsInParts(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "emb: float32vector @index(hnsw(metric: \"euclidean\")) .\nplain: float32vector .")
	n.leaseUIDs(t, 100)
	n.split(t, "emb", 50)
	n.split(t, "plain", 50)
	execute := func(r *api.Request) (*api.Response, error) {
		return n.txns.Execute(t.Context(), access.System(0), r, txn.Options{})
	}
	refused := func(action, text string, err error) {
		t.Helper()
		if err == nil || !strings.Contains(err.Error(), text) || strings.Contains(err.Error(), "@") {
			t.Errorf("%s: %v, want %s", action, err, text)
		}
	}
	long, err := execute(setting(0, `<1> <emb> "[1, 2, 3]" .`, false))
	if err != nil {
		t.Fatal(err)
	}
	short, err := execute(setting(0, `<60> <emb> "[1, 2]" .`, false))
	if err != nil {
		t.Fatal(err)
	}
	_, err = n.txns.CommitOrAbort(t.Context(), access.System(0), long.Txn)
	if err != nil {
		t.Fatal(err)
	}
	_, err = execute(setting(0, `<61> <emb> "[1, 2]" .`, true))
	refused("the first vector of a part", "node 0x3d for predicate emb has 2 components, the others have 3", err)
	if _, err = n.txns.CommitOrAbort(t.Context(), access.System(0), short.Txn); err != nil {
		t.Fatal(err)
	}
	for q, want := range map[string]string{
		`{ q(func: similar_to(emb, 3, "[1, 2, 3]")) { uid } }`:                     `{"q":[{"uid":"0x1"}]}`,
		`{ q(func: nearest(emb, 3, "[1, 2]")) { uid } }`:                           `{"q":[{"uid":"0x3c"}]}`,
		`{ q(func: nearest(emb, 3, "[9, 9, 9]", distance_threshold: 1)) { uid } }`: `{"q":[]}`,
		`{ q(func: nearest(emb, 3, "[1, 2]")) @filter(uid(1, 2)) { uid } }`:        "different lengths",
		`{ q(func: similar_to(emb, 3, "[1, 2, 3, 4]")) { uid } }`:                  "different lengths",
	} {
		r, err := execute(&api.Request{Query: q, ReadOnly: true})
		if got := string(r.GetJson()); got != want && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: %s, %v, want %s", q, got, err, want)
		}
	}

	n.set(t, "<1> <plain> \"[1, 2, 3]\" .\n<60> <plain> \"[1, 2]\" .")
	index := &api.Operation{Schema: `plain: float32vector @index(hnsw(metric: "cosine")) .`}
	refused("an index on two parts", "predicate plain cannot have a vector index", n.txns.Alter(t.Context(), access.System(0), index))
	n.set(t, "<61> <plain> \"[1, 2, 3]\" .")
	refused("an index on a part", "predicate plain cannot have a vector index", n.txns.Alter(t.Context(), access.System(0), index))
	n.set(t, "<60> <plain> \"[1, 2, 4]\" .")
	n.alter(t, index.Schema)
}

// A ranked search finds the same texts with the same scores in a split predicate and in one that is not split.
func TestScoresInParts(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "whole: string @index(search) @lang .\nparts: string @index(search) @lang .")
	n.leaseUIDs(t, 100)
	n.split(t, "parts", 50)
	var quads strings.Builder
	for uid := 1; uid < 100; uid++ {
		text, lang := "valve and some more words", ""
		if uid < 50 && uid%2 == 1 || uid%20 == 0 {
			text = strings.Repeat("pump ", 1+uid%3) + "and other words"
		}
		if uid > 90 {
			lang = "@de"
		}
		fmt.Fprintf(&quads, "<%d> <whole> %q%s .\n<%[1]d> <parts> %[2]q%[3]s .\n", uid, text, lang)
	}
	if _, err := n.txns.Execute(t.Context(), access.System(0), setting(0, quads.String(), true), txn.Options{}); err != nil {
		t.Fatal(err)
	}
	for _, query := range []string{
		`{ q(func: search(P, 5, "pump")) { uid score() } }`,
		`{ q(func: search(P@., 99, "pu* valve")) { uid score() } }`,
		`{ q(func: search(P, 2, "pump words")) @filter(uid(1, 3, 5)) { uid score() } }`,
	} {
		var got []string
		for _, p := range []string{"whole", "parts"} {
			r, err := n.txns.Execute(t.Context(), access.System(0), &api.Request{Query: strings.ReplaceAll(query, "P", p)}, txn.Options{})
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, string(r.Json))
		}
		if got[0] != got[1] || !strings.Contains(got[0], "uid") {
			t.Errorf("%s\nwhole: %s\nparts: %s", query, got[0], got[1])
		}
	}
}
