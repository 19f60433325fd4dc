package server_test

import (
	"slices"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// An export fails if data of its snapshot was dropped, even if the predicate was created again. Other changes of the schema do not matter.
func TestDropDuringExport(t *testing.T) {
	const defs = "name: string .\nage: int ."
	d := embedded.ForTest(t)
	alter := func(op *api.Operation) {
		t.Helper()
		if err := d.Executor().Alter(t.Context(), access.System(0), op); err != nil {
			t.Fatal(err)
		}
	}
	source := server.ExportSource(d.Server())
	for _, c := range []struct {
		name   string
		change *api.Operation
		want   fault.Class
	}{
		{"index", &api.Operation{Schema: "name: string @index(exact) ."}, 0},
		{"drop of a predicate", &api.Operation{DropAttr: "name"}, fault.Aborted},
		{"drop of all data", &api.Operation{DropOp: api.Operation_DATA}, fault.Aborted},
		{"drop of everything", &api.Operation{DropAll: true}, fault.Aborted},
	} {
		alter(&api.Operation{Schema: defs})
		if _, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{
			CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`_:a <name> "Ada" .`)}},
		}, txn.Options{}); err != nil {
			t.Fatal(err)
		}
		_, ts, err := source.Query(t.Context(), 0, "schema {}", 0, 0)
		if err != nil {
			t.Fatal(err)
		}
		alter(c.change)
		for _, state := range []string{"changed", "created again"} {
			if json, _, err := source.Query(t.Context(), 0, "{ q(func: has(name)) { name } }", ts, 0); (err != nil) != (c.want != 0) || fault.ClassOf(err) != c.want {
				t.Errorf("%s, %s: %s, %v", c.name, state, json, err)
			}
			alter(&api.Operation{Schema: defs})
		}
	}
}

// The followers of killed exports are removed when this node starts or exports again, also those of nodes that have left the cluster.
func TestReleaseExports(t *testing.T) {
	d := embedded.ForTest(t)
	source, zero := server.ExportSource(d.Server()), server.ZeroOf(d.Server())
	followers := func() (names []string) {
		st, err := zero.State(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range st.Followers {
			names = append(names, f.Name)
		}
		return names
	}
	if err := source.Retain(t.Context()); err != nil {
		t.Fatal(err)
	}
	own := followers()
	for _, name := range []string{"dragg.export.99", "export-99"} {
		if _, err := zero.SetFollower(t.Context(), &pb.FollowerChange{Follower: &pb.Follower{Name: name}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := source.Retain(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := followers(); len(own) != 1 || !slices.Equal(got, append(own, "export-99")) {
		t.Errorf("during the second export: %q", got)
	}
	if err := server.BackupsOf(d.Server()).ReleaseExports(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := followers(); !slices.Equal(got, []string{"export-99"}) {
		t.Errorf("after a restart: %q", got)
	}
	for range 2 { // the second call finds no follower
		source.Release(t.Context())
	}
}
