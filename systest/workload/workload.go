package workload

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// Workload is one kind of operation with a checker for its results.
type Workload interface {
	// Name returns the unique name of the workload.
	Name() string
	// Schema returns the definitions of the workload's predicates, in the order in which they must be created.
	Schema() []string
	// Step runs one operation and returns its outcome.
	Step(ctx context.Context, c *Client) history.Outcome
	// Final reads the remaining data after all faults are healed. It returns an error if that fails.
	Final(ctx context.Context, c *Client) error
	// Check returns the violations and a summary of the checked operations.
	Check() (violations []string, summary string)
	// Txns returns the recorded operations.
	Txns() []*depgraph.Txn
}

// All returns every workload for snapshot isolation, before its first operation. The workloads use up to 1,900,000 uids from base on,
// which must have been leased.
func All(base uint64) []Workload {
	r := func() log { return log{depgraph.NewRecorder()} }
	return []Workload{
		&Delete{log: r()},
		&Upsert{log: r()},
		&Set{log: r()},
		&UIDSet{log: r(), uid: base},
		&Sequential{log: r()},
		&Register{log: r()},
		&UIDRegister{log: r(), uids: map[int]string{}},
		&LongFork{log: r(), groups: map[int]int{}},
		newReadWrite(r(), isolation{}),
		newListAppend(r(), isolation{}, base+1000),
		newPhantom(r(), isolation{}, base+1_100_000),
		&Types{log: r(), uid: base + 1},
		&Index{log: r(), uid: base + 1_000_000},
		&Retype{log: r(), uid: base + 1_001_000},
		&Drop{log: r()},
		&Long{log: r(), uid: base + 2, open: map[*Client][]*longTxn{}},
	}
}

// Serializable is like All, for the workloads with serializable transactions. They can share a cluster and base with the others.
func Serializable(base uint64) []Workload {
	r := func() log { return log{depgraph.NewRecorder()} }
	i := isolation{isSerializable: true}
	return []Workload{newReadWrite(r(), i), newListAppend(r(), i, base+1000), newPhantom(r(), i, base+1_110_000)}
}

// Client is one client of a workload. It runs one operation at a time, each on a random Alpha.
type Client struct {
	Process int
	RNG     *rand.Rand
	Alphas  []*dgo.Dgraph
	Errors  *Errors
	// Drivers contains a driver of Neo4j for each Alpha. Only the workloads of Cypher use them.
	Drivers []neo4j.DriverWithContext
	// Web is used by the workload Careless.
	Web Web
	// MaxLinger is the maximum time for which the client may keep a transaction open without a request.
	MaxLinger time.Duration
}

// alpha returns a random Alpha.
func (c *Client) alpha() *dgo.Dgraph { return c.Alphas[c.RNG.IntN(len(c.Alphas))] }

// log contains the recorded operations of a workload.
type log struct{ rec *depgraph.Recorder }

// Txns implements Workload.
func (l *log) Txns() []*depgraph.Txn { return l.rec.Txns() }

// record runs an operation and records its outcome.
func (l *log) record(c *Client, fn func(t *depgraph.Txn) error) history.Outcome {
	t := l.rec.Begin(c.Process)
	o := c.Errors.classify(fn(t))
	l.rec.End(t, o)
	return o
}
