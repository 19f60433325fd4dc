package query

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/query/output"
	"dragg/query/plan"
	"dragg/schema"
	"dragg/systest/golden"
)

// sharedScripts are the scripts in systest/testdata that naiveRunner can run, by directory.
var sharedScripts = map[string][]string{
	"api": {
		"json-facets", "nquad-facets", "rdf", "response-shape",
	},
	"bugs": {
		"bugs-crash", "bugs-lang", "bugs-paging", "bugs-rdf", "bugs-shortest", "bugs-uid", "bugs-values",
	},
	"lang": {
		"aggregate", "algorithms", "between", "cascade", "count", "deep-wide", "empty-results", "eq-forms", "errors-parse",
		"expand-args", "facets-filter", "facets-select", "filters", "groupby-child", "groupby-root", "has", "inequality", "json-text",
		"lang", "lists", "math", "normalize", "numbers", "order", "paging-child", "paging-root", "params", "password", "rdf-response", "recurse",
		"reflex-fragments", "schema-query", "shape", "shortest", "shortest-k", "type-expand", "uid-uidin", "uid-vars", "value-vars", "var-order",
	},
}

// refusedByTablets are the queries of these scripts whose error comes from a real tablet.
var refusedByTablets = []string{
	`{ q(func: eq(count(release), 0)) { artist } }`,
	`{ q(func: between(note, "a", "b")) { item } }`,
}

// scripts returns the cases of the shared scripts, by the name of their file.
func scripts(t testing.TB) map[string][]golden.Case {
	t.Helper()
	var files []string
	for dir, names := range sharedScripts {
		for _, name := range names {
			files = append(files, filepath.Join("..", "systest", "testdata", dir, name+".txt"))
		}
	}
	cases := map[string][]golden.Case{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		cases[filepath.Base(file)] = golden.Parse(string(text))
	}
	return cases
}

// The queries of the scripts return the recorded responses. They use naiveRunner, so that failures concern the plan, the execution or
// the response. The system tests check the deviations from them.
func TestScripts(t *testing.T) {
	deviations, err := os.ReadFile(filepath.Join("..", "systest", "testdata", "deviations.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for name, cases := range scripts(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newNaiveRunner()
			for _, c := range cases {
				deviates := strings.Contains(string(deviations), fmt.Sprintf("/%s:%d ", name, c.Line))
				if got, ok := f.step(c); ok && !deviates && !golden.Match(c.Want, got) && !slices.Contains(refusedByTablets, c.Body) {
					t.Errorf("line %d: %s\n%s\nwant %s\ngot  %s", c.Line, c.Command, c.Body, c.Want, got)
				}
			}
		})
	}
}

// step runs one command. ok is false if it has no result to compare.
func (f *naiveRunner) step(st golden.Case) (got string, ok bool) {
	words := strings.Fields(st.Command)
	switch words[0] {
	case "schema":
		up, err := schema.Parse(st.Body)
		if err == nil {
			f.schema = f.schema.With(up)
		}
		return "", false
	case "set", "del", "setjson", "deljson":
		return "", f.change(words[0], st.Body) == nil && false
	case "query", "rdf":
		vars := map[string]string{}
		for _, kv := range words[1:] {
			k, v, _ := strings.Cut(kv, "=")
			vars[k] = v
		}
		out, err := f.query(st.Body, vars, words[0] == "rdf")
		if err != nil {
			return "error: " + err.Error(), true
		}
		return out, true
	}
	return "", false
}

func (f *naiveRunner) query(text string, vars map[string]string, rdf bool) (string, error) {
	doc, err := dql.Parse(text, vars)
	if err != nil {
		return "", err
	}
	plan, err := plan.Build(doc, f.schema)
	if err != nil {
		return "", err
	}
	res, err := Execute(context.Background(), plan, f, 1, Options{})
	if err != nil {
		return "", err
	}
	plan.Release() // release early, to detect results that still refer to the plan
	doc.Release()
	defer res.Release()
	if rdf {
		b, err := res.Output.AppendRDF(nil, output.Options{})
		lines := strings.Split(strings.TrimSpace(string(b)), "\n")
		slices.Sort(lines)
		return strings.Join(lines, "\n"), err
	}
	b, err := res.Output.AppendJSON(nil, output.Options{})
	return string(b), err
}

// change applies a mutation, with the features that the scripts need.
func (f *naiveRunner) change(kind, body string) error {
	var quads []nquad.Quad
	var err error
	blanks := 0
	switch kind {
	case "set", "del":
		quads, err = nquad.ReadRDF([]byte(body))
	case "setjson":
		quads, err = nquad.ReadJSON([]byte(body), func() string { blanks++; return strconv.Itoa(blanks) })
	default:
		quads, err = nquad.ReadJSONDelete([]byte(body))
	}
	if err != nil {
		return err
	}
	type change struct {
		pred graph.Predicate
		uid  graph.UID
		e    entry
		del  bool
		all  bool
	}
	var list []change
	for _, q := range quads {
		c := change{pred: graph.Pred(q.Predicate), all: q.IsStar()}
		if c.uid, err = nodeUID(q.Subject); err != nil {
			return err
		}
		c.del = kind == "del" || kind == "deljson"
		c.e = entry{lang: q.Lang, facets: q.Facets}
		def, known := f.schema.Predicate(c.pred)
		if !known {
			if c.del {
				continue
			}
			def = &schema.Predicate{Name: c.pred, Type: q.Value.Type(), List: q.Origin == nquad.FromArray}
			if !q.HasValue() {
				def.Type, def.List = types.UID, q.Origin != nquad.FromObject
			}
			f.schema = f.schema.With(schema.Update{Predicates: []*schema.Predicate{def}})
		}
		if q.HasValue() {
			if c.e.value, err = types.Convert(q.Value, def.Type); err != nil {
				return err
			}
		} else if !c.all {
			if c.e.to, err = nodeUID(q.Object); err != nil {
				return err
			}
		}
		if q.HasValue() == def.IsUID() && !c.all {
			return fmt.Errorf("value for a uid predicate or edge for a value predicate")
		}
		list = append(list, c)
	}
	for _, c := range list {
		switch {
		case !c.del:
			f.put(c.pred, c.uid, c.e)
		case c.all:
			f.drop(c.pred, c.uid, func(e entry) bool { return c.e.lang == "" || e.lang == c.e.lang })
		default:
			f.drop(c.pred, c.uid, func(e entry) bool {
				return e.to == c.e.to && e.lang == c.e.lang && (e.to != 0 || types.Equal(e.value, c.e.value))
			})
		}
	}
	return nil
}

func nodeUID(n nquad.Node) (graph.UID, error) {
	if n.Kind == nquad.Blank {
		return graph.UID(0x1000) + graph.UID(types.Fingerprint(types.OfString(n.Name))%0x1000), nil
	}
	u, err := strconv.ParseUint(n.Name, 0, 64)
	return graph.UID(u), err
}
