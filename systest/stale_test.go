//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/internal/await"
	"dragg/internal/netfault"
)

// counter returns the number of names in a strong or best-effort snapshot.
func counter(ctx context.Context, c *Client, bestEffort bool) (int, error) {
	r, err := c.API.Query(ctx, &api.Request{Query: `{ q(func: has(name)) { count(uid) } }`, ReadOnly: true, BestEffort: bestEffort})
	if err != nil {
		return 0, err
	}
	var got struct{ Q []struct{ Count int } }
	if err := json.Unmarshal(r.Json, &got); err != nil || len(got.Q) != 1 {
		return 0, fmt.Errorf("%s: %w", r.Json, err)
	}
	return got.Q[0].Count, nil
}

// acknowledged contains the times at which writes were acknowledged, in order.
type acknowledged struct {
	mu    sync.Mutex
	times []time.Time // guarded by mu
}

func (a *acknowledged) add() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.times = append(a.times, time.Now())
}

// missing returns the staleness of a read. count is the number of writes that the read returned, and start the time at which it
// started. The staleness is the time since the first missing write was acknowledged, or 0 if no write is missing.
func (a *acknowledged) missing(count int, start time.Time) time.Duration {
	a.mu.Lock()
	defer a.mu.Unlock()
	if count >= len(a.times) {
		return 0
	}
	return start.Sub(a.times[count])
}

// A best-effort read on an isolated replica is never older than --max-staleness. Beyond this limit it fails with an error that
// names the flag, and it succeeds again after the network recovers. A strong read on an isolated replica always fails. The test
// isolates the leader and then another replica, and compares every read with the times at which writes were acknowledged.
func TestBoundedStaleness(t *testing.T) {
	t.Parallel()
	const bound = 3 * time.Second
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewMeshCluster(t.Context(), bin, t.TempDir(), Size{Zeros: 1, Alphas: 3, Replicas: 3})
	if err != nil {
		t.Fatal(err)
	}
	endCluster(t, c)
	for _, n := range c.Alphas {
		n.args = append(n.args, "--max-staleness", bound.String())
	}
	ctx := guarded(t)
	if err := c.Run(ctx); err != nil {
		t.Fatal(err)
	}
	var clients []*Client
	for _, n := range c.Alphas {
		clients = append(clients, connect(t, n.Dragg))
	}
	await.Until(t, "a schema", func() error {
		return clients[0].Alter(ctx, &api.Operation{Schema: "name: string @index(exact) ."})
	})
	await.Until(t, "three voters", func() bool { return metric(c.Alphas[0], `dragg_raft_members{group="1",role="voter"}`) == 3 })

	acks := &acknowledged{}
	for _, leads := range []bool{true, false} {
		cut := c.leading(ctx, t, "alpha")
		if !leads {
			cut = without(c.Alphas, cut)[0]
		}
		i := slices.Index(c.Alphas, cut)
		away := clients[i]
		write := func() {
			t.Helper()
			await.Until(t, "a write", func() error {
				at := (i + 1) % 3
				n, err := counter(briefly(ctx, t), clients[at], false)
				if err != nil {
					return err
				}
				acks.mu.Lock()
				behind := n == len(acks.times)
				acks.mu.Unlock()
				if behind { // otherwise the last write had an unknown outcome and was committed
					if err := insertName(ctx, clients[at], fmt.Sprint(n)); err != nil {
						return err
					}
				}
				acks.add()
				return nil
			})
		}
		write()
		await.Until(t, "a best-effort read before the cut", func() error {
			n, err := counter(ctx, away, true)
			if err == nil && acks.missing(n, time.Now()) > 0 {
				err = fmt.Errorf("the replica has only %d names", n)
			}
			return err
		})
		for _, n := range c.Nodes() {
			c.Mesh.Set(cut.Name, n.Name, netfault.Condition{Cut: true})
			c.Mesh.Set(n.Name, cut.Name, netfault.Condition{Cut: true})
		}
		cutAt, answered, oldest, refusedAfter := time.Now(), 0, time.Duration(0), time.Duration(0)
		if n, err := counter(briefly(ctx, t), away, false); err == nil {
			t.Errorf("%s: a strong read succeeded on an isolated replica: %d", cut.Name, n)
		}
		await.Until(t, "a refused best-effort read", func() bool {
			write()
			start := time.Now()
			n, err := counter(ctx, away, true)
			switch {
			case err == nil:
				answered++
				oldest = max(oldest, acks.missing(n, start))
			case status.Code(err) != codes.Unavailable || !strings.Contains(err.Error(), "--max-staleness"):
				t.Errorf("%s: a best-effort read failed with %v", cut.Name, err)
			default:
				refusedAfter = start.Sub(cutAt)
			}
			return err != nil
		})
		if n, err := counter(briefly(ctx, t), away, false); err == nil {
			t.Errorf("%s: a strong read succeeded on a stale replica: %d", cut.Name, n)
		}
		t.Logf("%s, leader %v: %d best-effort reads succeeded with a staleness of up to %v; rejected after %v",
			cut.Name, leads, answered, oldest.Round(time.Millisecond), refusedAfter.Round(time.Millisecond))
		if oldest > bound {
			t.Errorf("%s: a read lacked a write that was acknowledged %v before, the limit is %v", cut.Name, oldest, bound)
		}
		if ready := string(readiness(c, i)); !strings.Contains(ready, "--max-staleness") {
			t.Errorf("%s: unexpected response of /ready: %s", cut.Name, ready)
		}
		c.Mesh.Heal()
		await.Until(t, "a best-effort read after the cut", func() error {
			start := time.Now()
			n, err := counter(ctx, away, true)
			if err == nil && acks.missing(n, start) > bound {
				t.Errorf("%s: a best-effort read after the cut is too old", cut.Name)
			}
			if err == nil && acks.missing(n, time.Now()) > 0 {
				err = fmt.Errorf("the replica has only %d names", n)
			}
			return err
		})
	}
	sameReplicas(ctx, t, c)
}

// readiness returns the response of a node to /ready, even if the node is not ready.
func readiness(c *Cluster, i int) []byte {
	body, err := tryGet(c.Alphas[i].HTTP() + "/ready")
	if err != nil {
		return []byte(err.Error())
	}
	return body
}

// A best-effort read of several groups uses a single snapshot, even if one group lags behind. The test blocks Zero's messages
// to the second group, writes pairs of values to both groups in one transaction, and reads them on the first.
func TestBestEffortOverGroups(t *testing.T) {
	t.Parallel()
	c, clients := startMeshCluster(t, Size{Zeros: 1, Alphas: 2, Replicas: 1})
	ctx := guarded(t)
	for _, line := range []string{"left: string .", "right: string ."} { // one in each group
		await.Until(t, "a schema", func() error { return clients[0].Alter(ctx, &api.Operation{Schema: line}) })
	}
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	set := func(v int) error {
		return insert(ctx, clients[0], fmt.Sprintf("<0x1> <left> \"%d\" .\n<0x1> <right> \"%d\" .", v, v))
	}
	await.Until(t, "the first pair", func() error { return set(1) })
	read := func() (string, error) {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		r, err := clients[0].API.Query(ctx, &api.Request{Query: `{ q(func: uid(0x1)) { left right } }`, ReadOnly: true, BestEffort: true})
		return string(r.GetJson()), err
	}
	const first, second = `{"q":[{"left":"1","right":"1"}]}`, `{"q":[{"left":"2","right":"2"}]}`
	await.Until(t, "the first pair to be read", func() error {
		got, err := read()
		if err == nil && got != first {
			err = fmt.Errorf("%s", got)
		}
		return err
	})
	for _, deaf := range c.Alphas { // blocks only the second group; the first serves the read
		c.Mesh.Set("zero1", deaf.Name, netfault.Condition{Cut: deaf == c.Alphas[1]})
	}
	_ = set(2) // the outcome does not matter, because either snapshot is valid
	answers := map[string]int{}
	for range 5 {
		got, err := read()
		if err == nil {
			answers[got]++
		}
		if err == nil && got != first && got != second {
			t.Fatalf("a read returned a partial transaction: %s", got)
		}
	}
	c.Mesh.Heal()
	await.Until(t, "the second pair", func() error {
		if err := set(2); err != nil {
			return err
		}
		got, err := read()
		if err == nil && got != second {
			err = fmt.Errorf("%s", got)
		}
		return err
	})
	t.Logf("results while one group lagged behind: %v", answers)
}
