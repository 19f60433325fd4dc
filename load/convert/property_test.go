package convert_test

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/load/convert"
	"dragg/load/live"
	"dragg/mutation/nquad"
	"dragg/systest/embedded"
)

// randomValue returns a value of a type, often an extreme or awkward one.
func randomValue(r *rand.Rand, typ string) types.Value {
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	text := ""
	switch typ {
	case "int":
		return types.OfInt([]int64{0, -1, math.MaxInt64, math.MinInt64, r.Int64()}[r.IntN(5)])
	case "float":
		return types.OfFloat([]float64{0, 3, 1e21, math.SmallestNonzeroFloat64, -math.MaxFloat64, r.NormFloat64()}[r.IntN(6)])
	case "bool":
		return types.OfBool(r.IntN(2) == 0)
	case "datetime":
		return types.OfTime(time.Unix(r.Int64N(1<<36)-1<<35, r.Int64N(1e9)).In(time.FixedZone("", (r.IntN(47)-23)*1800)))
	case "bigfloat":
		text = fmt.Sprintf("%d.%d", r.Int64(), r.Int64())
	case "geo":
		text = fmt.Sprintf(`{"type":"Point","coordinates":[%v,%v]}`, r.Float64()*180, r.Float64()*-90)
	case "float32vector":
		text = fmt.Sprintf("[%v, %v]", r.Float32(), r.IntN(9))
	default:
		for range r.IntN(3) {
			text += pick("a", " ", `"`, `\`, "\n", "\r", "\t", "\x00", "<é>", "😀", "\ufeff", "\u2028", "007", "0x1", "2020-01-02", "uid(v)", "[1]", "null")
			text += pick("", "", "", "=", "'", `\N`, "\r\n")
		}
	}
	id, _ := types.ParseID(typ)
	v, _ := types.Parse(text, id)
	return v
}

// randomDatabase returns a schema and data with all types, as single values, lists and translations, with facets.
// The graph node 0x32 has the given password in pin.
func randomDatabase(r *rand.Rand, password string) (defs string, data []byte) {
	defs, data = "pin: password .\n", fmt.Appendf(nil, "<0x32> <pin> %q (tries=%d) .\n", password, r.IntN(9))
	node := func() nquad.Node { return nquad.Node{Kind: nquad.Named, Name: fmt.Sprintf("%#x", 50+r.IntN(6))} }
	for i, typ := range strings.Fields("string default int float bool datetime bigfloat geo float32vector uid string string uid") {
		name := []string{"namespace", "set", "type", "é", "http://e/p#", "a.b-"}[i%6] + strings.Repeat("x", i/6)
		isList, hasLang := typ != "bool" && i != 10 && r.IntN(2) == 0, i == 10
		if def := map[bool]string{false: typ, true: "[" + typ + "]"}[isList]; hasLang {
			defs += fmt.Sprintf("<%s>: %s @lang @index(term) .\n", name, def)
		} else {
			defs += fmt.Sprintf("<%s>: %s .\n", name, def)
		}
		for range 8 {
			q := nquad.Quad{Subject: node(), Predicate: name}
			if typ == "uid" {
				q.Object = node()
			} else if q.Value = randomValue(r, typ); hasLang {
				q.Lang = []string{"", "en", "zh-Hans"}[r.IntN(3)]
			}
			for _, key := range strings.Fields("bool datetime float int string") {
				if r.IntN(4) == 0 {
					q.Facets = append(q.Facets, graph.Facet{Key: key, Value: randomValue(r, key)})
				}
			}
			data = q.Append(data)
		}
	}
	return defs, data
}

// A load of the directory of an export restores random data, its schema and the GraphQL schema, in all formats.
func TestExportAndLoad(t *testing.T) {
	r, d := seed.Rand(t), embedded.ForTest(t)
	client := d.Server().Loader()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	export := func(asJSON bool) (data, defs, graphQL string) {
		query := func(ctx context.Context, text string, _ int) ([]byte, error) {
			opts := txn.Options{FloatFacets: true, PasswordHashes: true}
			resp, err := d.Executor().Execute(ctx, access.Client(""), &api.Request{Query: text, ReadOnly: true}, opts)
			return resp.GetJson(), err
		}
		data, defs = read(t, query, asJSON)
		graphQL, err := convert.GraphQLSchema(t.Context(), query)
		must(err)
		return data, defs, graphQL
	}
	_, err := d.Lease(t.Context(), 100)
	must(err)
	for round := range seed.Rounds(12, 400) {
		password := fmt.Sprint("secret", r.Int())
		defs, data := randomDatabase(r, password)
		must(client.Alter(t.Context(), &api.Operation{DropAll: true}))
		must(client.UploadGraphQL(t.Context(), "type Boat { id: ID! name: String! @search(by: [exact]) }"))
		must(client.Alter(t.Context(), &api.Operation{Schema: defs}))
		_, err := client.Query(t.Context(), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: data}}})
		must(err)
		want, wantDefs, wantGraphQL := export(false)
		text, _, _ := export(round%4 == 1)
		must(client.Alter(t.Context(), &api.Operation{DropAll: true}))
		dir, format := t.TempDir(), []string{"rdf", "json", "csv", "parquet"}[round%4]
		files := map[string]string{"export." + format: text, "export.schema": wantDefs, "export.graphql": wantGraphQL}
		if round%4 >= 2 {
			delete(files, "export."+format)
			writeTables(t, text, convert.TablesConfig{Schema: wantDefs, Dir: dir, Format: format})
		}
		for name, text := range files {
			must(os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		}
		_, err = live.Run(t.Context(), live.Config{Paths: []string{dir}}, client)
		must(err)
		check, err := client.Query(t.Context(), &api.Request{Query: fmt.Sprintf("{ q(func: has(pin)) { pin ok: checkpwd(pin, %q) } }", password)})
		if string(check.GetJson()) != `{"q":[{"ok":true}]}` || !strings.Contains(want, `"^^<xs:password> (tries=`) {
			t.Fatalf("round %d: the password: %s, %v, after the export\n%s", round, check.GetJson(), err, want)
		}
		got, gotDefs, gotGraphQL := export(false)
		if gotDefs != wantDefs || gotGraphQL != wantGraphQL || wantGraphQL == "" {
			t.Fatalf("round %d: got\n%s%s\nwant\n%s%s", round, gotDefs, gotGraphQL, wantDefs, wantGraphQL)
		}
		gotLines := strings.Split(got, "\n")
		for i, line := range strings.Split(want, "\n") {
			if gotLines[i] != line {
				t.Fatalf("round %d: got %q, want %q", round, gotLines[i], line)
			}
		}
	}
}
