//go:build systest

package systest

import (
	"context"
	"fmt"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/netfault"
)

// An Alpha that does not receive Zero's response to a drop repeats the request. The drop must take effect only once, so data
// written in the meantime remains.
func TestRepeatedDropTakesEffectOnce(t *testing.T) {
	c, clients := startMeshCluster(t, Size{Zeros: 1, Alphas: 2, Replicas: 1})
	ctx := guarded(t)
	name := servedBy(ctx, t, c, clients, c.Alphas[1]) // the first Alpha cannot write while it is isolated
	set := fmt.Sprintf("<0x1> <%s> %%q .", name)
	read := func() string {
		r, err := clients[1].API.Query(ctx, &api.Request{Query: fmt.Sprintf(`{ q(func: uid(0x1)) { %s } }`, name), ReadOnly: true})
		return fmt.Sprint(string(r.GetJson()), err)
	}
	await.Until(t, "old data", func() error { return insert(ctx, clients[1], fmt.Sprintf(set, "old")) })
	c.Mesh.Set("zero1", "alpha1", netfault.Condition{Cut: true}) // requests arrive, but responses do not
	done := make(chan error, 1)
	go func() { done <- clients[0].Alter(ctx, &api.Operation{DropOp: api.Operation_DATA}) }()
	await.Until(t, "the drop", func() error {
		if got := read(); got != `{"q":[]}<nil>` {
			return fmt.Errorf("unexpected data: %s", got)
		}
		return nil
	})
	await.Until(t, "new data", func() error { return insert(ctx, clients[1], fmt.Sprintf(set, "new")) })
	c.Mesh.Heal()
	if err := <-done; err != nil {
		t.Error(err)
	}
	if got, want := read(), `{"q":[{"`+name+`":"new"}]}<nil>`; got != want {
		t.Errorf("after the repeated request: got %s, want %s", got, want)
	}
}

// servedBy creates predicates until the given Alpha serves one of them, and returns its name. It leases the uids up to 100.
func servedBy(ctx context.Context, t *testing.T, c *Cluster, clients []*Client, a *Node) string {
	t.Helper()
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	for i := range 10 {
		name := fmt.Sprintf("p%d", i)
		await.Until(t, "a schema", func() error { return clients[0].Alter(ctx, &api.Operation{Schema: name + ": string ."}) })
		m, err := c.Zeros[0].membership(ctx)
		if err != nil {
			t.Fatal(err)
		}
		for _, g := range m.Groups {
			for _, member := range g.Members {
				if member.Addr == c.advertised(a, 7080) && g.Tablets[name] != nil {
					return name
				}
			}
		}
	}
	t.Fatal("no predicate was assigned to the Alpha")
	return ""
}
