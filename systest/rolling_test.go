//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/internal/await"
)

// retryingClient is a client that retries failed requests on the next Alpha, as applications do.
type retryingClient struct {
	clients []*Client

	mu              sync.Mutex
	longest         time.Duration // guarded by mu; longest time from the first attempt to the success of a write; only logged
	successes       int           // guarded by mu; number of successful writes
	failures        int           // guarded by mu; number of failed attempts
	unknownOutcomes int           // guarded by mu; number of attempts with an unknown outcome
	lastErr         error         // guarded by mu; the last error with an unknown outcome
}

// write writes a value and retries until it succeeds or ctx ends.
func (p *retryingClient) write(ctx context.Context, n int) {
	start := time.Now()
	for at := n; ctx.Err() == nil; at++ {
		_, err := p.clients[at%len(p.clients)].API.Query(ctx, &api.Request{
			Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, "_:n <value> \"%d\" .", n)}}, CommitNow: true,
		})
		p.mu.Lock()
		if err == nil {
			p.successes++
			p.longest = max(p.longest, time.Since(start))
			p.mu.Unlock()
			return
		}
		p.failures++
		if code := status.Code(err); code != codes.Aborted && code != codes.Unavailable && ctx.Err() == nil {
			p.unknownOutcomes++
			p.lastErr = err
		}
		p.mu.Unlock()
		time.Sleep(5 * time.Millisecond)
	}
}

// acknowledged returns the number of successful writes.
func (p *retryingClient) acknowledged() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.successes
}

// A rolling upgrade from a release loses no data, and every rejected request succeeds when it is repeated. Each node is
// restarted under load. One Zero and one Alpha also return to the release before the others are upgraded.
func TestRollingUpgrade(t *testing.T) {
	t.Parallel() // the test mostly waits
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	for _, release := range UpgradedReleases() {
		t.Run(release, func(t *testing.T) { testRollingUpgrade(t, BinaryOf(release, bin), bin) })
	}
}

func testRollingUpgrade(t *testing.T, released, bin string) {
	c, err := NewCluster(released, t.TempDir(), 3, 3, 3)
	if err != nil {
		t.Fatal(err)
	}
	clients := runCluster(t, c)
	ctx := guarded(t)
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	if err := clients[0].Alter(ctx, &api.Operation{Schema: "value: int @index(int) @upsert ."}); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "three voters", func() bool { return len(groupState(t, c)) == 3 })
	p := &retryingClient{clients: clients}
	working, stop := context.WithCancel(ctx)
	var workers sync.WaitGroup
	for w := range 8 {
		workers.Go(func() {
			for n := w; working.Err() == nil; n += 8 {
				p.write(ctx, n)
				time.Sleep(20 * time.Millisecond) // leave the processors to other tests
			}
		})
	}
	restart := func(n *Node, bin string) {
		if _, err := n.Stop(); err != nil {
			t.Fatalf("%s: %v", n.Name, err)
		}
		n.Bin = bin
		if err := n.Run(); err != nil {
			t.Fatal(err)
		}
		for _, a := range c.Alphas {
			awaitReady(t, a.Dragg)
		}
		goal := p.acknowledged() + 100
		await.Until(t, "writes after the restart of "+n.Name, func() bool { return p.acknowledged() >= goal })
	}
	for _, n := range c.Nodes() {
		restart(n, bin)
		if n == c.Zeros[0] || n == c.Alphas[0] {
			restart(n, released)
			restart(n, bin)
		}
	}
	stop()
	workers.Wait()
	t.Logf("%d writes, %d retries, %d unknown outcomes, longest delay %v", p.successes, p.failures, p.unknownOutcomes, p.longest)
	if p.unknownOutcomes > 0 {
		t.Errorf("%d unknown outcomes: %v", p.unknownOutcomes, p.lastErr)
	}
	for i, client := range clients {
		var rows struct {
			Q []struct{ Value int }
		}
		await.Until(t, "a read", func() error {
			r, err := client.NewReadOnlyTxn().Query(ctx, `{ q(func: has(value)) { value } }`)
			if err == nil {
				err = json.Unmarshal(r.Json, &rows)
			}
			return err
		})
		seen := map[int]bool{}
		for _, r := range rows.Q {
			seen[r.Value] = true
		}
		if len(seen) != p.successes {
			t.Errorf("%s has %d values, %d were acknowledged", c.Alphas[i].Name, len(seen), p.successes)
		}
	}
}
