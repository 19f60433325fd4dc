package reference

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/internal/seed"
	"dragg/systest/embedded"
)

// inLayouts runs a test on n graphs with a single Alpha. It repeats it on fewer graphs with an Alpha that forwards all requests to another
// group, and with one whose predicates are spread over three groups.
func inLayouts(t *testing.T, cfg alpha.Config, n int, test func(t *testing.T, s *server, graphs uint64)) {
	t.Run("one group", func(t *testing.T) { test(t, prepare(t, embedded.ForTestWith(t, cfg), cfg), uint64(n)) })
	inGroups := func(name string, groups int, choose func() uint32) {
		t.Run(name, func(t *testing.T) {
			g, chosen := embedded.GroupsForTest(t, cfg, groups, nil), map[string]uint32{}
			s := prepare(t, g.Database, cfg)
			g.Place(t, func(predicate string) uint32 {
				if chosen[predicate] == 0 {
					chosen[predicate] = choose()
				}
				return chosen[predicate]
			})
			test(t, s, uint64(max(n/5, 1)))
		})
	}
	rnd := rand.New(rand.NewPCG(seed.Of(t), 9))
	inGroups("other group", 2, func() uint32 { return 2 })
	inGroups("three groups", 3, func() uint32 { return 1 + rnd.Uint32N(3) })
}

// withAccess returns the settings of an Alpha with access control.
func withAccess(t *testing.T) alpha.Config {
	t.Helper()
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	return alpha.Config{Access: true, RootPasswordFile: file}
}

// prepare adds the schema to a new database.
func prepare(t *testing.T, d *embedded.Database, cfg alpha.Config) *server {
	t.Helper()
	if _, err := d.Lease(t.Context(), 1000); err != nil {
		t.Fatal(err)
	}
	if err := d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: schema()}); err != nil {
		t.Fatal(err)
	}
	s := &server{t: t, d: d, sender: access.Client("")}
	if cfg.Access {
		s.sender = access.System(0)
	}
	return s
}
