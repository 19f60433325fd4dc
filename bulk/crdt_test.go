package bulk

import (
	"bytes"
	"path/filepath"
	"regexp"
	"testing"
	"testing/fstest"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/load/live"
	"dragg/systest/embedded"
	"dragg/zero"
)

// Counters and sets get the state that sites exchange, as after a transaction, and later mutations continue from it.
func TestCRDTs(t *testing.T) {
	dir, files := t.TempDir(), fstest.MapFS{
		"schema": {Data: []byte("likes: int @index(int) @crdt(counter) .\nviews: int @crdt(gcounter) .\ntags: [string] @crdt(orset) .\nname: string .")},
		"a.rdf":  {Data: []byte("<0x1> <likes> \"3\" .\n<0x1> <likes> \"5\" .\n<0x1> <views> \"9\" .\n<0x1> <tags> \"a\" .\n<0x1> <name> \"Ann\" .\n")},
	}
	err := Run(t.Context(), Config{
		Live: live.Config{Files: files, Schema: "schema", Paths: []string{"a.rdf"}, Progress: new(bytes.Buffer)}, TempDir: dir, Workers: 1,
		Zero: zero.Config{Dir: filepath.Join(dir, "zero")}, Alpha: alpha.Config{Dir: filepath.Join(dir, "alpha")},
	})
	if err != nil {
		t.Fatal(err)
	}
	d, err := embedded.Start(t.Context(), dir, alpha.Config{Dir: filepath.Join(dir, "alpha")})
	if err != nil {
		t.Fatal(err)
	}
	const query = "{ q(func: eq(likes, 5)) { name likes views tags share: <dgraph.crdt.likes>@s0 added: <dgraph.crdt.tags> } }"
	want := regexp.MustCompile(`^{"q":\[{"name":"Ann","likes":5,"views":9,"tags":\["a"\],"share":5,"added":\["\w{16} a"\]}\]}$`)
	if got, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{Query: query}, txn.Options{}); !want.Match(got.GetJson()) {
		t.Errorf("%s, %v", got.GetJson(), err)
	}
	r := &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`<0x1> <views> "8" .`)}}}
	if _, err := d.Executor().Execute(t.Context(), access.System(0), r, txn.Options{}); err == nil {
		t.Error("a growing counter has decreased")
	}
	if err := d.Close(); err != nil {
		t.Error(err)
	}
}
