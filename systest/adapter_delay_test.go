//go:build systest

package systest

import (
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/systest/servers"
)

// BenchmarkAdapterDelay measures how long rows take to reach the graph, while a client inserts 500 a second into PostgreSQL.
func BenchmarkAdapterDelay(b *testing.B) {
	const rows, interval = 5000, 2 * time.Millisecond
	a := newAdapterTest(b, servers.StartPostgres(b),
		"CREATE TABLE event (id serial PRIMARY KEY, at timestamptz DEFAULT clock_timestamp()); INSERT INTO event DEFAULT VALUES")
	a.want(`{ q(func: has(event.id)) { count(uid) } }`, `{"q":[{"count":1}]}`)
	db, err := pgx.Connect(a.ctx, a.shop.Address())
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = db.Close(a.ctx) }()
	began := time.Now()
	for i := range rows {
		time.Sleep(time.Until(began.Add(time.Duration(i) * interval)))
		if _, err := db.Exec(a.ctx, "INSERT INTO event DEFAULT VALUES"); err != nil {
			b.Fatal(err)
		}
	}
	rate := rows / time.Since(began).Seconds()
	a.want(`{ q(func: has(event.id)) { count(uid) } }`, `{"q":[{"count":5001}]}`)

	conn, err := grpc.NewClient(a.db.GRPC(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = conn.Close() }() // nothing was written
	var delays []time.Duration
	for _, tx := range follow(a.ctx, b, conn, &pb.FollowRequest{After: uint64(graph.TimestampAt(began)), Once: true}) {
		for _, c := range tx.Changes {
			if c.Predicate != "event.at" {
				continue
			}
			at, err := time.Parse(time.RFC3339Nano, c.After.GetText())
			if err != nil {
				b.Fatal(err)
			}
			delays = append(delays, graph.Timestamp(tx.CommitTs).Time().Sub(at))
		}
	}
	if len(delays) != rows {
		b.Fatalf("%d rows in the change stream, want %d", len(delays), rows)
	}
	slices.Sort(delays)
	b.ReportMetric(rate, "txn/s")
	b.ReportMetric(delays[rows/2].Seconds()*1000, "median-ms")
	b.ReportMetric(delays[rows*99/100].Seconds()*1000, "p99-ms")
}
