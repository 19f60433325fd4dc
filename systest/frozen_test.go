//go:build systest

package systest

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/sync/errgroup"

	"dragg/internal/await"
	"dragg/internal/netfault"
)

// If a leader freezes or becomes unreachable without closing its connections, the other nodes continue with a new leader.
// The test pauses and then isolates a leader of each kind. Every other Alpha must then commit a write, and serve a read
// without a retry.
func TestUnresponsiveLeader(t *testing.T) {
	t.Parallel() // the test mostly waits
	c, clients := startMeshCluster(t, Size{Zeros: 3, Alphas: 6, Replicas: 3})
	ctx := guarded(t)
	for _, line := range []string{"name: string @index(exact) .", "title: string @index(exact) ."} { // one in each group
		if err := clients[0].Alter(ctx, &api.Operation{Schema: line}); err != nil {
			t.Fatal(err)
		}
	}
	well := func(excluded *Node) {
		t.Helper()
		var all errgroup.Group
		for i, n := range c.Alphas {
			if n != excluded {
				all.Go(func() error { return writeAndRead(ctx, clients[i]) })
			}
		}
		if err := all.Wait(); err != nil {
			t.Fatal(err)
		}
	}
	well(nil)
	for _, kind := range []string{"zero", "alpha"} {
		for _, how := range []string{"paused", "cut off"} {
			leader := c.leading(ctx, t, kind)
			heal := leader.Resume
			if how == "paused" {
				if err := leader.Pause(); err != nil {
					t.Fatal(err)
				}
			} else {
				for _, n := range c.Nodes() {
					c.Mesh.Set(n.Name, leader.Name, netfault.Condition{Cut: true})
					c.Mesh.Set(leader.Name, n.Name, netfault.Condition{Cut: true})
				}
				heal = func() error { c.Mesh.Heal(); return nil }
			}
			start := time.Now()
			well(leader)
			t.Logf("leading %s %s: requests succeeded again after %v", kind, how, time.Since(start).Round(time.Millisecond))
			if err := heal(); err != nil {
				t.Fatal(err)
			}
			well(nil)
		}
	}
}

// writeAndRead retries a write to both groups until it succeeds, and then reads from both groups once.
func writeAndRead(ctx context.Context, c *Client) error {
	if err := await.Poll("a write", func() error { return insert(ctx, c, "_:n <name> \"x\" .\n_:n <title> \"x\" .") }); err != nil {
		return err
	}
	_, err := c.NewReadOnlyTxn().Query(ctx, `{ q(func: has(name), first: 1) { name } r(func: has(title)) { title } }`)
	return err
}

// leading waits until the Zeros or Alphas have a leader, and returns it.
func (c *Cluster) leading(ctx context.Context, t *testing.T, kind string) (leader *Node) {
	t.Helper()
	await.Until(t, "a leading "+kind, func() error {
		r := c.roles(ctx)
		for _, n := range r.leaders {
			if r.title(n) == "leading "+kind {
				leader = n
				return nil
			}
		}
		return errors.New("no leader")
	})
	return leader
}
