package bulk

import (
	"bytes"
	"path/filepath"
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

// A further relationship is loaded into both companions, also if a batch has only its edge in the first one.
func TestFurtherRelationships(t *testing.T) {
	dir := t.TempDir()
	files := fstest.MapFS{"a.rdf": {Data: []byte(`<0x1> <T> <0x2> (i=1) .
<0x1> <dgraph.from.T> <0x3> (dgraph.end=2, i=2) .
<0x2> <dgraph.to.T> <0x3> (dgraph.start=1) .
`)}}
	err := Run(t.Context(), Config{
		Live: live.Config{Files: files, Paths: []string{"a.rdf"}, Batch: 1, Progress: new(bytes.Buffer)}, TempDir: dir, Workers: 1,
		Zero: zero.Config{Dir: filepath.Join(dir, "zero")}, Alpha: alpha.Config{Dir: filepath.Join(dir, "alpha")},
	})
	if err != nil {
		t.Fatal(err)
	}
	d, err := embedded.Start(t.Context(), dir, alpha.Config{Dir: filepath.Join(dir, "alpha")})
	if err != nil {
		t.Fatal(err)
	}
	const query = "{ q(func: uid(1, 2)) { from: count(<dgraph.from.T>) to: count(<dgraph.to.T>) } }"
	got, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{Query: query}, txn.Options{})
	if string(got.GetJson()) != `{"q":[{"from":1,"to":0},{"from":0,"to":1}]}` {
		t.Errorf("%s, %v", got.GetJson(), err)
	}
	if err := d.Close(); err != nil {
		t.Error(err)
	}
}
