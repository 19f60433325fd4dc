package command

import (
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/graph"
)

// Each namespace of an export arrives in the one that --namespaces pairs it with, and the others nowhere.
func TestLoadNamespacePairs(t *testing.T) {
	g := startGuarded(t)
	file := tempFileWith(t, "g01.rdf", "<0x101> <name> \"Ann\" <0x0> .\n<0x102> <name> \"Bob\" <0x2> .\n<0x103> <name> \"Cid\" <0x3> .\n")
	g.run(t, "groot", 0, "live", "-f", file, "--namespaces", "0=0,2=1")
	for ns, name := range map[graph.Namespace]string{0: "Ann", 1: "Bob"} {
		if got := g.execute(t, ns, &api.Request{Query: "{ q(func: has(name)) { name } }"}); got != `{"q":[{"name":"`+name+`"}]}` {
			t.Errorf("namespace %d: %s", ns, got)
		}
	}
}

// A user who may write but not change the schema imports all rows. New predicates get the types of their values, and no index.
func TestImportWithoutSchemaPermission(t *testing.T) {
	g := startGuarded(t)
	rita := g.token(t, "rita", 0)
	if got := g.post(t, rita, "/alter", "", "price: int ."); !strings.Contains(got, "unauthorized") {
		t.Fatalf("a schema change: %s", got)
	}
	if got := g.post(t, rita, "/import?name=goods.csv", "", "id,price\na,5\nb,4.75\n"); !strings.Contains(got, `{"summary":{"loaded":2,`) {
		t.Fatal(got)
	}
	for query, want := range map[string]string{
		"{ q(func: has(price), orderasc: price) { id price } }": `{"q":[{"id":"b","price":4.75},{"id":"a","price":5}]}`,
		"schema(pred: [id, price]) { type index }":              `{"schema":[{"predicate":"id","type":"string"},{"predicate":"price","type":"float"}]}`,
	} {
		if got := g.execute(t, 0, &api.Request{Query: query}); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
