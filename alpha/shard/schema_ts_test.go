package shard

import (
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/storage/memkv"
)

// An Alpha converts values with the schema that it knows. If the definition changes before the prewrite, a value may no longer fit.
func TestValueOfOlderDefinition(t *testing.T) {
	for _, c := range []struct {
		before, after string
		value         types.Value
		lang          string
		fits          bool
	}{
		{before: "string", after: "int", value: types.OfString("word")},
		{before: "string", after: "int", value: types.OfString("7"), fits: true},
		{before: "float", after: "int", value: types.OfFloat(2.7)},
		{before: "int", after: "string", value: types.OfInt(7), fits: true},
		{before: "string @lang", after: "string", value: types.OfString("Wort"), lang: "de"},
		{before: "string", after: "password", value: types.OfString("secret")},
	} {
		r := newRig(t, memkv.New(memkv.Config{}), "other: int .\np: "+c.before+" .")
		knownTs := r.do("1 other 1")
		r.do("1 other 2") // a schema change has the timestamp of the last commit here
		r.alter("p: " + c.after + " .")
		edge := graph.Edge{Op: graph.Set, Subject: 1, Predicate: graph.Pred("p"), Value: c.value, Lang: c.lang}
		_, err := r.s.Prewrite(t.Context(), PrewriteRequest{StartTs: r.begin(), SchemaTs: knownTs, Steps: [][]graph.Edge{{edge}}})
		if c.fits && err != nil || !c.fits && fault.ClassOf(err) != fault.Aborted {
			t.Errorf("%s, then %s, value %s: got the error %v; fits: %v", c.before, c.after, c.value, err, c.fits)
		}
	}
}
