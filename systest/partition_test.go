//go:build systest

package systest

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/netfault"
)

// startMeshCluster starts a cluster with a simulated network, and returns a client for each Alpha. All end with the test.
func startMeshCluster(t *testing.T, size Size) (*Cluster, []*Client) {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewMeshCluster(t.Context(), bin, t.TempDir(), size)
	if err != nil {
		t.Fatal(err)
	}
	return c, runCluster(t, c)
}

// insertName writes a graph node with a name. The timeout is one second.
func insertName(ctx context.Context, c *Client, name string) error {
	return insert(ctx, c, fmt.Sprintf("_:n <name> %q .", name))
}

// insert commits N-Quads. The timeout is one second.
func insert(ctx context.Context, c *Client, nquads string) error {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, err := c.API.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(nquads)}}, CommitNow: true})
	return err
}

// All traffic between nodes uses the simulated network. An isolated replica commits no writes, while the others continue, and
// it catches up afterwards. The test cuts all links, and then the links of one Alpha in each direction.
func TestPartitionedAlpha(t *testing.T) {
	t.Parallel() // the test mostly waits
	c, clients := startMeshCluster(t, Size{Zeros: 3, Alphas: 3, Replicas: 3})
	ctx := guarded(t)
	if err := clients[0].Alter(ctx, &api.Operation{Schema: "name: string @index(exact) ."}); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "three voters", func() bool { return metric(c.Alphas[0], `dragg_raft_members{group="1",role="voter"}`) == 3 })
	write := func(at int, name string) {
		t.Helper()
		await.Until(t, "a write at "+c.Alphas[at].Name, func() error { return insertName(ctx, clients[at], name) })
	}
	write(1, "before")
	nodes := c.Nodes()
	for _, a := range nodes {
		for _, b := range nodes {
			c.Mesh.Set(a.Name, b.Name, netfault.Condition{Cut: true})
		}
	}
	for i, client := range clients {
		if err := insertName(ctx, client, "alone"); err == nil {
			t.Errorf("%s committed a write although it reaches no other node", c.Alphas[i].Name)
		}
	}
	c.Mesh.Heal()
	write(2, "after")
	for _, outwards := range []bool{true, false} {
		for _, n := range nodes {
			if from, to := "alpha1", n.Name; outwards {
				c.Mesh.Set(from, to, netfault.Condition{Cut: true})
			} else {
				c.Mesh.Set(to, from, netfault.Condition{Cut: true})
			}
		}
		write(1, fmt.Sprint("one way ", outwards))
		if err := insertName(ctx, clients[0], "cut off"); err == nil {
			t.Errorf("alpha1 committed a write although it is isolated, outwards: %v", outwards)
		}
		c.Mesh.Heal()
		write(0, fmt.Sprint("healed ", outwards))
	}
	if n := c.Mesh.Carried(); n < len(nodes) {
		t.Errorf("only %d connections between %d nodes used the simulated network", n, len(nodes))
	}
}

// reachability returns for each node a string with one digit per node: 1 if the two nodes can reach each other, else 0.
func reachability(c *Cluster) map[string]string {
	out := map[string]string{}
	for _, a := range c.Nodes() {
		for _, b := range c.Nodes() {
			there, back := c.Mesh.Get(a.Name, b.Name), c.Mesh.Get(b.Name, a.Name)
			if there.Cut || there.Refuse || back.Cut || back.Refuse {
				out[a.Name] += "0"
			} else {
				out[a.Name] += "1"
			}
		}
	}
	return out
}

// Each kind of partition has the expected topology. The nodes of the cluster are not running.
func TestShapes(t *testing.T) {
	c, err := NewMeshCluster(t.Context(), "none", t.TempDir(), Size{Zeros: 3, Alphas: 6, Replicas: 3})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Kill()
	n := NewNemesis(c, nil, 1)
	n.roles = roles{group: map[string]string{}, leaders: []*Node{c.Zeros[0], c.Alphas[0], c.Alphas[3]}}
	for i, node := range c.Nodes() {
		n.roles.group[node.Name] = fmt.Sprint(i / 3)
	}
	count := map[string]int{}
	for range 400 {
		shape := n.partition()
		sees := reachability(c)
		different := map[string]bool{}
		least, most := 9, 0
		for _, set := range sees {
			different[set] = true
			least, most = min(least, strings.Count(set, "1")), max(most, strings.Count(set, "1"))
		}
		c.Mesh.Heal()
		kind := strings.Fields(strings.TrimPrefix(shape, "leading "))
		what := kind[0]
		if what == "zero" || what == "alpha" {
			what = kind[1]
		}
		count[what]++
		ok := map[string]bool{
			"halves":   len(different) == 2 && least == 4 && most == 5 || strings.HasSuffix(shape, "slow") && least == 9,
			"ring":     len(different) == 9 && least == 5 && most == 5,
			"one":      len(different) == 2 && least == 1 && most == 8,
			"isolated": len(different) == 2 && least == 1 && most == 8,
			"minority": len(different) == 2 && least == 3 && most == 6,
			"bridge":   len(different) == 3 && least == 6 && most == 9,
		}
		if !ok[what] {
			t.Errorf("%s: %v", shape, sees)
		}
	}
	if len(count) != 6 {
		t.Errorf("kinds of partitions: %v, want 6", count)
	}
}

// An Alpha that cannot reach the leader of another group, but can reach other members, can still write to that group. The test cuts
// the link between each Alpha and the leader of the other group, and writes to both groups in one transaction.
func TestWritesWithoutTheOtherLeader(t *testing.T) {
	t.Parallel()
	c, clients := startMeshCluster(t, Size{Zeros: 1, Alphas: 6, Replicas: 3})
	ctx := guarded(t)
	for i := range 4 { // both groups get some of the predicates
		if err := clients[0].Alter(ctx, &api.Operation{Schema: fmt.Sprintf("p%d: string .", i)}); err != nil {
			t.Fatal(err)
		}
	}
	write := func(at int) error {
		return insert(ctx, clients[at], "_:n <p0> \"x\" .\n_:n <p1> \"x\" .\n_:n <p2> \"x\" .\n_:n <p3> \"x\" .")
	}
	for i := range clients {
		await.Until(t, "a write at "+c.Alphas[i].Name, func() error { return write(i) })
	}
	await.Until(t, "every group to have a leader", func() bool { return len(c.roles(ctx).leaders) == 3 })
	r := c.roles(ctx)
	cut := 0
	for i, n := range c.Alphas {
		for _, l := range r.leaders {
			if r.group[l.Name] == r.group[n.Name] || r.group[l.Name] == "" || strings.HasPrefix(l.Name, "zero") {
				continue
			}
			c.Mesh.Set(n.Name, l.Name, netfault.Condition{Refuse: true})
			c.Mesh.Set(l.Name, n.Name, netfault.Condition{Refuse: true})
			cut++
			await.Until(t, fmt.Sprintf("a write at %s, which does not reach %s", n.Name, l.Name), func() error { return write(i) })
			c.Mesh.Heal()
		}
	}
	if cut != 6 {
		t.Errorf("%d links were cut, want 6", cut)
	}
}
