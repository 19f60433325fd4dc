package systest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/neo4j/neo4j-go-driver/v5/neo4j"

	"dragg/alpha"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/systest/embedded"
	"dragg/zero"
)

// muteZero executes commits, but can lose its responses.
type muteZero struct {
	*zero.Server
	losesDecision, losesOutcome atomic.Bool
}

var errNoResponse = fault.New(fault.Unknown, "no response from the leading Zero")

func (z *muteZero) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	reply, err := z.Server.Commit(ctx, r)
	if z.losesDecision.Load() {
		return nil, errNoResponse
	}
	return reply, err
}

func (z *muteZero) CommitAsync(*pb.CommitRequest, func(*pb.CommitReply, error)) bool { return false }

func (z *muteZero) Outcome(ctx context.Context, startTs graph.Timestamp) (graph.Timestamp, bool, error) {
	if z.losesOutcome.Load() {
		return 0, false, errNoResponse
	}
	return z.Server.Outcome(ctx, startTs)
}

const pay = "MATCH (a:Payer), (b:Payee) CREATE (a)-[:PAID {amount: 5}]->(b)"

// If the response to a commit is lost, neither the server nor the driver repeats the transaction. The client gets an error only if the
// Alpha cannot ask for the outcome either.
func TestUnknownOutcomeIsNotRepeated(t *testing.T) {
	t.Parallel()
	ctx, z := t.Context(), &muteZero{}
	db, err := embedded.StartWithFaults(ctx, t.TempDir(), alpha.Config{}, func(s *zero.Server) cluster.Zero {
		z.Server = s
		return z
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	driver := boltDriver(t, "bolt://"+serveBolt(t, db), neo4j.NoAuth())
	ways := map[string]func() error{
		"a transaction that the driver may repeat": func() error {
			_, err := neo4j.ExecuteQuery(ctx, driver, pay, nil, neo4j.EagerResultTransformer)
			return err
		},
		"a statement that the server may repeat": func() error {
			_, err := runOnce(ctx, driver, pay)
			return err
		},
	}
	for name, send := range ways {
		for _, isUnknown := range []bool{false, true} {
			if _, err := runOnce(ctx, driver, "OPTIONAL MATCH (n) DETACH DELETE n WITH count(*) AS n CREATE (:Payer), (:Payee)"); err != nil {
				t.Fatal(err)
			}
			z.losesDecision.Store(true)
			z.losesOutcome.Store(isUnknown)
			err := send()
			z.losesDecision.Store(false)
			z.losesOutcome.Store(false)
			if isUnknown && !hasCode(err, "TransactionCommitFailed") || !isUnknown && err != nil {
				t.Errorf("%s, unknown outcome %t: %v", name, isUnknown, err)
			}
			if got, err := runOnce(ctx, driver, "MATCH ()-[r:PAID]->() RETURN count(r)"); got != "[1]" {
				t.Errorf("%s, unknown outcome %t: %s payments, %v", name, isUnknown, got, err)
			}
		}
	}
}

// BenchmarkParallelRelationships creates the second relationship of a pair, and one of a pair with 10,000 or more, in turns.
func BenchmarkParallelRelationships(b *testing.B) {
	ctx := b.Context()
	driver := boltDriver(b, "bolt://"+serveBolt(b, embedded.ForTestWith(b, alpha.Config{Dir: b.TempDir()})), neo4j.NoAuth())
	run := func(text string, parameters map[string]any) time.Duration {
		start := time.Now()
		if _, err := neo4j.ExecuteQuery(ctx, driver, text, parameters, neo4j.EagerResultTransformer); err != nil {
			b.Fatal(err)
		}
		return time.Since(start)
	}
	const pair = "CREATE (:Payer {pair: $pair})-[:PAID]->(:Payee {pair: $pair})"
	const further = "MATCH (a:Payer {pair: $pair}), (b:Payee {pair: $pair}) UNWIND range(1, $n) AS i CREATE (a)-[:PAID {amount: i}]->(b)"
	run("CREATE INDEX FOR (n:Payer) ON n.pair", nil)
	run(pair, map[string]any{"pair": 0})
	run(further, map[string]any{"pair": 0, "n": 10_000})
	var second, later time.Duration
	for i := 1; b.Loop(); i++ {
		run(pair, map[string]any{"pair": i})
		second += run(further, map[string]any{"pair": i, "n": 1})
		later += run(further, map[string]any{"pair": 0, "n": 1})
	}
	b.ReportMetric(float64(second.Microseconds())/float64(b.N), "µs/second")
	b.ReportMetric(float64(later)/float64(second), "later/second")
}
