//go:build systest

package bench

import (
	"context"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/protos/pb"
	"dragg/systest"
)

// layout is an arrangement of processes. Without Zeros, it is the single process of dragg up.
type layout struct {
	name string
	size systest.Size
}

var (
	oneProcess          = layout{name: "one_process"}
	threeGroups         = layout{"three_groups", systest.Size{Zeros: 1, Alphas: 3, Replicas: 1}}
	replicated          = layout{"replicated", systest.Size{Zeros: 3, Alphas: 3, Replicas: 3}}
	twoReplicatedGroups = layout{"two_replicated_groups", systest.Size{Zeros: 3, Alphas: 6, Replicas: 3}}
)

// deployment is a running layout.
type deployment struct {
	layout  layout
	alphas  []*systest.Dragg
	cluster *systest.Cluster // nil for one process
}

// onLayouts runs a sub-benchmark for each layout, with a new database that has the schema.
func onLayouts(b *testing.B, schema string, layouts []layout, run func(b *testing.B, d deployment)) {
	b.Helper()
	for _, l := range layouts {
		b.Run(l.name, func(b *testing.B) {
			d := deploy(b, l)
			d.define(b, schema)
			run(b, d)
		})
	}
}

func deploy(b *testing.B, l layout) deployment {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	return deployProgram(b, bin, l)
}

func deployProgram(b *testing.B, bin string, l layout) deployment {
	b.Helper()
	if l == oneProcess {
		return deployment{layout: l, alphas: []*systest.Dragg{startProgram(b, bin)}}
	}
	c, err := systest.NewCluster(bin, b.TempDir(), l.size.Zeros, l.size.Alphas, l.size.Replicas)
	must(b, err)
	return deployOn(b, l, runCluster(b, c))
}

// deployOnMesh is like deploy, for a cluster with a simulated network.
func deployOnMesh(b *testing.B, l layout) deployment {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	c, err := systest.NewMeshCluster(context.Background(), bin, b.TempDir(), l.size)
	must(b, err)
	return deployOn(b, l, runCluster(b, c))
}

func deployOn(b *testing.B, l layout, c *systest.Cluster) deployment {
	b.Helper()
	d := deployment{layout: l, cluster: c}
	if l.size.Replicas > 1 {
		await(b, "the replicas are voters", func() bool { return voters(b, d.cluster) == l.size.Replicas })
	}
	for _, n := range d.cluster.Alphas {
		d.alphas = append(d.alphas, n.Dragg)
	}
	return d
}

// define sets a schema, and gives its predicates to the groups in turn.
func (d deployment) define(b *testing.B, schema string) {
	b.Helper()
	must(b, d.clients(b, 1)[0].Alter(context.Background(), &api.Operation{Schema: schema}))
	if d.groups() > 1 {
		d.spread(b, schema)
	}
}

// clients returns n clients that are distributed evenly among the Alphas.
func (d deployment) clients(b *testing.B, n int) (out []*systest.Client) {
	b.Helper()
	for i := range n {
		out = append(out, clients(b, d.alphas[i%len(d.alphas)], 1)...)
	}
	return out
}

// groups returns the number of groups.
func (d deployment) groups() int { return max(1, d.layout.size.Alphas/max(1, d.layout.size.Replicas)) }

// servers returns all processes.
func (d deployment) servers() (all []*systest.Dragg) {
	if d.cluster == nil {
		return d.alphas
	}
	for _, n := range d.cluster.Nodes() {
		all = append(all, n.Dragg)
	}
	return all
}

// httpAddresses returns an address of each process.
func (d deployment) httpAddresses() (all []string) {
	for _, a := range d.alphas {
		all = append(all, a.HTTP())
	}
	if d.cluster != nil {
		for _, z := range d.cluster.Zeros {
			all = append(all, z.ZeroHTTP())
		}
	}
	return all
}

// spread gives the predicates of a schema to the groups in turn.
func (d deployment) spread(b *testing.B, schema string) {
	b.Helper()
	groups := map[string]uint32{}
	for line := range strings.Lines(strings.TrimSpace(schema)) {
		name, _, _ := strings.Cut(line, ":")
		groups[name] = uint32(1 + len(groups)%d.groups())
	}
	d.place(b, groups)
}

// place moves predicates to the given groups, and turns the rebalancer off, so that they stay there.
func (d deployment) place(b *testing.B, groups map[string]uint32) {
	b.Helper()
	d.setRebalancing(b, false)
	for name, group := range groups {
		if d.placement(b)[name] != group {
			_, err := d.cluster.Zero().Move(context.Background(), &pb.MoveStep{Predicate: name, Kind: pb.MoveKind_MOVE_BEGIN, To: group})
			must(b, err)
			await(b, name+" has moved", func() bool { return d.placement(b)[name] == group })
		}
	}
}

func (d deployment) setRebalancing(b *testing.B, on bool) {
	b.Helper()
	st, err := d.cluster.Zero().State(context.Background())
	must(b, err)
	st.Policy.Off = !on
	must(b, d.cluster.Zero().SetPolicy(context.Background(), st.Policy))
}

// placement returns the group of each predicate of the schema.
func (d deployment) placement(b *testing.B) map[string]uint32 {
	b.Helper()
	st, err := d.cluster.Zero().State(context.Background())
	must(b, err)
	groups := map[string]uint32{}
	for _, t := range st.Tablets {
		if !strings.HasPrefix(t.Predicate, "dgraph.") {
			groups[t.Predicate] = t.Group
		}
	}
	return groups
}
