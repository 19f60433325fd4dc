package convert_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/load/convert"
	"dragg/systest/embedded"
)

const dgraphSchema = `age: int .
big: bigfloat .
born: datetime .
boss: uid .
friend: [uid] @reverse @count .
height: float .
loc: geo .
name: string @index(exact) @lang .
nick: [string] .
ok: bool .
pw: password .
vec: float32vector .
type Person {
  name
  nick
  friend
}
`

const dgraphData = `<0x10> <dgraph.type> "Person" .
<0x10> <name> "Ann" (by="x", since=2010-01-02T03:04:05Z) .
<0x10> <name> "Anna"@de .
<0x11> <name> "Only"@fr .
<0x10> <nick> "a" (w=1.5) .
<0x10> <nick> "b" .
<0x10> <age> "5" .
<0x10> <ok> "true" .
<0x10> <height> "1.25" .
<0x10> <born> "2001-02-03T04:05:06.789Z" .
<0x10> <loc> "{'type':'Point','coordinates':[-122.4220186,37.772318]}" .
<0x10> <pw> "secret12" .
<0x10> <big> "12345678901234567890.5" .
<0x10> <vec> "[1.5, 2.25]" .
<0x10> <friend> <0x11> (close=true, since=2020) .
<0x10> <friend> <0x12> .
<0x12> <boss> <0x10> (x="q\"q") .
`

// load starts a database with the given schema and data.
func load(t *testing.T, defs string, data *api.Mutation) convert.QueryFunc {
	t.Helper()
	return loadWithLimits(t, defs, data, txn.QueryLimits{})
}

// loadWithLimits is like load, with limits for each query.
func loadWithLimits(t *testing.T, defs string, data *api.Mutation, limits txn.QueryLimits) convert.QueryFunc {
	t.Helper()
	d := embedded.ForTest(t)
	if _, err := d.Lease(t.Context(), 100); err != nil {
		t.Fatal(err)
	}
	if err := d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: defs}); err != nil {
		t.Fatal(err)
	}
	r := &api.Request{CommitNow: true, Mutations: []*api.Mutation{data}}
	if _, err := d.Executor().Execute(t.Context(), access.System(0), r, txn.Options{}); err != nil {
		t.Fatal(err)
	}
	return queryFunc(d, limits)
}

func queryFunc(d *embedded.Database, limits txn.QueryLimits) convert.QueryFunc {
	return func(ctx context.Context, text string, _ int) ([]byte, error) {
		resp, err := d.Executor().Execute(ctx, access.System(0), &api.Request{Query: text, ReadOnly: true}, txn.Options{FloatFacets: true, Limits: limits})
		return resp.GetJson(), err
	}
}

// read returns everything in a database.
func read(t *testing.T, query convert.QueryFunc, asJSON bool) (data, defs string) {
	t.Helper()
	var b bytes.Buffer
	o := convert.NewOutput(&b)
	o.JSON = asJSON
	defs, err := convert.Dgraph(t.Context(), query, o)
	if err != nil {
		t.Fatal(err)
	}
	if err := o.Finish(); err != nil {
		t.Fatal(err)
	}
	return b.String(), defs
}

// Data that is read from one cluster and loaded into another stays the same. The test uses both formats.
func TestDgraph(t *testing.T) {
	first := load(t, dgraphSchema, &api.Mutation{SetNquads: []byte(dgraphData)})
	want, defs := read(t, first, false)
	if n := strings.Count(want, "\n"); n != 16 || defs != dgraphSchema {
		t.Errorf("%d N-Quads\n%sand the schema\n%s", n, want, defs)
	}
	objects, _ := read(t, first, true)
	for name, data := range map[string]*api.Mutation{"rdf": {SetNquads: []byte(want)}, "json": {SetJson: []byte(objects)}} {
		t.Run(name, func(t *testing.T) {
			if got, _ := read(t, load(t, defs, data), false); got != want {
				t.Errorf("got\n%s\nwant\n%s", got, want)
			}
		})
	}
}

// An export in RDF keeps the types of facets.
func TestFacetTypes(t *testing.T) {
	const data = `<0x1> <friend> <0x2> (date=2020-01-02T00:00:00Z, float=1.0, int=1, large=1E+30, text="2020-01-02", year="2020", zone=2020-01-02T03:04:05.6+02:00) .
<0x1> <nick> "a" (float=-2.0, int=-2, text="2") .
`
	if got, _ := read(t, load(t, "friend: [uid] .\nnick: [string] .", &api.Mutation{SetNquads: []byte(data)}), false); got != data {
		t.Errorf("got\n%s\nwant\n%s", got, data)
	}
}

// The schema can be loaded after predicates of a type were dropped.
func TestDroppedPredicates(t *testing.T) {
	d := embedded.ForTest(t)
	for _, op := range []*api.Operation{
		{Schema: "a: int .\nb: [uid] @reverse .\nc: [uid] @reverse .\ntype All {\n  a\n  b\n  ~b\n  c\n  ~c\n}\ntype None {\n  a\n}"},
		{DropAttr: "a"},
		{DropAttr: "b"},
	} {
		if err := d.Executor().Alter(t.Context(), access.System(0), op); err != nil {
			t.Fatal(err)
		}
	}
	_, defs := read(t, queryFunc(d, txn.QueryLimits{}), false)
	if want := "c: [uid] @reverse .\ntype All {\n  c\n  ~c\n}\ntype None {\n}\n"; defs != want {
		t.Errorf("got\n%s\nwant\n%s", defs, want)
	}
	if err := embedded.ForTest(t).Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: defs}); err != nil {
		t.Error(err)
	}
}

// If a page exceeds a limit of the server, a smaller one is read instead. One graph node has so many values that only a page of its own is
// small enough.
func TestLargeNode(t *testing.T) {
	var nquads strings.Builder
	for i := range 2100 {
		fmt.Fprintf(&nquads, "<%#x> <nick> \"a\" .\n", i+1)
	}
	for i := range 100 {
		fmt.Fprintf(&nquads, "<0x800> <nick> \"%d\" .\n", i)
	}
	db := load(t, "nick: [string] .", &api.Mutation{SetNquads: []byte(nquads.String())})
	refused := 0
	limited := func(ctx context.Context, text string, maxBytes int) ([]byte, error) {
		raw, err := db(ctx, text, maxBytes)
		if bytes.Count(raw, []byte(`"uid"`)) > 1 && bytes.Contains(raw, []byte(`"99"`)) {
			refused++
			return nil, fault.New(fault.Exhausted, "the response is too large")
		}
		return raw, err
	}
	if data, _ := read(t, limited, false); strings.Count(data, "\n") != 2200 || refused == 0 {
		t.Errorf("%d N-Quads, %d refused pages", strings.Count(data, "\n"), refused)
	}
}

// A query is repeated if the server is unavailable. If the server is overloaded or the page exceeds a limit, smaller pages follow, of which
// the smallest is repeated. Only a failure that lasts ends the conversion.
func TestFailingQueries(t *testing.T) {
	for _, c := range []struct {
		name            string
		err             error
		failures        int // of queries for data
		pages, attempts int // different pages, and queries
		isPermanent     bool
	}{
		{"overload", fault.New(fault.Exhausted, "429 Too Many Requests: overloaded"), 20, 10, 21, false},
		{"restart", fault.New(fault.Unavailable, "no leader"), 20, 1, 21, false},
		{"limit", fault.New(fault.Exhausted, "the response is too large"), 1000, 10, 40, true},
		{"permission", fault.New(fault.Denied, "refused"), 1000, 1, 1, true},
		{"old snapshot", fault.New(fault.Aborted, "too old"), 1000, 1, 1, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			attempts, pages := 0, map[string]bool{}
			_, err := convert.Dgraph(t.Context(), func(_ context.Context, text string, _ int) ([]byte, error) {
				if strings.HasPrefix(text, "schema") {
					return []byte(`{"schema":[{"predicate":"name","type":"string"}]}`), nil
				}
				pages[text] = true
				if attempts++; attempts <= c.failures {
					return nil, c.err
				}
				return []byte(`{"q":[]}`), nil
			}, convert.NewOutput(new(bytes.Buffer)))
			if errors.Is(err, c.err) != c.isPermanent || attempts != c.attempts || len(pages) != c.pages {
				t.Errorf("%s: %v after %d attempts with %d pages", c.name, err, attempts, len(pages))
			}
		})
	}
}

// A graph node whose edges exceed a limit of the server is read in several pages.
func TestManyEdges(t *testing.T) {
	var nquads strings.Builder
	for i := range 1000 {
		fmt.Fprintf(&nquads, "<0x1> <friend> <%#x> (since=%d) .\n<%#x> <friend> <0x1> .\n", i+2, i, i+2)
	}
	data := &api.Mutation{SetNquads: []byte(nquads.String())}
	want, _ := read(t, load(t, "friend: [uid] .", data), false)
	db := loadWithLimits(t, "friend: [uid] .", data, txn.QueryLimits{Edges: 300})
	if got, _ := read(t, db, false); got != want || strings.Count(want, "\n") != 2000 {
		t.Errorf("%d N-Quads instead of %d", strings.Count(got, "\n"), strings.Count(want, "\n"))
	}
	objects, _ := read(t, db, true)
	if got, _ := read(t, load(t, "friend: [uid] .", &api.Mutation{SetJson: []byte(objects)}), false); got != want {
		t.Errorf("%d N-Quads instead of %d from JSON", strings.Count(got, "\n"), strings.Count(want, "\n"))
	}
}

// A graph node whose values exceed the limits of the server for a response and for memory is read in several pages.
func TestManyValues(t *testing.T) {
	var nquads strings.Builder
	for i := range 1000 {
		fmt.Fprintf(&nquads, "<0x2> <nick> \"%01000d\" (n=%d) .\n", i, i)
	}
	data := &api.Mutation{SetNquads: []byte(nquads.String() + "<0x1> <nick> \"a\" .\n<0x3> <nick> \"b\" .")}
	want, _ := read(t, load(t, "nick: [string] .", data), false)
	db := loadWithLimits(t, "nick: [string] .", data, txn.QueryLimits{ResponseBytes: 200_000, MemoryBytes: 600_000})
	if got, _ := read(t, db, false); got != want || strings.Count(want, "\n") != 1002 {
		t.Errorf("%d N-Quads instead of %d", strings.Count(got, "\n"), strings.Count(want, "\n"))
	}
	objects, _ := read(t, db, true)
	if got, _ := read(t, load(t, "nick: [string] .", &api.Mutation{SetJson: []byte(objects)}), false); got != want {
		t.Errorf("%d N-Quads instead of %d from JSON", strings.Count(got, "\n"), strings.Count(want, "\n"))
	}
}
