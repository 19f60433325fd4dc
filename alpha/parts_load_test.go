package alpha

import (
	"testing"
	"testing/fstest"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/load/live"
)

// A load finds graph nodes by their keys in all parts of a split predicate, with and without an index.
func TestUpsertPredicateInParts(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "indexed: string @index(exact) .\nplain: string .\nname: string .")
	n.leaseUIDs(t, 100)
	client := n.Server().Loader()
	for _, key := range []string{"indexed", "plain"} {
		n.split(t, key, 50)
		n.set(t, "<1> <"+key+"> \"a\" .\n<60> <"+key+"> \"b\" .")
		text := `{"` + key + `":"a","name":"a ` + key + `"}{"` + key + `":"b","name":"b ` + key + `"}{"` + key + `":"c"}`
		s, err := live.Run(t.Context(), live.Config{
			Files: fstest.MapFS{"a.json": {Data: []byte(text)}}, Paths: []string{"a.json"}, Reading: live.Reading{UpsertPredicate: key},
		}, client)
		if err != nil || s.Matched != 2 {
			t.Fatalf("%s: %s, %v", key, s, err)
		}
		r, err := client.Query(t.Context(), &api.Request{Query: "{ q(func: has(name)) { uid name } all(func: has(" + key + ")) { count(uid) } }"})
		want := `{"q":[{"uid":"0x1","name":"a ` + key + `"},{"uid":"0x3c","name":"b ` + key + `"}],"all":[{"count":3}]}`
		if got := string(r.GetJson()); got != want {
			t.Errorf("got %s, %v, want %s", got, err, want)
		}
	}
}
