//go:build systest

package bench

import (
	"context"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/systest"
)

// layout is an arrangement of processes. Without Zeros, it is the single process of dragg up.
type layout struct {
	name string
	size systest.Size
}

var (
	oneProcess  = layout{name: "one_process"}
	threeGroups = layout{"three_groups", systest.Size{Zeros: 1, Alphas: 3, Replicas: 1}}
	replicated  = layout{"replicated", systest.Size{Zeros: 3, Alphas: 3, Replicas: 3}}
)

// deployment is a running layout.
type deployment struct {
	alphas  []*systest.Dragg
	cluster *systest.Cluster // nil for one process
}

// onLayouts runs a sub-benchmark for each layout, with a new database that has the schema.
func onLayouts(b *testing.B, schema string, layouts []layout, run func(b *testing.B, d deployment)) {
	b.Helper()
	for _, l := range layouts {
		b.Run(l.name, func(b *testing.B) {
			d := deploy(b, l)
			must(b, d.clients(b, 1)[0].Alter(context.Background(), &api.Operation{Schema: schema}))
			if l == threeGroups {
				d.checkSpread(b)
			}
			run(b, d)
		})
	}
}

func deploy(b *testing.B, l layout) deployment {
	b.Helper()
	if l == oneProcess {
		return deployment{alphas: []*systest.Dragg{start(b)}}
	}
	d := deployment{cluster: startCluster(b, l.size.Zeros, l.size.Alphas, l.size.Replicas)}
	if l.size.Replicas > 1 {
		await(b, "the replicas are voters", func() bool { return voters(b, d.cluster) == l.size.Replicas })
	}
	for _, n := range d.cluster.Alphas {
		d.alphas = append(d.alphas, n.Dragg)
	}
	return d
}

// clients returns n clients that are distributed evenly among the Alphas.
func (d deployment) clients(b *testing.B, n int) (out []*systest.Client) {
	b.Helper()
	for i := range n {
		out = append(out, clients(b, d.alphas[i%len(d.alphas)], 1)...)
	}
	return out
}

// checkSpread fails unless every group has a predicate of the schema, because the benchmark would then measure fewer groups.
func (d deployment) checkSpread(b *testing.B) {
	b.Helper()
	st, err := d.cluster.Zero().State(context.Background())
	must(b, err)
	groups := map[uint32]bool{}
	for _, t := range st.Tablets {
		if !strings.HasPrefix(t.Predicate, "dgraph.") {
			groups[t.Group] = true
		}
	}
	if len(groups) != len(d.alphas) {
		b.Fatalf("the predicates are in %d groups, want %d", len(groups), len(d.alphas))
	}
}
