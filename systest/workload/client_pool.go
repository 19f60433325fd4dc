package workload

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"

	"dragg/systest/history"
)

// ClientPool runs the clients of several workloads concurrently.
type ClientPool struct {
	Workloads []Workload
	Errors    *Errors
	members   []*member
}

// member is one client with its statistics.
type member struct {
	w            Workload
	c            *Client
	name         string
	lastSuccess  atomic.Int64    // time of the last success, in nanoseconds since 1970
	longestStall atomic.Int64    // longest time between two successes, in nanoseconds
	n            [3]atomic.Int64 // number of operations by outcome; see succeeded
}

// requestTime is the timeout of one operation. pauseTime is the maximum delay between two operations of a client. lingerTime is the
// MaxLinger of the clients.
const (
	requestTime = 10 * time.Second
	pauseTime   = 20 * time.Millisecond
	lingerTime  = 3 * time.Second
)

// NewClientPool returns a pool with the given number of clients for each workload. The seed determines their random choices.
func NewClientPool(workloads []Workload, clients int, alphas []*dgo.Dgraph, seed uint64) *ClientPool {
	crowd := &ClientPool{Workloads: workloads, Errors: NewErrors()}
	for i, w := range workloads {
		for p := range clients {
			rng := rand.New(rand.NewPCG(seed, uint64(1+i*1000+p)))
			crowd.members = append(crowd.members, &member{
				w: w, name: fmt.Sprintf("client %d of %s", p+1, w.Name()),
				c: &Client{Process: p + 1, RNG: rng, Alphas: alphas, Errors: crowd.Errors, MaxLinger: lingerTime},
			})
		}
	}
	return crowd
}

// UseWeb gives all clients the HTTP APIs and a login. It must be called before Run.
func (c *ClientPool) UseWeb(w Web) {
	for _, m := range c.members {
		m.c.Web = w
	}
}

// UseDrivers gives all clients a driver of Neo4j for each Alpha. It must be called before Run.
func (c *ClientPool) UseDrivers(drivers []neo4j.DriverWithContext) {
	for _, m := range c.members {
		m.c.Drivers = drivers
	}
}

// Run runs all clients until ctx ends.
func (c *ClientPool) Run(ctx context.Context) {
	var all sync.WaitGroup
	for _, m := range c.members {
		all.Go(func() { m.run(ctx) })
	}
	all.Wait()
}

// Indexes into member.n.
const (
	succeeded = iota
	failed
	unknown
)

// succeed records a successful operation.
func (m *member) succeed() {
	now := time.Now().UnixNano()
	if last := m.lastSuccess.Swap(now); last > 0 && now-last > m.longestStall.Load() {
		m.longestStall.Store(now - last)
	}
	m.n[succeeded].Add(1)
}

func (m *member) run(ctx context.Context) {
	for ctx.Err() == nil {
		limited, cancel := context.WithTimeout(ctx, requestTime)
		o := m.w.Step(limited, m.c)
		cancel()
		switch o {
		case history.OK:
			m.succeed()
		case history.Fail:
			m.n[failed].Add(1)
		default:
			m.n[unknown].Add(1)
			m.c.Process += 1000 // the operation may still take effect, so the client continues as another process
		}
		pause := time.NewTimer(time.Duration(m.c.RNG.Int64N(int64(pauseTime))))
		select {
		case <-pause.C:
		case <-ctx.Done():
			pause.Stop()
		}
	}
}

// StalledClients returns the names of the clients without a success since the given time.
func (c *ClientPool) StalledClients(since time.Time) (names []string) {
	for _, m := range c.members {
		if m.lastSuccess.Load() < since.UnixNano() {
			names = append(names, m.name)
		}
	}
	return names
}

// LongestStall returns the longest time between two successes of a client, and the name of that client.
func (c *ClientPool) LongestStall() (longest time.Duration, name string) {
	for _, m := range c.members {
		if d := time.Duration(m.longestStall.Load()); d > longest {
			longest, name = d, m.name
		}
	}
	return longest, name
}

// Done returns the number of successful operations of all workloads.
func (c *ClientPool) Done() (n int64) {
	for _, m := range c.members {
		n += m.n[succeeded].Load()
	}
	return n
}

// Outcomes returns the numbers of successful, failed and unknown operations of a workload.
func (c *ClientPool) Outcomes(w Workload) (ok, fail, open int64) {
	for _, m := range c.members {
		if m.w == w {
			ok += m.n[succeeded].Load()
			fail += m.n[failed].Load()
			open += m.n[unknown].Load()
		}
	}
	return ok, fail, open
}
