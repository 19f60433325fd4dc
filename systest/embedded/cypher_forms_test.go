package embedded

import (
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/internal/simtime"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// While a node runs a version that cannot read the stored forms of Cypher, each way to the first of them is refused, and nothing else.
func TestCypherFormsNeedNewNodes(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		d := ForTest(t)
		c := tester{T: t, alpha: d.Executor(), sender: access.System(0)}
		report := func(format uint32) {
			if err := d.Zero().Report(t.Context(), &pb.GroupReport{Group: 1, Leader: 1, LogFormat: format}); err != nil {
				t.Fatal(err)
			}
		}
		set := func(quads string) error {
			_, err := c.try(&api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(quads)}}})
			return err
		}
		const refusal = "upgrade and start all nodes"
		definitions := []string{"v: any .", "type T @named(i: range(n)) { n }"}
		writes := []string{
			`<1> <knows> <2> (on="2024-02-29"^^<dragg:date>) .`, `<1> <knows> <2> (w="NaN"^^<dragg:float>) .`, `<1> <new> "[1]"^^<dragg:list> .`,
			"<1> <dgraph.from.knows> <3> (dgraph.end=2) .\n<2> <dgraph.to.knows> <3> (dgraph.start=1) .",
		}
		c.alter("knows: [uid] .\nn: int @index(int) .")
		report(fsm.CypherFormat - 1)
		for _, text := range definitions {
			c.wantError(c.tryAlter(text), refusal)
		}
		for _, quads := range writes {
			c.wantError(set(quads), refusal)
		}
		c.alter("type T { n }")
		if err := set("<1> <knows> <2> (w=1.5, on=2024-02-29) .\n<1> <other> \"1\" .\n"); err != nil || d.Schema().HasCypherForms() {
			t.Fatalf("a write without the new forms: %v, or it has defined one", err)
		}

		report(fsm.CypherFormat)
		if err := set(writes[0]); err != nil || !d.Schema().HasCypherForms() {
			t.Fatalf("the first facet of a new type: %v, or the schema does not show it", err)
		}
		report(0) // later ones do not wait for a node that is down
		for _, text := range definitions {
			c.alter(text)
		}
		for _, quads := range writes {
			if err := set(quads); err != nil {
				t.Error(err)
			}
		}
	})
}
