//go:build systest

package systest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
)

// startCluster starts a cluster and returns a client for each Alpha. All end with the test.
func startCluster(t *testing.T, zeros, alphas, replicas int, env ...string) (*Cluster, []*Client) {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewCluster(bin, t.TempDir(), zeros, alphas, replicas)
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range c.Nodes() {
		n.Env = env
	}
	return c, runCluster(t, c)
}

// keepHistory is the environment of nodes that can be queried as of any moment of a test.
const keepHistory = "DRAGG_HISTORY=1h"

// runCluster starts a prepared cluster and returns a client for each Alpha. All end with the test.
func runCluster(t *testing.T, c *Cluster) (clients []*Client) {
	t.Helper()
	endCluster(t, c)
	ctx := guarded(t)
	if err := c.Run(ctx); err != nil {
		t.Fatal(err)
	}
	for _, n := range c.Alphas {
		clients = append(clients, connect(t, n.Dragg))
	}
	return clients
}

// endCluster kills a cluster at the end of the test. If the test failed, it logs the last output of each node.
func endCluster(t *testing.T, c *Cluster) {
	t.Helper()
	t.Cleanup(func() {
		if err := c.Kill(); err != nil {
			t.Error(err)
		}
		for _, n := range c.Nodes() {
			if strings.Contains(n.Log(), "panic") {
				t.Errorf("%s panicked", n.Name)
			}
			if t.Failed() {
				lines := strings.Split(n.Log(), "\n")
				t.Logf("%s:\n%s", n.Name, strings.Join(lines[max(0, len(lines)-25):], "\n"))
			}
		}
	})
}

// A write to new predicates succeeds on every replica, and all other replicas can read it.
func TestNewPredicatesAnywhere(t *testing.T) {
	c, clients := startCluster(t, 1, 4, 2)
	ctx := guarded(t)
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	for i := range 40 {
		text := fmt.Sprintf("<0x1> <a%d> \"x\" .\n<0x1> <b%d> <0x2> .\n<0x1> <c%d> \"1\" .\n", i, i, i)
		at := clients[i%len(clients)]
		if _, err := at.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(text), CommitNow: true}); err != nil {
			t.Errorf("at %s: %v", c.Alphas[i%len(clients)].Name, err)
			continue
		}
		for j, other := range clients {
			q := fmt.Sprintf(`{ q(func: has(a%d)) { a%d b%d { uid } c%d } }`, i, i, i, i)
			want := fmt.Sprintf(`{"q":[{"a%d":"x","b%d":[{"uid":"0x2"}],"c%d":"1"}]}`, i, i, i)
			r, err := other.NewReadOnlyTxn().Query(ctx, q)
			if err != nil || string(r.Json) != want {
				t.Errorf("at %s: %s %v", c.Alphas[j].Name, r.GetJson(), err)
			}
		}
	}
}
