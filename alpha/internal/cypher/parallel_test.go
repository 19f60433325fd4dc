package cypher_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/load/convert"
	"dragg/load/live"
	"dragg/systest/embedded"
)

// further returns the N-Quads of a further relationship with the property n, which is also its uid.
func further(start int, typ string, end, n int) string {
	return fmt.Sprintf("<%#x> <dgraph.from.%s> <%#x> (dgraph.end=%d, n=%[3]d) .\n<%#[4]x> <dgraph.to.%[2]s> <%#[3]x> (dgraph.start=%[1]d) .\n",
		start, typ, n, end)
}

const paymentSchema = "PAID: [uid] @reverse .\nHAS: [uid] @owns .\nFAVORS: uid .\ntype Account {\nPAID\nHAS\n}"

// payments has a pair with a first relationship, one with a stand-in, and one whose edge another site has deleted.
func payments() string {
	return `<0x1> <dgraph.type> "Account" .
		<0x4> <dgraph.type> "Account" .
		<0x5> <dgraph.type> "dgraph.node" .
		<0x4> <HAS> <0x2> (n=40) .
		<0x1> <PAID> <0x2> (n=10) .
		<0x1> <PAID> <0x3> (dgraph.standin=true) .
		<0x3> <FAVORS> <0x1> (n=30) .
	` + further(1, "PAID", 2, 11) + further(1, "PAID", 2, 12) + further(1, "PAID", 3, 13) + further(2, "PAID", 3, 21) +
		further(3, "FAVORS", 1, 31)
}

// wantRelationships compares the property n of all relationships, which it finds from both of their nodes.
func wantRelationships(t *testing.T, d *embedded.Database, want string) {
	t.Helper()
	for _, pattern := range []string{"-[r]->", "<-[r]-"} {
		text := "MATCH (a) CALL (a) { MATCH (a)" + pattern + "() RETURN r } WITH r ORDER BY r.n RETURN collect(r.n)"
		if got, _ := answerOf(t, serviceOf(d), access.System(0), readOnly(text)); got != want {
			t.Errorf("%s: got %s, want %s", pattern, got, want)
		}
	}
}

func alter(t *testing.T, d *embedded.Database, op *api.Operation) {
	t.Helper()
	if err := d.Executor().Alter(t.Context(), access.System(0), op); err != nil {
		t.Fatal(err)
	}
}

func mutate(t *testing.T, d *embedded.Database, commits bool, mutations ...*api.Mutation) *api.TxnContext {
	t.Helper()
	resp, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{CommitNow: commits, Mutations: mutations}, txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return resp.Txn
}

// Each way in which DQL deletes an edge deletes all relationships of its pair, and no others.
func TestDeletionsOfOtherLanguages(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	reset := func() {
		alter(t, d, &api.Operation{DropAll: true})
		fill(t, d, paymentSchema, payments())
	}
	for deletion, want := range map[string]string{
		"<0x1> <PAID> <0x2> .": "[13, 21, 30, 31, 40]", "<0x1> <PAID> <0x3> .": "[10, 11, 12, 21, 30, 31, 40]",
		"<0x1> <PAID> * .": "[21, 30, 31, 40]", "<0x1> * * .": "[21, 30, 31, 40]", "* <PAID> <0x3> .": "[10, 11, 12, 30, 31, 40]",
		"* * <0x1> .": "[10, 11, 12, 13, 21, 40]", "<0x4> * * .": "[13, 30, 31]", "<0x2> <PAID> <0x1> .": "[10, 11, 12, 13, 21, 30, 31, 40]",
	} {
		reset()
		mutate(t, d, true, &api.Mutation{DelNquads: []byte(deletion)})
		t.Run(deletion, func(t *testing.T) { wantRelationships(t, d, want) })
	}
	reset()
	commit(t, d, "<0x3> <FAVORS> <0x2> (n=32) .")
	mutate(t, d, true, &api.Mutation{SetNquads: []byte(further(1, "PAID", 2, 14))}, &api.Mutation{DelNquads: []byte("<0x1> <PAID> <0x2> .")})
	wantRelationships(t, d, "[13, 21, 32, 40]")

	mutate(t, d, true, &api.Mutation{DelNquads: []byte("<0x1> <PAID> * .")})
	err := d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: "PAID: string ."})
	if err == nil || !strings.Contains(err.Error(), "while there is data") {
		t.Errorf("a predicate with only a further relationship has changed its type: %v", err)
	}
	alter(t, d, &api.Operation{DropAttr: "PAID"})
	alter(t, d, &api.Operation{Schema: "PAID: [uid] ."})
	wantRelationships(t, d, "[32, 40]")
}

// Of the deletion of an edge and a concurrent further relationship of its pair, the later one aborts, also if it creates the companions.
func TestDeletionSealsCompanions(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	for _, c := range []struct{ deletion, addition string }{
		{"<0x1> <PAID> <0x2> .", further(1, "PAID", 2, 99)},
		{"* * <0x2> .", further(5, "PAID", 2, 99)},
		{"<0x4> <HAS> <0x2> .", further(4, "HAS", 2, 99)},
	} {
		for first := range 2 {
			alter(t, d, &api.Operation{DropAll: true})
			fill(t, d, paymentSchema, payments())
			open := []*api.TxnContext{
				mutate(t, d, false, &api.Mutation{DelNquads: []byte(c.deletion)}), mutate(t, d, false, &api.Mutation{SetNquads: []byte(c.addition)}),
			}
			_, earlier := d.Executor().CommitOrAbort(t.Context(), access.System(0), open[first])
			_, later := d.Executor().CommitOrAbort(t.Context(), access.System(0), open[1-first])
			if class := fault.ClassOf(later); earlier != nil || class != fault.Aborted && class != fault.Conflict {
				t.Errorf("%s, transaction %d first: got %v and %v, want a commit and an abort", c.deletion, first, earlier, later)
			}
		}
	}
}

// The deletion of the edges to a node conflicts with a further relationship to it, also if that is the database's first form of Cypher.
func TestFirstFormMeetsDeletion(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	for first := range 2 {
		alter(t, d, &api.Operation{DropAll: true})
		fill(t, d, paymentSchema, "<0x1> <PAID> <0x2> .")
		open := []*api.TxnContext{
			mutate(t, d, false, &api.Mutation{DelNquads: []byte("* * <0x2> .")}),
			mutate(t, d, false, &api.Mutation{SetNquads: []byte(further(1, "PAID", 2, 99))}),
		}
		_, earlier := d.Executor().CommitOrAbort(t.Context(), access.System(0), open[first])
		_, later := d.Executor().CommitOrAbort(t.Context(), access.System(0), open[1-first])
		if class := fault.ClassOf(later); earlier != nil || class != fault.Aborted && class != fault.Conflict {
			t.Errorf("transaction %d first: got %v and %v, want a commit and an abort", first, earlier, later)
		}
	}
}

// No mutation of DQL lets the two directions of a relationship disagree.
func TestCompanionsStayEqual(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	const all = "[10, 11, 12, 13, 21, 30, 31, 40]"
	for _, c := range []struct{ set, deletion, want string }{
		{set: "<0x1> <dgraph.from.PAID> <0x63> (dgraph.end=2, n=99) .", want: "[10, 11, 12, 13, 21, 30, 31, 40, 99]"},
		{set: "<0x4> <dgraph.from.HAS> <0x63> (dgraph.end=2, n=99) .", want: "[10, 11, 12, 13, 21, 30, 31, 40, 99]"},
		{set: "<0x2> <dgraph.to.PAID> <0x63> (dgraph.start=1) .", want: all},
		{deletion: "<0x1> <dgraph.from.PAID> <0xb> .", want: "[10, 12, 13, 21, 30, 31, 40]"},
		{deletion: "<0x1> <dgraph.from.PAID> * .", want: "[10, 21, 30, 31, 40]"},
		{deletion: "<0x2> <dgraph.to.PAID> <0xb> .", want: all},
		{deletion: "<0x2> <dgraph.to.PAID> * .", want: all},
	} {
		alter(t, d, &api.Operation{DropAll: true})
		fill(t, d, paymentSchema, payments())
		mutate(t, d, true, &api.Mutation{SetNquads: []byte(c.set), DelNquads: []byte(c.deletion)})
		t.Run(c.set+c.deletion, func(t *testing.T) { wantRelationships(t, d, c.want) })
	}
	for set, want := range map[string]string{
		"<0x1> <dgraph.from.PAID> <0x63> .":                   "needs the facet dgraph.end",
		"<0x1> <dgraph.from.PAID> <0xb> (dgraph.end=3) .":     "already connects other nodes",
		"<0x4> <dgraph.from.PAID> <0xb> (dgraph.end=2) .":     "already connects other nodes",
		further(1, "PAID", 2, 99) + further(1, "PAID", 3, 99): "already connects other nodes",
	} {
		request := &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(set)}}}
		_, err := d.Executor().Execute(t.Context(), access.System(0), request, txn.Options{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", set, err)
		}
	}
}

// An export keeps every relationship, also if the load assigns new uids.
func TestExportKeepsRelationships(t *testing.T) {
	t.Parallel()
	d, copied := embedded.ForTest(t), embedded.ForTest(t)
	fill(t, d, paymentSchema, payments())
	const text = "MATCH (n) OPTIONAL MATCH (n)-[r]-(m) RETURN labels(n), r, COUNT { (m)-->() }, COUNT { (m)<--() }"
	want, _ := answerOf(t, serviceOf(d), access.System(0), readOnly(text))
	for _, c := range []struct{ file, old, new string }{{"a.rdf", "", ""}, {"a.json", "", ""}, {"a.rdf", "<0x", "<_:x"}, {"a.json", `"0x`, `"_:x`}} {
		data, schemaText := export(t, d, c.file == "a.json")
		alter(t, copied, &api.Operation{DropAll: true})
		files := fstest.MapFS{c.file: {Data: []byte(strings.ReplaceAll(data, c.old, c.new))}, "schema": {Data: []byte(schemaText)}}
		if _, err := live.Run(t.Context(), live.Config{Files: files, Paths: []string{c.file}, Schema: "schema"}, copied.Server().Loader()); err != nil {
			t.Fatal(err)
		}
		if got, _ := answerOf(t, serviceOf(copied), access.System(0), readOnly(text)); got != want {
			t.Errorf("%v:\n got %s\nwant %s", c, got, want)
		}
	}
}

// With ParallelEdges, a load adds each edge to those of its pair. The directory of ids makes it repeatable.
func TestLoadKeepsParallelEdges(t *testing.T) {
	t.Parallel()
	d, dir := embedded.ForTest(t), t.TempDir()
	load := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		cfg := live.Config{Paths: []string{filepath.Join(dir, name)}, XIDDir: filepath.Join(dir, "ids"), Batch: 2}
		cfg.ParallelEdges = true
		cfg.OnPlan = func(p *live.Plan) error {
			if notes := strings.Join(p.Notes, "\n"); strings.Contains(notes, "not kept") {
				t.Errorf("%s: %s", name, notes)
			}
			return nil
		}
		if _, err := live.Run(t.Context(), cfg, d.Server().Loader()); err != nil {
			t.Fatal(err)
		}
	}
	for range 2 {
		load("monday.rdf", "_:a <PAID> _:b (n=1) .\n_:a <PAID> _:b (n=2) .\n_:b <PAID> _:a (n=3) .\n_:a <PAID> _:b (n=2) .\n")
		wantRelationships(t, d, "[1, 2, 2, 3]")
	}
	load("tuesday.rdf", "_:b <PAID> _:a (n=4) .\n_:b <PAID> _:c (n=5) .\n")
	load("SENT.csv", "source,target,n\nx,y,6\nx,y,7\ny,y,8\ny,y,9\n")
	wantRelationships(t, d, "[1, 2, 2, 3, 4, 5, 6, 7, 8, 9]")
}

// With ParallelEdges, a stand-in neither becomes a relationship nor replaces one.
func TestLoadKeepsStandIns(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	const standIn = "<0x1> <PAID> <0x%d> (dgraph.standin=true) .\n"
	text := "<0x1> <PAID> <0x2> (n=10) .\n" + fmt.Sprintf(standIn+standIn+standIn, 2, 3, 3) + further(1, "PAID", 3, 13)
	for _, text := range []string{text, text[strings.Index(text, "\n")+1:]} {
		cfg := live.Config{Files: fstest.MapFS{"a.rdf": {Data: []byte(text)}}, Paths: []string{"a.rdf"}}
		cfg.ParallelEdges = true
		if _, err := live.Run(t.Context(), cfg, d.Server().Loader()); err != nil {
			t.Fatal(err)
		}
		wantRelationships(t, d, "[10, 13]")
		wantAnswer(t, d, access.System(0), "MATCH ()-[r]->() RETURN count(r)", "2")
	}
}

// A stand-in from DQL replaces no relationship, hides no facets, and does not outlive its node.
func TestStandInsOfDQL(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, paymentSchema, payments()+"<0x4> <PAID> <0x5> .")
	commit(t, d, `<0x1> <PAID> <0x2> (dgraph.standin=true) .
		<0x3> <PAID> <0x4> (n=34) .
		<0x3> <PAID> <0x4> (dgraph.standin=true) .`)
	commit(t, d, "<0x4> <PAID> <0x5> (dgraph.standin=true) .")
	commit(t, d, "<0x4> <NEW> <0x5> (dgraph.standin=true) .")
	wantRelationships(t, d, "[10, 11, 12, 13, 21, 30, 31, 34, 40]")
	wantAnswer(t, d, access.System(0), "MATCH ()-[r]->() WHERE r.n IS NULL RETURN count(r)", "1")

	mutate(t, d, true, &api.Mutation{
		DelNquads: []byte("<0x3> <PAID> * ."), SetNquads: []byte(further(3, "PAID", 4, 35) + "<0x3> <PAID> <0x4> (dgraph.standin=true) ."),
	})
	wantRelationships(t, d, "[10, 11, 12, 13, 21, 30, 31, 35, 40]")

	for want, m := range map[string]*api.Mutation{
		"cannot have other facets":  {SetNquads: []byte(`<0x1> <PAID> <0x3> (dgraph.standin=true, note="x") .`)},
		"which the request deletes": {SetNquads: []byte("<0x1> <PAID> <0x3> (dgraph.standin=true) ."), DelNquads: []byte("<0x1> <PAID> * .")},
	} {
		_, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{CommitNow: true, Mutations: []*api.Mutation{m}}, txn.Options{})
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}

	mutate(t, d, true, &api.Mutation{DelNquads: []byte("<0x1> <dgraph.from.PAID> * .")})
	wantAnswer(t, d, access.System(0), "MATCH (n) WHERE id(n) = 3 DETACH DELETE n", "")
	wantAnswer(t, d, access.System(0), "MATCH (n) WHERE id(n) = 3 RETURN count(n)", "0")
}

// DQL can delete the exported form of a list with NaN, whatever bits the NaN of Cypher has had.
func TestListWithNaNEqualsItsExport(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	wantAnswer(t, d, access.System(0), "CREATE (:D {e: [0.0 / 0.0]})", "")
	data, _ := export(t, d, false)
	mutate(t, d, true, &api.Mutation{DelNquads: []byte(data)})
	wantAnswer(t, d, access.System(0), "MATCH (n) RETURN count(n)", "0")
}

// A stand-in from DQL replaces neither the only edge of a node, nor a concurrent change in a predicate without conflicts.
func TestStandInsReplaceNothing(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, "n: any .\nONE: uid .\nFREE: [uid] @noconflict .", "<0x1> <ONE> <0x2> .\n<0x1> <FREE> <0x2> (n=1) .")
	other := []*api.Mutation{{SetNquads: []byte("<0x1> <ONE> <0x3> (dgraph.standin=true) .")}}
	_, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{CommitNow: true, Mutations: other}, txn.Options{})
	if err == nil || !strings.Contains(err.Error(), "need the type [uid]") {
		t.Errorf("a stand-in in a predicate of the type uid: got %v, want a refusal", err)
	}
	open := mutate(t, d, false, &api.Mutation{SetNquads: []byte("<0x1> <FREE> <0x2> (dgraph.standin=true) .")})
	wantAnswer(t, d, access.System(0), "MATCH ()-[r:FREE]->() SET r.n = 2", "")
	if _, err := d.Executor().CommitOrAbort(t.Context(), access.System(0), open); err == nil {
		t.Error("the stand-in has committed after a change of its edge")
	}
	wantAnswer(t, d, access.System(0), "MATCH ()-[r:FREE]->() RETURN r.n", "2")
}

// A vector has at least one component. An export with an empty one would not load.
func TestEmptyListIsNoVector(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	wantAnswer(t, d, access.System(0), "CREATE (:D {e: []}), (:D {e: [1.0, 2.0]})", "")
	err := d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: "e: float32vector ."})
	if err == nil || !strings.Contains(err.Error(), "[]") {
		t.Errorf("got %v, want an error with the value", err)
	}
}

// export returns the data and the schema that an export writes.
func export(t *testing.T, d *embedded.Database, isJSON bool) (data, schemaText string) {
	t.Helper()
	var b strings.Builder
	o := convert.NewOutput(&b)
	o.JSON = isJSON
	schemaText, err := convert.Dgraph(t.Context(), func(ctx context.Context, text string, maxBytes int) ([]byte, error) {
		resp, err := d.Executor().QueryForExport(ctx, access.System(0), &api.Request{Query: text, ReadOnly: true}, maxBytes, false)
		return resp.GetJson(), err
	}, o)
	if err = errors.Join(err, o.Finish()); err != nil {
		t.Fatal(err)
	}
	return b.String(), schemaText
}
