package sitesim

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/topology"
	"dragg/internal/await"
	"dragg/internal/seed"
)

// Three sites add and delete the same values of many graph nodes, in several spellings, while links are cut and each site changes the type
// at its own pace. In the end, all sites are equal. They have each value that was never deleted.
func TestListsOfChangingTypesBecomeEqual(t *testing.T) {
	const nodes = 150
	definitions := []string{"p: [string] .", "p: [int] .", "p: [float] ."}
	for round := range uint64(seed.Rounds(1, 4)) {
		withSites(t, 3, nil, func(w *simulation) {
			rng := rand.New(rand.NewPCG(seed.Of(t), round))
			w.define(w.sites[0], definitions[0])
			w.settle()
			stage := map[*site]int{}
			for i := range 18 {
				s := w.sites[rng.IntN(3)]
				w.net.heal()
				w.isolate(w.sites[rng.IntN(3)])
				if i%3 == 2 && stage[s] < len(definitions)-1 {
					stage[s]++
					w.define(s, definitions[stage[s]])
				}
				var set, del strings.Builder
				for n := range nodes {
					// Each graph node has one spelling of each value, because a change of the type that joins two values is refused.
					quad := fmt.Sprintf("<%#x> <p> \"%0*d\" .\n", n+1, 1+n%2, 2+rng.IntN(2))
					fmt.Fprint([]*strings.Builder{&set, &del, {}}[rng.IntN(3)], quad)
				}
				fmt.Fprintf(&set, "<0x1> <p> \"%d\" .", 100+i)
				retry(w.T, "a write", func() (any, error) {
					m := &api.Mutation{SetNquads: []byte(set.String()), DelNquads: []byte(del.String())}
					return s.query(w.Context(), &api.Request{CommitNow: true, Mutations: []*api.Mutation{m}})
				})
				time.Sleep(time.Duration(rng.IntN(2)) * 2 * time.Second)
			}
			for _, s := range w.sites {
				w.define(s, definitions[len(definitions)-1])
			}
			w.net.heal()
			w.settle()
			w.awaitEqual()
			for _, s := range w.sites {
				await.Until(w.T, "the values at "+s.name(), func() error { return checkValues(w.Context(), s) })
			}
		})
	}
}

// checkValues returns an error unless graph node 1 has the values 100 to 117.
func checkValues(ctx context.Context, s *site) error {
	r, err := s.query(ctx, &api.Request{ReadOnly: true, Query: `{ q(func: uid(1)) { p } }`})
	for v := 100; err == nil && v < 118; v++ {
		if !strings.Contains(string(r.Json), fmt.Sprint(v)) {
			err = fmt.Errorf("%s lacks %d", r.Json, v)
		}
	}
	return err
}

// Each of two sites has many values that the other one lacks. They are exchanged if the list had another type, and otherwise reported.
func TestOnlyRetypedListsAreReconciled(t *testing.T) {
	withSites(t, 2, nil, func(w *simulation) {
		a, b := w.sites[0], w.sites[1]
		w.define(a, "retyped: [string] .\nsame: [int] .")
		w.settle()
		w.changeTopology(a, func(d *topology.Document) error { d.Stay = []string{"retyped", "same"}; return nil })
		await.Until(w.T, "the topology", func() bool { return len(b.state().Site.Topology.Stay) > 0 })
		for i, s := range w.sites {
			s.mayDiffer.Store(true)
			w.define(s, "retyped: [int] .")
			var quads strings.Builder
			for v := range 300 { // so many that some share a bucket
				fmt.Fprintf(&quads, "<%#x> <retyped> \"%d\" .\n<0x1> <same> \"%[2]d\" .\n", 1+v%3, 2*v+i)
			}
			w.commit(s, quads.String())
			written := s.state().Decided
			await.Until(w.T, "a window after the write", func() bool { return w.sites[1-i].follower(s).Site.GetReceived() >= written })
		}
		w.changeTopology(a, func(d *topology.Document) error { d.Stay = nil; return nil })
		both := twoSites{life: &life{simulation: w}}
		both.awaitResult(`{ q(func: uid(1, 2, 3)) { n: count(retyped) } }`, `[{"n":200},{"n":200},{"n":200}]`, a, b)
		await.Until(w.T, "the report", func() bool { return slices.Equal(a.follower(b).Site.GetDiffering(), []string{"same"}) })
		both.awaitResult(`{ q(func: uid(1)) { n: count(same) } }`, `[{"n":300}]`, a, b)
	})
}
