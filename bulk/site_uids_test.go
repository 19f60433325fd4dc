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

// Clients can change the graph nodes of a site's export after the load, but no later ones of this range.
func TestUIDsOfSites(t *testing.T) {
	dir, files := t.TempDir(), fstest.MapFS{"a.json": {Data: []byte(`[{"uid":"0x20000000000005","name":"Ann"}]`)}}
	err := Run(t.Context(), Config{
		Live: live.Config{Files: files, Paths: []string{"a.json"}, Progress: new(bytes.Buffer)}, TempDir: dir, Workers: 1,
		Zero: zero.Config{Dir: filepath.Join(dir, "zero")}, Alpha: alpha.Config{Dir: filepath.Join(dir, "alpha")},
	})
	if err != nil {
		t.Fatal(err)
	}
	d, err := embedded.Start(t.Context(), dir, alpha.Config{})
	if err != nil {
		t.Fatal(err)
	}
	for uid, isWritable := range map[string]bool{"0x20000000000005": true, "0x20000000000006": false} {
		r := &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte("<" + uid + `> <name> "Anna" .`)}}}
		if _, err := d.Executor().Execute(t.Context(), access.System(0), r, txn.Options{}); (err == nil) != isWritable {
			t.Errorf("writing %s: error %v", uid, err)
		}
	}
	if err := d.Close(); err != nil {
		t.Error(err)
	}
}
